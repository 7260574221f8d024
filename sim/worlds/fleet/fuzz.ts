/**
 * Generates and runs fuzz cases of the multi-cluster (fleet) simulation. Invariants are checked after every event. Then
 * all faults are repaired, and writes must succeed again. Times are in µs.
 */
import { SECOND } from '../../kernel/time.ts'
import { createFuzz, type CheckedRunner, type FuzzFailure, type FuzzCaseOf } from '../../kernel/fuzz.ts'
import { runUntil, type Engine } from '../../kernel/world.ts'
import { createRandomChoices, type RandomChoices } from '../../kernel/random-choices.ts'
import type { FleetAction } from './actions.ts'
import { FAILOVERS, type FleetDescription } from './description.ts'
import type { FleetState } from './state.ts'
import { fleet } from './world.ts'

export type FuzzCase = FuzzCaseOf<FleetDescription, FleetAction>

/** Time allowed for recovery after all faults are repaired, µs. */
const RECOVERY_TIMEOUT = 20 * SECOND
/** Site M hosts the management hub. */
const SITES = ['A', 'B', 'C', 'M']

export function generateFuzzCase(seed: number, until: number): FuzzCase {
  // The stream's name is part of the seed: another name would generate other cases.
  const random = createRandomChoices(seed, 'storm')
  const { below: randomBelow, pick } = random
  const failover = pick(FAILOVERS)
  const mode =
    failover === 'person' || failover === 'probe'
      ? 'async'
      : failover === 'operator'
        ? pick(['async', 'sync'] as const)
        : 'sync'
  const dataSites =
    failover === 'arbiter' || failover === 'fencing' ? ['A', 'B'] : ['A', 'B', 'C'].slice(0, 2 + randomBelow(2))
  const isStretched = failover === 'operator' || randomBelow(3) === 0
  const parts = ['A', 'B', 'C'].map(site => ({ site, voters: randomBelow(3), capacity: 5 + randomBelow(40) }))
  const clusters = isStretched
    ? [{ name: 'K', parts: parts.some(p => p.voters > 0) ? parts : parts.map(p => ({ ...p, voters: 1 })) }]
    : parts.map(p => ({ name: `K${p.site}`, parts: [{ ...p, voters: 1 + randomBelow(3) }] }))
  const description: FleetDescription = {
    sites: SITES.map(name => ({ name })),
    links: SITES.flatMap((a, i) =>
      SITES.slice(i + 1).map(b => ({
        between: [a, b] as const,
        latency: 500 + randomBelow(20_000),
        jitter: randomBelow(5_000),
      })),
    ),
    clusters,
    hub: { site: 'M', manages: clusters.filter(() => randomBelow(2) === 0).map(c => c.name) },
    users: ['A', 'B'].map(to => ({
      name: `u${to}`,
      to,
      every: 100_000 + randomBelow(300_000),
      writes: 1 + randomBelow(3),
    })),
    data: {
      primary: 'A',
      copies: dataSites.slice(1),
      mode,
      every: 100_000 + randomBelow(900_000),
      failover,
      silence: 300_000 + randomBelow(1_000_000),
      ...(failover === 'arbiter' ? { arbiter: 'C' } : {}),
    },
  }
  const actions: { at: number; action: FleetAction }[] = []
  for (let at = SECOND; at < until; at += 100_000 + randomBelow(2_000_000))
    actions.push({ at, action: randomAction(description, random) })
  return { description, actions, until }
}

function randomAction({ clusters }: FleetDescription, { below: randomBelow, pick }: RandomChoices): FleetAction {
  const site = pick(SITES)
  // Half of the link faults separate the two data sites, where split brain can occur.
  const [from, to] = randomBelow(2) === 0 ? ['A', 'B'] : [site, pick(SITES)]
  switch (randomBelow(10)) {
    case 0:
      return { type: 'lose-site', site }
    case 1:
      return { type: 'stop-machine', site }
    case 2:
    case 3:
      return { type: 'restore-site', site }
    case 4:
      return { type: 'cut', from, to }
    case 5:
      return { type: 'heal', from, to }
    case 6:
      return { type: pick(['stop-hub', 'start-hub', 'set-policy'] as const) }
    case 7:
      return { type: pick(['register', 'deploy'] as const), cluster: pick(clusters).name }
    case 8:
      return { type: 'route', users: pick(['uA', 'uB']), to: pick(['A', 'B', 'C']) }
    default:
      return randomBelow(2) === 0
        ? { type: 'promote', site }
        : { type: 'restore-quorum', cluster: pick(clusters).name, site }
  }
}

export const fuzz = createFuzz(fleet, checkLiveness)

/**
 * Repairs all faults, then expects a single primary, quorum everywhere, the latest policy, one epoch on all nodes
 * (`one-reign`) and successful writes. In the reported property ids, `calm/` means "after the repairs".
 */
function checkLiveness(engine: Engine<FleetState>, watch: CheckedRunner): FuzzFailure | null {
  const { state, kernel } = engine
  const { sites } = state.description
  const repairs: FleetAction[] = [
    ...sites.map(({ name }): FleetAction => ({ type: 'restore-site', site: name })),
    ...sites.flatMap((a, i) =>
      sites.slice(i + 1).map((b): FleetAction => ({ type: 'heal', from: a.name, to: b.name })),
    ),
    { type: 'start-hub' },
  ]
  // Repair twice: a pending fencing attempt can power off a machine as soon as its link is restored.
  for (let i = 0; i < 2; i++) {
    for (const action of repairs) fleet.act(state, kernel, action)
    const failure = watch(engine, kernel.now + RECOVERY_TIMEOUT / 2)
    if (failure) return failure
  }
  const repairedAt = kernel.now
  const unmet = (property: string, sentence: string): FuzzFailure => ({ at: kernel.now, property, sentence })
  const primaries = state.nodes.filter(n => n.role === 'primary')
  if (primaries.length !== 1 || primaries[0].isSuspended)
    return unmet('calm/one-primary', `Après les réparations, ${primaries.length} primaires.`)
  const withoutQuorum = state.clusters.find(c => !c.hasQuorum)
  if (withoutQuorum)
    return unmet('calm/decides', `Après les réparations, le cluster ${withoutQuorum.name} ne décide pas.`)
  const outdatedCluster = state.clusters.find(c => c.isRegistered && c.policyVersion !== state.hub?.policyVersion)
  if (outdatedCluster)
    return unmet(
      'calm/policy',
      `Après les réparations, le cluster ${outdatedCluster.name} n’applique pas la dernière règle.`,
    )
  const outdatedNode = state.nodes.find(n => n.epoch !== state.epoch)
  if (outdatedNode)
    return unmet('calm/one-reign', `${sites[outdatedNode.site].name} suit encore le règne ${outdatedNode.epoch}.`)
  const acknowledgedBefore = state.writeAckTimes.length
  runUntil(engine, repairedAt + RECOVERY_TIMEOUT)
  return state.writeAckTimes.length === acknowledgedBefore
    ? unmet('calm/progress', 'Après les réparations, aucune écriture n’est plus confirmée.')
    : null
}
