/** Fuzzes the simulated etcd, and checks that the generated cases cover every kind of fault and request. */
import { describe, expect, it } from 'vitest'
import { seedsForSuite } from '../../../../tests/support/amount.ts'
import { createCheckedRunner } from '../../../commands/fuzz.ts'
import type { Call } from '../clients/calls.ts'
import { fuzz, fuzzCaseOf } from './fuzz.ts'
import { Outcome, type EtcdState } from '../state.ts'
import { withoutMessageFaults } from '../../../../tests/support/sim/etcd/without-message-faults.ts'

/** Runs the random cluster, faults and load of a seed for 60 virtual seconds. */
const runSeed = (seed: number) => fuzz(seed, fuzzCaseOf(seed, 60), createCheckedRunner)

/** Regression seeds only reproduce their bugs without single-message faults. */
const runRegressionSeed = (seed: number) => fuzz(seed, withoutMessageFaults(fuzzCaseOf(seed, 60)), createCheckedRunner)

/**
 * Seeds that exposed bugs: a watch skipped revisions when it had two streams from one member (two seeds), and the
 * checker assumed that entries committed and compacted within one event were on a disk that held others.
 */
const REGRESSION_SEEDS = [52303, 45771, 76540]

// 40 seeds in CI, 3,000 in `npm run test:long`.
const SEEDS = seedsForSuite(40, 3_000)

describe(`${SEEDS.length} fuzz cases of 60 virtual seconds`, () => {
  // Split into parts so that the test runner shows progress.
  it.each([0, 1, 2, 3, 4, 5])('violate no property and recover (part %i of 0 to 5)', part => {
    const results = SEEDS.filter((_, i) => i % 6 === part).map(runSeed)
    expect(results.flatMap(({ finding }) => finding ?? [])).toEqual([])
    // An undecided history check must not count as a pass.
    expect(results.filter(({ undecided }) => undecided)).toEqual([])
  })

  it.each(REGRESSION_SEEDS)('regression seed %i passes', seed => {
    expect(runRegressionSeed(seed).finding).toBeNull()
  })
})

/** Seeds on which the liveness check must not report a false positive. */
it.each([
  [26527, 'only a learner knows that a removal was committed, so no member can be elected'],
  [74519, 'lagging members with fast clocks disrupt elections for half a minute'],
  [13603, 'the member with the longest log uses an old configuration and needs the vote of a removed member'],
  [32466, 'a leader is removed while it is paused, and believes it still leads'],
  [46896, 'the same, among other settings'],
])('seed %i passes: %s', seed => {
  expect(runRegressionSeed(seed).finding).toBeNull()
})

describe('the fuzz case generator', () => {
  const cases = Array.from({ length: 300 }, (_, i) => fuzzCaseOf(i + 1, 60))

  it('is deterministic and gives each seed a different case', () => {
    expect(fuzzCaseOf(7, 60)).toEqual(cases[6])
    expect(new Set(cases.map(fuzzCase => JSON.stringify(fuzzCase))).size).toBe(cases.length)
  })

  it('covers sizes, sites, spares, losses, clocks and settings', () => {
    const distinctValues = <T>(select: (fuzzCase: (typeof cases)[number]) => T) => new Set(cases.map(select))
    expect(distinctValues(fuzzCase => fuzzCase.description.members.filter(m => !m.spare).length)).toEqual(
      new Set([1, 2, 3, 4, 5, 6, 7]),
    )
    expect(distinctValues(fuzzCase => fuzzCase.description.sites.length)).toEqual(new Set([1, 2, 3]))
    expect(distinctValues(fuzzCase => fuzzCase.description.members.filter(m => m.spare).length)).toEqual(
      new Set([0, 1, 2, 3]),
    )
    expect(distinctValues(fuzzCase => fuzzCase.description.links[0].loss)).toEqual(
      new Set([0, 0.01, 0.05, 0.1, 0.2, 0.3]),
    )
    expect(distinctValues(fuzzCase => fuzzCase.description.members.some(m => m.drift !== 0)).size).toBe(2)
    expect(distinctValues(fuzzCase => fuzzCase.description.settings?.preVote).size).toBe(2)
    expect(distinctValues(fuzzCase => fuzzCase.description.settings?.version).size).toBe(5)
    expect(distinctValues(fuzzCase => fuzzCase.rest)).toEqual(new Set(['healed', 'down', 'cut']))
  })

  it('enables each kind of fault and request in only some cases', () => {
    const kindsPerCase = (select: (action: (typeof cases)[number]['actions'][number]['action']) => string | null) =>
      cases.map(fuzzCase => new Set(fuzzCase.actions.flatMap(({ action }) => select(action) ?? [])))
    const faults = kindsPerCase(action =>
      action.type === 'ask' ? (action.call.kind === 'move-leader' ? action.call.kind : null) : action.type,
    )
    for (const kind of [
      'crash',
      'pause',
      'isolate',
      'cut',
      'slow-disk',
      'delay',
      'move-leader',
      'stop-client',
      'lose-message',
      'double-message',
      'delay-message',
    ]) {
      const fractionOfCases = faults.filter(kinds => kinds.has(kind)).length / cases.length
      expect(fractionOfCases, kind).toBeGreaterThan(0.3)
      expect(fractionOfCases, kind).toBeLessThan(0.9)
    }
    const calls = kindsPerCase(action => (action.type === 'ask' ? action.call.kind : null))
    const expectedCallKinds: Call['kind'][] = [
      'put',
      'delete',
      'txn',
      'range',
      'compact',
      'lease-grant',
      'lease-keep-alive',
      'watch',
      'member-add',
      'member-promote',
      'member-remove',
    ]
    for (const kind of expectedCallKinds)
      expect(calls.filter(kinds => kinds.has(kind)).length / cases.length, kind).toBeGreaterThan(0.15)
  })

  it('schedules actions at whole µs', () => {
    expect(cases.every(fuzzCase => fuzzCase.actions.every(({ at }) => Number.isInteger(at)))).toBe(true)
  })

  it('exercises writes, elections, membership changes and log compaction', () => {
    const totals = { ok: 0, unknown: 0, terms: 0, joined: 0, removed: 0, compacted: 0 }
    for (let seed = 1; seed <= 40; seed++) {
      const fuzzCase = fuzzCaseOf(seed, 60)
      let state: EtcdState | undefined
      fuzz(seed, fuzzCase, world => (engine, until) => {
        state = engine.state as EtcdState
        // Only the state is needed here, so keep just the last invariant, which records the history.
        return createCheckedRunner({ ...world, invariants: world.invariants.slice(-1) })(engine, until)
      })
      if (!state) continue
      const writes = state.requests.filter(r => r.call.kind === 'put')
      totals.ok += writes.filter(r => r.outcome === Outcome.Ok).length
      totals.unknown += writes.filter(r => r.outcome === Outcome.Unknown).length
      totals.terms += Math.max(...state.members.map(m => m.node?.term ?? 0))
      totals.joined += state.members.filter((m, i) => m.data !== null && fuzzCase.description.members[i].spare).length
      totals.removed += Math.max(...state.members.map(m => m.membership.removed.length))
      totals.compacted += state.members.some(m => (m.node?.log.offset ?? 0) > 0) ? 1 : 0
    }
    expect(totals.ok).toBeGreaterThan(40 * 30)
    expect(totals.unknown).toBeGreaterThan(40 * 5)
    expect(totals.terms).toBeGreaterThan(40 * 3)
    expect(totals.joined).toBeGreaterThan(5)
    expect(totals.removed).toBeGreaterThan(5)
    expect(totals.compacted).toBeGreaterThan(15)
  })
})

it('reports an engine assertion as a finding instead of throwing', () => {
  const { finding } = fuzz(1, fuzzCaseOf(1, 60), () => () => {
    throw new Error('invariant test/broken: on purpose')
  })
  expect(finding).toMatchObject({ seed: 1, atMs: 0, property: 'assertion: invariant test/broken: on purpose' })
})
