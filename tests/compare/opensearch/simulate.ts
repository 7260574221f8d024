/** Plays an allocation case on the simulated Elasticsearch cluster. */
import { createEngine, runUntil } from '../../../sim/kernel/world.ts'
import type { ElasticDescription } from '../../../sim/worlds/elasticsearch/description.ts'
import { elasticsearch } from '../../../sim/worlds/elasticsearch/world.ts'
import { DATA_NODES, groupByShard, zoneOf, type Allocation, type AllocationCase } from './cases.ts'

/** Covers fault detection, delayed allocation and all relocations at default timings. */
const STEP_MICROS = 180_000_000

export function simulate(
  { awareness, forcedZones = [], indices, steps, fault }: AllocationCase,
  seed: number,
): Allocation[] {
  const description: ElasticDescription = {
    sites: [{ name: 'A' }, { name: 'B' }, { name: 'C' }],
    links: [],
    nodes: [
      { name: 'c1', site: 'C', roles: ['master'] },
      // With `startAt: null`, a data node stays down until a step starts it.
      ...DATA_NODES.map(name => ({ name, site: zoneOf(name), roles: ['data'] as const, startAt: null })),
    ],
    indices,
    clients: [],
    settings: { awareness, forcedZones },
  }
  const engine = createEngine(elasticsearch, description, { seed })
  const { state, kernel } = engine
  return steps.map(step => {
    for (const { name: node, status } of elasticsearch.view(state, kernel).nodes.filter(({ data }) => data)) {
      // A step lists the data nodes that must be up. Stop, start or resume each node that is in the other state.
      if (step.split(' ').includes(node) === (status === 'up')) continue
      const type = ({ up: fault, down: 'start', paused: 'resume' } as const)[status]
      elasticsearch.act(state, kernel, { type, node })
    }
    runUntil(engine, kernel.now + STEP_MICROS)
    const { health, shards } = elasticsearch.view(state, kernel).cluster!
    return { health, shards: groupByShard(shards) }
  })
}
