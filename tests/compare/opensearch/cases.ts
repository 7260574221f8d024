/** Shard allocation cases played on both OpenSearch and the simulator, and what is compared after each step. */

/** The first letter of a data node's name is its zone. The only master is in a third zone and never fails. */
export const DATA_NODES = ['a1', 'a2', 'b1', 'b2']
export const zoneOf = (node: string) => node.charAt(0).toUpperCase()

export interface AllocationCase {
  readonly name: string
  readonly awareness: boolean
  readonly forcedZones?: readonly string[]
  readonly indices: readonly { readonly name: string; readonly shards: number; readonly replicas: number }[]
  /** `crash` kills the nodes that leave. `pause` suspends them, which saves starting another JVM. */
  readonly fault: 'crash' | 'pause'
  /** Data nodes present at each step, separated by spaces. The indices are created in the first step. */
  readonly steps: readonly string[]
}

export interface Allocation {
  readonly health: string
  /** Nodes that hold each shard, such as `{ 'logs[0]': 'a1 b2' }`. An unassigned copy is `-`. */
  readonly shards: Readonly<Record<string, string>>
}

const ALL_NODES = DATA_NODES.join(' ')
const describeIndex = (shards: number, replicas: number, name = 'logs') => ({ name, shards, replicas })
const withAwareness = { awareness: true, fault: 'pause' } as const
const withoutAwareness = { awareness: false, fault: 'pause' } as const

export const CASES: readonly AllocationCase[] = [
  {
    ...withAwareness,
    name: 'zone-restarts',
    fault: 'crash',
    indices: [describeIndex(1, 1)],
    steps: ['a1 b1 b2', 'b1 b2', 'a1 b1 b2'],
  },
  { ...withAwareness, name: 'zone-returns', indices: [describeIndex(2, 1)], steps: [ALL_NODES, 'b1 b2', ALL_NODES] },
  {
    ...withAwareness,
    name: 'zone-returns-node-by-node',
    indices: [describeIndex(4, 1)],
    steps: [ALL_NODES, 'b1 b2', 'a1 b1 b2', ALL_NODES],
  },
  {
    ...withAwareness,
    name: 'forced-awareness',
    forcedZones: ['A', 'B'],
    indices: [describeIndex(4, 1)],
    steps: [ALL_NODES, 'b1 b2', ALL_NODES],
  },
  {
    ...withAwareness,
    name: 'three-copies',
    indices: [describeIndex(4, 2)],
    steps: [ALL_NODES, 'b1 b2', 'a1 b1 b2', ALL_NODES],
  },
  {
    ...withoutAwareness,
    name: 'node-returns',
    indices: [describeIndex(4, 1)],
    steps: [ALL_NODES, 'a1 b1 b2', ALL_NODES],
  },
  {
    ...withoutAwareness,
    name: 'primaries-only',
    indices: [describeIndex(4, 0)],
    steps: ['b1', 'b1 b2', 'a1 b1 b2', ALL_NODES],
  },
  { ...withoutAwareness, name: 'no-awareness', indices: [describeIndex(1, 1)], steps: ['b1 b2', ALL_NODES] },
  {
    ...withoutAwareness,
    name: 'two-indices',
    indices: [describeIndex(4, 0), describeIndex(2, 1, 'users')],
    steps: ['b1 b2', ALL_NODES],
  },
  {
    ...withoutAwareness,
    name: 'small-indices',
    indices: [...'wxyz'].map(name => describeIndex(1, 0, name)),
    steps: ['b1', ALL_NODES],
  },
  {
    ...withoutAwareness,
    name: 'yellow-cluster',
    indices: [describeIndex(4, 0), describeIndex(1, 2, 'users')],
    steps: ['b1', 'b1 b2', ALL_NODES],
  },
]

export function groupByShard(
  copies: readonly { readonly index: string; readonly shard: number | string; readonly node: string | null }[],
): Allocation['shards'] {
  const nodesByShard: Record<string, string[]> = {}
  for (const copy of copies) (nodesByShard[`${copy.index}[${copy.shard}]`] ??= []).push(copy.node || '-')
  return Object.fromEntries(
    Object.keys(nodesByShard)
      .sort()
      .map(shard => [shard, nodesByShard[shard].sort().join(' ')]),
  )
}

/** Leaves out which of two equivalent nodes holds a copy: that depends on random node ids. */
export function summarize({ awareness, indices }: AllocationCase, { health, shards }: Allocation) {
  const holders = (prefix = '') =>
    Object.entries(shards).flatMap(([shard, nodes]) => (shard.startsWith(prefix) ? nodes.split(' ') : []))
  const countPerNode = (nodes: readonly string[]) =>
    DATA_NODES.map(node => nodes.filter(holder => holder === node).length).sort((a, b) => a - b)
  return {
    health,
    unassigned: holders().filter(node => node === '-').length,
    copiesPerNode: countPerNode(holders()),
    copiesPerNodeByIndex: indices.map(({ name }) => countPerNode(holders(`${name}[`))),
    zonesPerShard: awareness
      ? Object.values(shards)
          .map(nodes => nodes.split(' ').map(zoneOf).join(''))
          .sort()
      : null,
  }
}
