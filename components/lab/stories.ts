/** Which scenarios the lab's gallery shows. A search finds the others. */

/** In the order of the talk. */
export const FEATURED: readonly string[] = [
  'release-two-one',
  'shop-write',
  'shop-leader-lost',
  'shop-partition',
  'shop-split-brain',
  'shop-two-one',
  'shop-force-new-cluster',
  'three-zones',
  'topology-trap',
  'kafka-two-two',
  'es-tiebreaker',
  'edge-probe',
]

/** Older versions of the talk's scenarios. The gallery leaves them out, but their links still open. */
export const SUPERSEDED: readonly string[] = [
  'write-path',
  'replication',
  'two-reads',
  'member-replaced',
  'add-first',
  'two-one-refused',
  'bootstrap',
  'follower-lost',
  'leader-lost',
  'uncommitted-lost',
  'majority-lost',
  'two-sites-cut',
  'one-majority',
  'split-brain-no-quorum',
  'vm-snapshot',
  'recovery',
  'two-clusters-site-lost',
  'two-clusters-hub',
]
