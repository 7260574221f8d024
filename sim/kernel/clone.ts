/**
 * Deep copy of plain data (objects, arrays, Maps, Sets, typed arrays) that preserves shared references. Immutable
 * values are shared instead of copied. The caller lists them by property name:
 * - `name`: the value is deeply immutable.
 * - `name[]`: the array or Map changes, but its items do not.
 * - `name[flag]`: an item is immutable once its property `flag` is true.
 */

/** Names of properties: `x`, `x[]` or `x[flag]`. */
export type ImmutableProperties = readonly string[]

type PlainObject = Record<string, unknown>

export function cloneState<T>(state: T, immutableProperties: ImmutableProperties): T {
  // By property name: null if it is deeply immutable, otherwise its flag.
  const flagByProperty = new Map(
    immutableProperties.map((name): [string, string | null] =>
      name.endsWith(']') ? (name.slice(0, -1).split('[') as [string, string]) : [name, null],
    ),
  )
  const copies = new Map<object, unknown>()

  function register<C extends object>(original: object, clone: C): C {
    copies.set(original, clone)
    return clone
  }

  /** @param flag for an array or Map, the property that marks an item as immutable; '' if all items are */
  function copy(value: object, flag?: string): unknown {
    const existingCopy = copies.get(value)
    if (existingCopy !== undefined) return existingCopy
    if (Array.isArray(value)) {
      const list = register<unknown[]>(value, value.slice())
      for (let i = 0; flag !== '' && i < list.length; i++) {
        const item = list[i]
        if (isMutableItem(item, flag)) list[i] = copy(item)
      }
      return list
    }
    if (Object.getPrototypeOf(value) === Object.prototype) {
      const record = register(value, { ...value } as PlainObject)
      for (const name in record) {
        const field = record[name]
        if (!needsCopy(field)) continue
        const fieldFlag = flagByProperty.get(name)
        if (fieldFlag !== null) record[name] = copy(field, fieldFlag)
      }
      return record
    }
    if (value instanceof Map) {
      const map = register(value, new Map<unknown, unknown>())
      for (const [key, item] of value) map.set(key, isMutableItem(item, flag) ? copy(item) : item)
      return map
    }
    if (value instanceof Set) return register(value, new Set<unknown>(value))
    if (ArrayBuffer.isView(value)) return register(value, (value as Int32Array).slice())
    throw new Error(
      `invariant clone/plain: a state holds ${typeof value === 'object' ? 'an instance of a class' : `a ${typeof value}`}`,
    )
  }

  return needsCopy(state) ? (copy(state) as T) : state
}

/** Also true of functions and symbols, which the copy rejects. */
const needsCopy = (value: unknown): value is object =>
  typeof value === 'object' ? value !== null : typeof value === 'function' || typeof value === 'symbol'

const isMutableItem = (item: unknown, flag: string | undefined): item is object =>
  flag !== '' && needsCopy(item) && (flag === undefined || (item as PlainObject)[flag] !== true)
