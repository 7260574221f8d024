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
  const immutable = new Set(immutableProperties)
  const flagByProperty = new Map(
    immutableProperties
      .filter(name => name.endsWith(']'))
      .map(name => name.slice(0, -1).split('[') as [string, string]),
  )
  const copies = new Map<object, unknown>()

  /** @param flag for an array or Map, the property that marks an item as immutable; '' if all items are */
  function copy(value: unknown, flag?: string): unknown {
    if (typeof value === 'function' || typeof value === 'symbol')
      throw new Error(`invariant clone/plain: a state holds a ${typeof value}`)
    if (typeof value !== 'object' || value === null) return value
    const existingCopy = copies.get(value)
    if (existingCopy !== undefined) return existingCopy
    const register = <C extends object>(clone: C): C => {
      copies.set(value, clone)
      return clone
    }
    const isImmutableItem = (item: unknown) =>
      flag === '' || (flag !== undefined && (item as PlainObject | null)?.[flag] === true)
    if (Array.isArray(value)) {
      const list = register<unknown[]>(value.slice())
      for (let i = 0; flag !== '' && i < list.length; i++)
        if (typeof list[i] !== 'number' && !isImmutableItem(list[i])) list[i] = copy(list[i])
      return list
    }
    if (value instanceof Map) {
      const map = register(new Map<unknown, unknown>())
      for (const [key, item] of value) map.set(key, isImmutableItem(item) ? item : copy(item))
      return map
    }
    if (value instanceof Set) return register(new Set<unknown>(value))
    if (ArrayBuffer.isView(value)) return register((value as Int32Array).slice())
    if (Object.getPrototypeOf(value) !== Object.prototype)
      throw new Error('invariant clone/plain: a state holds an instance of a class')
    const record = register({ ...value } as PlainObject)
    for (const name in record) {
      const field = record[name]
      if (typeof field !== 'number' && !immutable.has(name)) record[name] = copy(field, flagByProperty.get(name))
    }
    return record
  }

  return copy(state) as T
}
