/** Applies a scenario file to the one that it `extends`, or a slide's `adjust` to its scenario. */
import type { Path } from '../formats/text-file.ts'
import { matchName } from '../kernel/normalize.ts'

type Fields = Readonly<Record<string, unknown>>

export const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/**
 * Objects are merged field by field, and `null` removes a field. A list replaces the base's, but an object applied to a
 * list of named items is merged into them by name.
 */
export function merge(base: unknown, changes: unknown): unknown {
  if (!isFields(changes)) return changes
  if (isFields(base)) return Object.fromEntries(mergeEntries(Object.entries(base), changes))
  if (!Array.isArray(base) || !base.every(item => isFields(item) && 'name' in item)) return changes
  const itemsByName = (base as Fields[]).map(item => [String(item.name), item] as const)
  return mergeEntries(itemsByName, changes).map(([name, item]) => (isFields(item) ? { name, ...item } : item))
}

/** The path of a field of merged data in one of its sources, and whether that source writes it. */
export function findInSource(source: unknown, merged: unknown, path: Path): { fieldPath: Path; isWritten: boolean } {
  const childOf = (parent: unknown, key: Path[number]) => (parent as Fields | undefined)?.[key]
  const ownPath: Path[number][] = []
  let [own, result] = [source, merged]
  for (const key of path) {
    // A list hides those of the bases.
    if (Array.isArray(own)) return { fieldPath: [...ownPath, ...path.slice(ownPath.length)], isWritten: true }
    result = childOf(result, key)
    const ownKey = matchName(typeof key === 'number' ? String(childOf(result, 'name')) : key, Object.keys(own ?? {}))
    ownPath.push(ownKey)
    own = childOf(own, ownKey)
  }
  return { fieldPath: ownPath, isWritten: own !== undefined }
}

function mergeEntries(base: readonly (readonly [string, unknown])[], changes: Fields): [string, unknown][] {
  const merged = new Map(base)
  const baseNames = [...merged.keys()]
  for (const [writtenName, value] of Object.entries(changes)) {
    const name = matchName(writtenName, baseNames)
    // Where there is nothing to remove, null is a value, as in `startAt: null`.
    if (value === null && merged.has(name)) merged.delete(name)
    else merged.set(name, merge(merged.get(name), value))
  }
  return [...merged]
}
