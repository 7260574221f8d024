/**
 * Checks the invariants under random operator actions: membership changes, leadership transfers and compactions; with
 * `disasters`, also wipes, rollbacks, restores and --force-new-cluster. Without disasters, seeds 64, 87 and 93 cover a
 * member that is due a snapshot while one from the leader is pending.
 */
import { describe, expect, it } from 'vitest'
import { seedsForSuite } from '../../../../tests/support/amount.ts'
import { runChecked, createMonitor } from '../../../check/properties.ts'
import { randomInt, createRandom, happens, streamOf, type Stream } from '../../../kernel/random.ts'
import { createEngine } from '../../../kernel/world.ts'
import type { EtcdAction } from '../actions.ts'
import type { Call } from '../clients/calls.ts'
import type { EtcdDescription } from '../description.ts'
import { observeNow } from './invariant-observer.ts'
import type { EtcdState, Member } from '../state.ts'
import { etcd } from './verification.ts'
import { compareStores } from '../../../../tests/support/sim/etcd/compare-stores.ts'

const pick = <T>(random: Stream, list: readonly T[]): T => list[randomInt(random, list.length)]
const between = (random: Stream, from: number, to: number) => from + randomInt(random, to - from + 1)

/** One to five members and up to three spares, small logs, links of all kinds. */
function randomCluster(random: Stream): EtcdDescription {
  const size = pick(random, [1, 2, 3, 3, 3, 5, 5])
  const names = Array.from({ length: size + randomInt(random, 4) }, (_, i) => `m${i + 1}`)
  const [loss, jitter] = [pick(random, [0, 0, 0.05, 0.2]), pick(random, [0, 200, 5_000, 40_000])]
  const link = (site: string, otherSite: string, latency: number) => ({
    between: [site, otherSite] as const,
    latency,
    jitter,
    loss,
    duplicates: pick(random, [0, 0, 0.1]),
    reorders: pick(random, [0, 0, 0.1]),
  })
  const client = (name: string, site: string, endpoints: string[]) => ({
    name,
    site,
    endpoints,
    every: between(random, 20_000, 200_000),
  })
  return {
    sites: [{ name: 'A' }, { name: 'B' }],
    links: [link('A', 'A', 300), link('B', 'B', 300), link('A', 'B', pick(random, [300, 2_500, 15_000]))],
    members: names.map((name, i) => ({
      name,
      site: i % 2 === 0 ? 'A' : 'B',
      spare: i >= size,
      drift: pick(random, [0, 0, 50_000, -50_000]),
    })),
    clients: [client('c1', 'A', names), client('c2', 'B', [...names].reverse())],
    settings: {
      version: pick(random, ['3.4.27', '3.5.10', '3.6.0']),
      fsync: pick(random, [500, 1_000, 10_000]),
      fsyncJitter: pick(random, [0, 1_000, 30_000]),
      preVote: happens(random, 0.5),
      snapshotCount: pick(random, [5, 20, 100, 1_000]),
      catchUpEntries: pick(random, [0, 3, 20, 200]),
      strictReconfigCheck: happens(random, 0.5),
    },
  }
}

/** Whether the member is stopped and either removed or empty, so that it can safely be wiped and rejoin. */
function isReplaceable({ members }: EtcdState, { node, data }: Member): boolean {
  return (
    node === null && (data === null || members.some(m => m.node !== null && m.membership.removed.includes(data.raftId)))
  )
}

/** Lists each name as many times as its weight, so that a uniform pick follows the weights. */
const repeatByWeight = <Name extends string>(weights: Record<Name, number>) =>
  (Object.keys(weights) as Name[]).flatMap(name => new Array<Name>(weights[name]).fill(name))

// The regression seeds depend on this order and on these weights.
const ROUTINE_OPERATIONS = repeatByWeight({
  'crash': 2,
  'restart': 4,
  'pause': 1,
  'resume-all': 2,
  'isolate': 1,
  'heal-all': 2,
  'cut-sites': 1,
  'member-add': 2,
  'member-remove': 1,
  'member-promote': 1,
  'move-leader': 2,
  'maintenance': 1,
  'replace-member': 2,
})
const DISASTERS = ['wipe-disk', 'start', 'roll-back-disk', 'force-new-cluster', 'snapshot-save', 'restore'] as const
const ALL_OPERATIONS = [...ROUTINE_OPERATIONS, ...DISASTERS]

/** The actions of one random operation. */
function nextActions(random: Stream, state: EtcdState, disasters: boolean): readonly EtcdAction[] {
  const names = state.members.map(m => m.name)
  const [member, other] = [pick(random, names), pick(random, names)]
  const callActions = (call: Call): EtcdAction[] => [{ type: 'ask', client: pick(random, ['c1', 'c2']), call }]
  const stoppedMembers = state.members.filter(m => m.node === null)
  switch (pick(random, disasters ? ALL_OPERATIONS : ROUTINE_OPERATIONS)) {
    case 'crash':
      return [{ type: 'crash', member }]
    case 'restart':
      return [{ type: 'restart', member: stoppedMembers.length > 0 ? pick(random, stoppedMembers).name : member }]
    case 'pause':
      return [{ type: 'pause', member }]
    case 'resume-all':
      return names.map(name => ({ type: 'resume', member: name }))
    case 'isolate':
      return [{ type: 'isolate', member }]
    case 'heal-all':
      return [...names.map(name => ({ type: 'rejoin', member: name }) as const), { type: 'heal', from: 'A', to: 'B' }]
    case 'cut-sites':
      return [{ type: 'cut', from: 'A', to: 'B', oneWay: happens(random, 0.5) }]
    case 'member-add':
      return callActions({ kind: 'member-add', name: member, learner: happens(random, 0.5) })
    case 'member-remove':
      return callActions({ kind: 'member-remove', name: member })
    case 'member-promote':
      return callActions({ kind: 'member-promote', name: member })
    case 'move-leader':
      return callActions({ kind: 'move-leader', name: member })
    case 'maintenance':
      return callActions(
        pick<Call>(random, [
          { kind: 'compact', revision: between(random, 1, 100) },
          { kind: 'delete', key: 'x' },
          { kind: 'snapshot-save' },
        ]),
      )
    case 'replace-member': {
      const replaceable = state.members.filter(m => isReplaceable(state, m)).map(m => m.name)
      const name = replaceable.length > 0 ? pick(random, replaceable) : member
      return replaceable.length > 0
        ? [
            { type: 'wipe-disk', member: name },
            { type: 'start', member: name, state: 'existing' },
          ]
        : []
    }
    case 'wipe-disk':
      return [
        { type: 'crash', member },
        { type: 'wipe-disk', member },
      ]
    case 'start':
      return [{ type: 'start', member, state: pick(random, ['new', 'existing']) }]
    case 'roll-back-disk':
      return [
        { type: 'crash', member },
        { type: 'roll-back-disk', member, entries: between(random, 0, 10) },
      ]
    case 'force-new-cluster':
      return [
        { type: 'crash', member },
        { type: 'start', member, forceNewCluster: true },
      ]
    case 'snapshot-save':
      return callActions({ kind: 'snapshot-save' })
    case 'restore':
      return restoreClusterActions(
        random,
        state,
        pick(random, [[member], [...new Set([member, other])], names.slice(0, 3)]),
      )
  }
}

function restoreClusterActions(
  random: Stream,
  { backups, settings }: EtcdState,
  initialCluster: readonly string[],
): EtcdAction[] {
  if (backups.length === 0) return []
  const backup = randomInt(random, backups.length)
  const bump = settings.version !== '3.6.0' && happens(random, 0.5) ? { bumpRevision: 1_000, markCompacted: true } : {}
  return initialCluster.flatMap((member): EtcdAction[] => [
    { type: 'crash', member },
    { type: 'wipe-disk', member },
    { type: 'restore', member, backup, initialCluster, token: 'restored', ...bump },
    { type: 'restart', member },
  ])
}

/** Runs one virtual minute; returns violations and coverage counts. `version` overrides the seed's etcd version. */
function runSeed(seed: number, disasters: boolean, version?: string) {
  const random = streamOf(createRandom(seed), 'operators')
  const description = randomCluster(random)
  const engine = createEngine(
    etcd,
    version === undefined ? description : { ...description, settings: { ...description.settings, version } },
    { seed },
  )
  const monitor = createMonitor(etcd)
  const { state, kernel } = engine
  const durationUs = 60_000_000
  let violations: readonly string[] = []
  for (
    let at = between(random, 500_000, 2_000_000);
    at < durationUs && violations.length === 0;
    at += between(random, 50_000, 1_500_000)
  ) {
    violations = runChecked(engine, at, monitor).violations.map(
      violation => `seed ${seed}, ${violation.at} µs, ${violation.invariant}: ${violation.sentence}`,
    )
    for (const action of nextActions(random, state, disasters)) etcd.act(state, kernel, action)
  }
  const storeMismatch = compareStores(state, kernel)
  const lineages = [...observeNow(state, kernel).lineages.values()]
  return {
    violations: storeMismatch === null ? violations : [...violations, `seed ${seed}, at the end: ${storeMismatch}`],
    lineages: lineages.length,
    outsideModel: lineages.filter(lineage => !lineage.inFaultModel).length,
    membersEverAdded: Math.max(...state.members.map(m => m.membership.removed.length + m.membership.members.length)),
    snapshots: state.members.filter(m => m.snapshotIndex > 0).length,
  }
}

describe.each([{ disasters: false }, { disasters: true }])(
  'a minute of random operator actions (disasters: $disasters)',
  ({ disasters }) => {
    it('no invariant fails in any log history (lineage) for which Raft’s assumptions still hold', () => {
      // 20 seeds in CI, 100 in `npm run test:long`.
      const runs = seedsForSuite(20, 100).map(seed => runSeed(seed, disasters))
      const runCount = runs.length
      expect(runs.flatMap(run => run.violations)).toEqual([])
      // Make sure that the runs exercised these features.
      const total = (select: (run: ReturnType<typeof runSeed>) => number) =>
        runs.reduce((sum, run) => sum + select(run), 0)
      expect(total(run => run.membersEverAdded)).toBeGreaterThan(3 * runCount)
      expect(total(run => run.snapshots)).toBeGreaterThan(2 * runCount)
      expect(total(run => run.lineages)).toBeGreaterThanOrEqual(disasters ? 3 * runCount : runCount)
      expect(total(run => run.lineages - run.outsideModel)).toBeGreaterThan(runCount / 2)
    })
  },
)

/**
 * Seeds that exposed bugs: an append rejected and resent forever, entries of term 0, and a forced cluster led by a
 * member of the old one.
 */
const REGRESSION_SEEDS = [392, 420, 587, 702, 708, 723, 829, 846, '392 as 3.6.0', '462 as 3.6.0'] as const

it.each(REGRESSION_SEEDS)('regression seed %s passes with disasters', seedAndVersion => {
  const [seed, version] = String(seedAndVersion).split(' as ')
  expect(runSeed(Number(seed), true, version).violations).toEqual([])
})
