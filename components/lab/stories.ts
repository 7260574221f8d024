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
