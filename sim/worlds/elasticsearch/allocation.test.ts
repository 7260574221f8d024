/** Tests shard allocation and primary promotion by reading the master's routing table. `runFor` takes seconds. */
import { describe, expect, it } from 'vitest'
import type { ElasticSettings, IndexDescription } from './description.ts'
import { CopyStatus, Mode, NO_NODE } from './state.ts'
import {
  eventsOf,
  runFor,
  applyAction,
  nodesOnSites,
  startCluster,
  type ElasticEngine,
} from '../../../tests/support/sim/elasticsearch/helpers.ts'
import { newestCommittedState } from './view.ts'

/** Starts a cluster with data nodes on A (a1…) and B (b1…), a master and a client on C, and one index. */
function startDataNodes(
  countOnA: number,
  countOnB: number,
  index: Partial<IndexDescription> = {},
  settings: Partial<ElasticSettings> = {},
): ElasticEngine {
  const dataNodesOn = (site: string, count: number) =>
    Array.from({ length: count }, (_, i) => ({ name: `${site.toLowerCase()}${i + 1}`, site, roles: ['data'] as const }))
  const dataNodes = [...dataNodesOn('A', countOnA), ...dataNodesOn('B', countOnB)]
  const engine = startCluster(
    nodesOnSites(3, {
      nodes: [{ name: 'm', site: 'C', roles: ['master'] }, ...dataNodes],
      indices: [{ name: 'logs', ...index }],
      clients: [{ name: 'c', site: 'C', nodes: dataNodes.map(n => n.name) }],
      settings,
    }),
  )
  runFor(engine, 20)
  return engine
}

/** Nodes that hold the first shard: the primary, then the replicas by name. An unassigned copy is ''. */
function nodesHoldingShard({ state }: ElasticEngine): string[] {
  const [shard] = newestCommittedState(state)!.shards
  const nameOf = (node: number) => (node === NO_NODE ? '' : state.nodes[node].name)
  const primary = shard.copies.find(c => c.isPrimary)!
  return [
    nameOf(primary.status === CopyStatus.Started ? primary.node : NO_NODE),
    ...shard.copies
      .filter(c => !c.isPrimary)
      .map(c => nameOf(c.node))
      .toSorted(),
  ]
}

const siteOf = (name: string) => name.charAt(0).toUpperCase()
const MINUTE_MICROS = 60_000_000

describe('a new index', () => {
  it('is yellow while its primaries start, and red only if no node can take them', () => {
    const healthsOf = (engine: ElasticEngine) => eventsOf(engine, 'health-changed').map(e => e.to)
    const healths = healthsOf(startDataNodes(1, 1, { shards: 3 }))
    expect(healths).not.toContain('red')
    expect(healths.slice(-2)).toEqual(['yellow', 'green'])

    const nodes = [
      { name: 'm', site: 'A', roles: ['master'] },
      { name: 'd', site: 'A', roles: ['data'], startAt: null },
    ] as const
    const engine = startCluster(nodesOnSites(3, { nodes, indices: [{ name: 'logs' }], clients: [] }))
    runFor(engine, 20)
    expect(healthsOf(engine).at(-1)).toBe('red')
  })

  it.each([[[]], [['A', 'B']]])('does not blame the forced zones %j for zones of unequal size', forcedZones => {
    const engine = startDataNodes(3, 1, { replicas: 3 }, { awareness: true, forcedZones })
    expect(new Set(eventsOf(engine, 'shard-kept-unassigned').map(e => e.why))).toEqual(new Set(['awareness']))
  })

  it('has a primary and a replica by default, on two nodes', () => {
    const holders = nodesHoldingShard(startDataNodes(2, 0))
    expect(holders.toSorted()).toEqual(['a1', 'a2'])
  })

  it('leaves the replica unassigned when there is only one data node', () => {
    const engine = startDataNodes(1, 0)
    expect(nodesHoldingShard(engine)).toEqual(['a1', ''])
    expect(eventsOf(engine, 'shard-kept-unassigned').map(e => e.why)).toEqual(['no-node'])
  })

  it('has a copy in each zone with awareness, even if the zones differ in size', () => {
    for (const [a, b] of [
      [2, 2],
      [3, 1],
      [1, 3],
    ])
      expect(
        nodesHoldingShard(startDataNodes(a, b, {}, { awareness: true }))
          .map(siteOf)
          .toSorted(),
      ).toEqual(['A', 'B'])
    expect(
      nodesHoldingShard(startDataNodes(3, 1, { replicas: 3 }, { awareness: true })).filter(n => siteOf(n) === 'A'),
    ).toHaveLength(2)
  })

  it('puts all copies in the only zone present, unless awareness is forced', () => {
    expect(nodesHoldingShard(startDataNodes(2, 0, {}, { awareness: true }))).not.toContain('')
    const engine = startDataNodes(2, 0, {}, { awareness: true, forcedZones: ['A', 'B'] })
    expect(nodesHoldingShard(engine).filter(n => n === '')).toHaveLength(1)
    expect(eventsOf(engine, 'shard-kept-unassigned').map(e => e.why)).toEqual(['forced-awareness'])
  })
})

describe('a copy whose node has left', () => {
  it('is reallocated to another node after exactly one minute', () => {
    const engine = startDataNodes(3, 0)
    const [, replica] = nodesHoldingShard(engine)
    const killedAt = engine.kernel.now
    applyAction(engine, { type: 'crash', node: replica })
    runFor(engine, 70)
    const [unassigned] = eventsOf(engine, 'shard-unassigned', killedAt)
    expect([unassigned.was, unassigned.delay]).toEqual([replica, MINUTE_MICROS])
    expect(eventsOf(engine, 'shard-assigned', killedAt).map(e => e.at - unassigned.at)).toEqual([MINUTE_MICROS])
    expect(nodesHoldingShard(engine)).not.toContain(replica)
  })

  it('returns to its node if the node rejoins within the delay', () => {
    const engine = startDataNodes(3, 0)
    const [, replica] = nodesHoldingShard(engine)
    applyAction(engine, { type: 'crash', node: replica })
    runFor(engine, 20)
    applyAction(engine, { type: 'start', node: replica })
    runFor(engine, 20)
    expect(nodesHoldingShard(engine)[1]).toBe(replica)
  })

  it('is reallocated immediately when delayed_timeout is 0', () => {
    const engine = startDataNodes(3, 0, {}, { delayedTimeout: 0 })
    const [, replica] = nodesHoldingShard(engine)
    const killedAt = engine.kernel.now
    applyAction(engine, { type: 'crash', node: replica })
    runFor(engine, 1)
    expect(eventsOf(engine, 'shard-assigned', killedAt)).toHaveLength(1)
  })
})

describe('a lost primary', () => {
  it('is replaced by the replica, which holds every acknowledged write', () => {
    const engine = startDataNodes(2, 0)
    const [primary, replica] = nodesHoldingShard(engine)
    const { primaryTerm } = newestCommittedState(engine.state)!.shards[0]
    applyAction(engine, { type: 'index', client: 'c', node: replica })
    runFor(engine, 1)
    applyAction(engine, { type: 'crash', node: primary })
    runFor(engine, 2)
    expect(nodesHoldingShard(engine)).toEqual([replica, ''])
    expect(newestCommittedState(engine.state)!.shards[0].primaryTerm).toBe(primaryTerm + 1)
    expect(engine.state.nodes.find(n => n.name === replica)!.copies[0].docIds).toEqual([0])
  })

  it('is not replaced by a stale replica: the index stays red until the primary returns', () => {
    const engine = startDataNodes(2, 0, {}, { delayedTimeout: 60_000_000 })
    const [primary, replica] = nodesHoldingShard(engine)
    // The replica misses a write and leaves the in-sync set.
    applyAction(engine, { type: 'crash', node: replica })
    runFor(engine, 1)
    applyAction(engine, { type: 'index', client: 'c', node: primary })
    runFor(engine, 5)
    applyAction(engine, { type: 'crash', node: primary })
    runFor(engine, 1)
    applyAction(engine, { type: 'start', node: replica })
    runFor(engine, 60)
    expect(nodesHoldingShard(engine)[0]).toBe('')
    expect(eventsOf(engine, 'health-changed').at(-1)!.to).toBe('red')
    applyAction(engine, { type: 'start', node: primary })
    runFor(engine, 30)
    expect(nodesHoldingShard(engine)).toEqual([primary, replica])
    expect(engine.state.nodes.filter(n => n.isDataNode).map(n => n.copies[0].docIds)).toEqual([[0], [0]])
    expect(engine.state.nodes.filter(n => n.mode === Mode.Leader)).toHaveLength(1)
  })
})
