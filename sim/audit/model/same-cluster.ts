/** Tells whether two lists of nodes come from one cluster. A table of nodes has no uid, and nodes come and go. */

export interface NodeIdentity {
  readonly name: string
  /** Empty without a zone label. */
  readonly zone: string
  readonly uid?: string
}

/** Without uids, the share of the shorter list that the other one must exceed. Clusters often share a few names. */
const MIN_SHARE_OF_NAMES = 0.75

/** The only proof: two clusters often have the same node names, and even the same zones. */
export function shareUid(some: readonly NodeIdentity[], others: readonly NodeIdentity[]): boolean {
  const uids = new Set(some.map(node => node.uid))
  return others.some(node => node.uid && uids.has(node.uid))
}

/** A guess, for two lists that the user gave together as one export. It never relates one export to another. */
export function isSameCluster(some: readonly NodeIdentity[], others: readonly NodeIdentity[]): boolean {
  const othersByName = new Map(others.map(node => [node.name, node]))
  const namesakes = some.flatMap(node => (othersByName.has(node.name) ? [[node, othersByName.get(node.name)!]] : []))
  const withUids = namesakes.filter(([a, b]) => a.uid && b.uid)
  if (withUids.length > 0) return withUids.some(([a, b]) => a.uid === b.uid)
  const hasOtherZones = namesakes.some(([a, b]) => a.zone && b.zone && a.zone !== b.zone)
  return !hasOtherZones && namesakes.length > MIN_SHARE_OF_NAMES * Math.min(some.length, others.length)
}
