/** Finds which slide takes the place of one that an edit has hidden, deleted or renamed. */

/** Each slide's `routeAlias`, in order. Null for a slide that has none. */
export type Aliases = readonly (string | null)[]

/**
 * Returns the number of the slide that now comes where `alias` came: after the closest earlier slide that remains.
 * Undefined if `alias` is still there, or never was.
 */
export function neighbourNo(alias: string, before: Aliases, after: Aliases): number | undefined {
  if (after.includes(alias) || !before.includes(alias)) return undefined
  const earlier = before.slice(0, before.indexOf(alias))
  const anchorIndex = earlier.findLastIndex(each => each !== null && after.includes(each))
  const anchorNo = anchorIndex < 0 ? 0 : after.indexOf(earlier[anchorIndex]) + 1
  // Nothing tells whether a slide without an alias remains. It is taken to.
  const unnamedCount = earlier.slice(anchorIndex + 1).filter(each => each === null).length
  return Math.min(anchorNo + unnamedCount + 1, after.length)
}

/** Whether a slide has come, gone or moved, rather than only changed its alias. */
export function hasRenumbered(before: Aliases, after: Aliases): boolean {
  if (before.length !== after.length) return true
  return after.some((alias, i) => alias !== null && alias !== before[i] && before.includes(alias))
}
