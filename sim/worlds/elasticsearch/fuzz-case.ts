/**
 * Generates a fuzz case from a seed: a cluster, faults, repairs and client requests. Each seed enables a random subset
 * of the fault kinds. Times and latencies are in µs.
 */
import type { FuzzCaseOf } from '../../kernel/fuzz.ts'
import { createRandomChoices, type RandomChoices } from '../../kernel/random-choices.ts'
import type { ElasticAction } from './actions.ts'
import type { ElasticDescription, Role } from './description.ts'

export type FuzzCase = FuzzCaseOf<ElasticDescription, ElasticAction>
export type TimedAction = FuzzCase['actions'][number]

function randomCluster({ below: randomBelow, chance, pick }: RandomChoices): ElasticDescription {
  const sites = ['A', 'B', 'C'].slice(0, 1 + randomBelow(3))
  const eligibleCount = 1 + randomBelow(5)
  const nodes = Array.from({ length: eligibleCount + randomBelow(4) }, (_, i) => {
    const roles: Role[] =
      i >= eligibleCount
        ? ['data']
        : [
            'master',
            ...(i > 0 && chance(0.2) ? ['voting_only' as const] : []),
            ...(chance(0.5) ? ['data' as const] : []),
          ]
    return {
      name: `n${i + 1}`,
      site: sites[i % sites.length],
      roles,
      startAt: chance(0.8) || i === 0 ? randomBelow(3) * 200_000 : null,
    }
  })
  const links = sites.flatMap((a, i) =>
    sites.slice(i).map(b => ({
      between: [a, b] as const,
      latency: a === b ? 300 : pick([500, 5_000, 40_000]),
      jitter: pick([0, 1_000, 20_000]),
    })),
  )
  return {
    sites: sites.map(name => ({ name })),
    links,
    nodes,
    indices: [
      { name: 'i1', shards: 1 + randomBelow(3), replicas: randomBelow(3) },
      ...(nodes.length % 3 === 0 ? [{ name: 'i2' }] : []),
    ],
    clients: [0, 1].map(i => ({
      name: `c${i + 1}`,
      site: pick(sites),
      nodes: nodes.map((_, k) => nodes[(k + i) % nodes.length].name),
      timeout: 5_000_000,
    })),
    settings: {
      autoShrink: chance(0.8),
      awareness: chance(0.5),
      forcedZones: chance(0.3) ? sites : [],
      delayedTimeout: pick([0, 5_000_000, 60_000_000]),
      recovery: pick([10_000, 500_000, 5_000_000]),
    },
  }
}

const FAULT_KINDS = ['crash', 'pause', 'isolate', 'cut-nodes', 'cut-sites', 'lose-site', 'delay'] as const
const NODE_REPAIRS = { crash: 'start', pause: 'resume', isolate: 'rejoin' } as const

function randomFault(
  kind: (typeof FAULT_KINDS)[number],
  { below: randomBelow, pick }: RandomChoices,
  nodes: readonly string[],
  sites: readonly string[],
): readonly [fault: ElasticAction, repair: ElasticAction] {
  const [node, otherNode] = [pick(nodes), pick(nodes)]
  const [site, otherSite] = [pick(sites), pick(sites)]
  const oneWay = randomBelow(2) === 0
  if (kind === 'lose-site')
    return [
      { type: kind, site },
      { type: 'restore-site', site },
    ]
  if (kind === 'delay') {
    const repair = { type: kind, from: site, to: otherSite, latency: 1_000 }
    return [{ ...repair, latency: pick([1_000, 100_000, 500_000]), jitter: 10_000 }, repair]
  }
  if (kind === 'cut-nodes' || kind === 'cut-sites') {
    const link = kind === 'cut-nodes' ? { from: node, to: otherNode, oneWay } : { from: site, to: otherSite, oneWay }
    return [
      { type: 'cut', ...link },
      { type: 'heal', ...link },
    ]
  }
  return [
    { type: kind, node },
    { type: NODE_REPAIRS[kind], node },
  ]
}

export function generateFuzzCase(seed: number, until: number): FuzzCase {
  // The stream's name is part of the seed: renaming it would change every case.
  const random = createRandomChoices(seed, 'storm')
  const { below: randomBelow, chance, pick } = random
  const description = randomCluster(random)
  const nodes = description.nodes.map(n => n.name)
  const sites = description.sites.map(s => s.name)
  const enabledFaultKinds = FAULT_KINDS.filter(() => chance(0.5))
  const actions: TimedAction[] = []
  for (let n = 2 + randomBelow(10); n > 0 && enabledFaultKinds.length > 0; n--) {
    const [fault, repair] = randomFault(pick(enabledFaultKinds), random, nodes, sites)
    const at = randomBelow(until)
    // Only the longest duration exceeds the time that fault detection needs.
    actions.push({ at, action: fault }, { at: at + pick([50_000, 2_000_000, 15_000_000, 45_000_000]), action: repair })
  }
  for (const { name, startAt } of description.nodes)
    if (startAt === null) actions.push({ at: randomBelow(until), action: { type: 'start', node: name } })
  for (let n = randomBelow(40); n > 0; n--)
    actions.push({
      at: randomBelow(until),
      action: { type: chance(0.8) ? 'index' : 'count', client: `c${1 + randomBelow(2)}` },
    })
  return { description, actions: actions.sort((a, b) => a.at - b.at), until }
}
