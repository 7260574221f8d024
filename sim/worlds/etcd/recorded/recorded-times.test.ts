/**
 * Compares recorded timings with simulations over many seeds. Eight or more trials are compared as distributions
 * (Kolmogorov–Smirnov, p > 0.05); fewer must lie between the simulated 1st and 99th percentiles, plus a margin for
 * process startup where noted. A simulated frequency must lie in the recorded count's exact 95 % interval. Titles start
 * with the row ids of README.md.
 *
 * Each experiment runs one seed and measures in ms. Its boolean argument, if any, turns pre-vote on.
 */
import { describe, expect, it } from 'vitest'
import { kolmogorovSmirnov, quantile } from '../../../check/statistics.ts'
import { documentedRows, formatQuantiles } from '../../../../tests/support/documented-measurements.ts'
import { recordedTimes } from '../../../../tests/support/sim/etcd/recorded-behaviours.ts'
import {
  bootstrap,
  catchUp,
  firstWriteAfterKill,
  forceNewCluster,
  transferLeadership,
  isolateFollower,
  isolateLeader,
  killBothFollowers,
  killFollower,
  pauseLeader,
  removeLeader,
  restoreSingleMember,
  restoreMajority,
  errorText,
  durationMsOf,
  writeAfterKill,
  mapSeeds,
} from '../../../../tests/support/sim/etcd/experiments.ts'

type BehaviourId = keyof typeof recordedTimes

/** README.md must report the simulated range. */
function expectDocumented(id: BehaviourId, samples: readonly number[]): void {
  expect(documentedRows.find(row => row.id === id)?.simulated ?? '', id).toContain(`${formatQuantiles(samples)} ms`)
}

/** The recorded and simulated distributions must not differ significantly. */
function expectSameDistribution(id: BehaviourId, samples: readonly number[]): void {
  const { ms } = recordedTimes[id] as { readonly ms: readonly number[] }
  expect(ms.length).toBeGreaterThanOrEqual(8)
  expect(kolmogorovSmirnov(samples, ms).p, id).toBeGreaterThan(0.05)
  expectDocumented(id, samples)
}

/** The recorded trials lie in the simulated range, within `marginMs` above it. */
function expectRecordedInRange(id: BehaviourId, samples: readonly number[], marginMs = 0): void {
  const { ms } = recordedTimes[id] as { readonly ms: readonly number[] }
  expect(Math.min(...ms), id).toBeGreaterThanOrEqual(quantile(samples, 0.01))
  expect(Math.max(...ms), id).toBeLessThanOrEqual(quantile(samples, 0.99) + marginMs)
  expectDocumented(id, samples)
}

const fractionWhere = <T>(runs: readonly T[], predicate: (run: T) => boolean) =>
  runs.filter(predicate).length / runs.length

describe('the leader is killed', () => {
  it('retrying-client: the time to the first successful write matches', () => {
    expectSameDistribution(
      'retrying-client',
      mapSeeds(400, seed => firstWriteAfterKill(seed, false)),
    )
  })

  it('retrying-client-pre-vote: the time to the first successful write matches', () => {
    expectSameDistribution(
      'retrying-client-pre-vote',
      mapSeeds(400, seed => firstWriteAfterKill(seed, true)),
    )
  })

  it('write-to-follower: an immediate write is lost and times out after 7.00 s', () => {
    const requests = mapSeeds(400, seed => writeAfterKill(seed, seed % 2 === 0))
    const times = requests.map(durationMsOf)
    expect(Math.min(...times)).toBeGreaterThanOrEqual(7_000)
    expect(Math.max(...times)).toBeLessThan(7_001)
    expect(requests.every(result => result.index === 0)).toBe(true)
    // Half of the time the contacted member becomes leader, and blames the previous one.
    expect(new Set(requests.map(errorText))).toEqual(
      new Set([
        'etcdserver: request timed out',
        'etcdserver: request timed out, possibly due to previous leader failure',
      ]),
    )
    expectDocumented('write-to-follower', times)
  })
})

it('paused-leader: the time to a new leader matches', () => {
  expectSameDistribution('paused-leader', mapSeeds(400, pauseLeader))
})

describe('the leader is isolated', () => {
  const withoutPreVote = mapSeeds(200, seed => isolateLeader(seed, false))
  const withPreVote = mapSeeds(200, seed => isolateLeader(seed, true))
  const runs = [...withoutPreVote, ...withPreVote]

  it('isolated-leader-replaced, and with pre-vote', () => {
    expectSameDistribution(
      'isolated-leader-replaced',
      withoutPreVote.map(run => run.electedMs),
    )
    expectSameDistribution(
      'isolated-leader-replaced-pre-vote',
      withPreVote.map(run => run.electedMs),
    )
  })

  it('isolated-leader-steps-down: after one to two election timeouts', () => {
    const times = runs.map(run => run.steppedDownMs)
    expectSameDistribution('isolated-leader-steps-down', times)
    expect(Math.min(...times)).toBeGreaterThanOrEqual(1_000)
    expect(Math.max(...times)).toBeLessThanOrEqual(2_001)
  })

  it('two-leaders: the old and the new leader usually overlap', () => {
    expectSameDistribution(
      'two-leaders',
      runs.map(run => run.overlapMs),
    )
    // Real etcd: 12 of 16 trials. The bounds are the 95 % confidence interval of that share.
    expect(fractionWhere(runs, run => run.overlapMs > 0)).toBeGreaterThan(0.476)
    expect(fractionWhere(runs, run => run.overlapMs > 0)).toBeLessThan(0.927)
    expect(Math.max(...runs.map(run => run.overlapMs))).toBeLessThan(1_200)
  })
})

describe('a follower is isolated for 10 s, and comes back', () => {
  it('isolated-follower-pre-vote: nothing happens', () => {
    const runs = mapSeeds(20, seed => isolateFollower(seed, true))
    expect(
      runs.every(result => result.termIncrease === 0 && !result.wasLeaderDeposed && result.failedCount === 0),
    ).toBe(true)
    const gaps = runs.map(result => result.longestGapMs)
    expectDocumented('isolated-follower-pre-vote', gaps)
    // The recorded gaps are OS scheduling noise: writes were as slow during the isolation (8 to 10 ms).
    expect(Math.max(...gaps)).toBeLessThanOrEqual(Math.max(...recordedTimes['isolated-follower-pre-vote'].ms))
  })

  it('isolated-follower: without pre-vote the leader is deposed, eight to ten terms later', () => {
    const runs = mapSeeds(200, seed => isolateFollower(seed, false))
    expect(runs.every(result => result.wasLeaderDeposed)).toBe(true)
    expectRecordedInRange(
      'isolated-follower',
      runs.map(result => result.longestGapMs),
    )
    const terms = runs.map(result => result.termIncrease)
    expect(quantile(terms, 0.01)).toBeLessThanOrEqual(8)
    expect(quantile(terms, 0.99)).toBeGreaterThanOrEqual(10)
    expect(quantile(terms, 0.5)).toBe(9)
  })
})

describe('the leadership is handed over', () => {
  const moveLeaderRuns = mapSeeds(200, seed => transferLeadership(seed, 'move-leader'))
  const sigtermRuns = mapSeeds(200, seed => transferLeadership(seed, 'sigterm'))

  it('transfer, sigterm: in a few ms', () => {
    // Recorded logs have 1 ms resolution and count from the message's arrival.
    for (const [id, runs] of [
      ['transfer', moveLeaderRuns],
      ['sigterm', sigtermRuns],
    ] as const) {
      const times = runs.map(result => result.electedMs)
      expectDocumented(id, times)
      expect(Math.max(...times), id).toBeLessThanOrEqual(4)
    }
  })

  it('transfer-told, sigterm-exit: complete at the next poll, after one heartbeat interval', () => {
    // Recorded times also include 5 to 29 ms of process startup or exit.
    for (const [id, runs] of [
      ['transfer-told', moveLeaderRuns],
      ['sigterm-exit', sigtermRuns],
    ] as const) {
      const times = runs.map(result => result.completedMs)
      expectDocumented(id, times)
      expect(Math.min(...times), id).toBeGreaterThanOrEqual(100)
      const [recordedMinMs, recordedMaxMs] = [Math.min(...recordedTimes[id].ms), Math.max(...recordedTimes[id].ms)]
      expect([recordedMinMs - Math.max(...times) > 0, recordedMaxMs - Math.min(...times) < 30]).toEqual([true, true])
    }
  })

  it('transfer-loses-write: a write in flight may be lost and time out after 7.00 s', () => {
    const runs = [...moveLeaderRuns, ...sigtermRuns]
    // Real etcd: 7 of 20 trials. The bounds are the 95 % confidence interval of that share.
    expect(fractionWhere(runs, result => result.lostWriteError !== '')).toBeGreaterThan(0.154)
    expect(fractionWhere(runs, result => result.lostWriteError !== '')).toBeLessThan(0.592)
    expect([...new Set(runs.map(result => result.lostWriteError))].sort()).toEqual([
      '',
      'etcdserver: request timed out 7.00',
      'etcdserver: request timed out, possibly due to previous leader failure 7.00',
    ])
  })
})

describe('followers are killed', () => {
  it('killed-follower: losing one does not disturb writes', () => {
    const runs = mapSeeds(20, killFollower)
    expect(runs.every(result => result.failedCount === 0)).toBe(true)
    expect(Math.max(...runs.map(result => result.longestGapMs))).toBeLessThanOrEqual(
      Math.max(...recordedTimes['killed-follower'].ms),
    )
    expectDocumented(
      'killed-follower',
      runs.map(result => result.longestGapMs),
    )
  })

  it('lone-leader-steps-down: losing both makes the leader step down', () => {
    expectRecordedInRange('lone-leader-steps-down', mapSeeds(400, killBothFollowers))
  })

  it('majority-restored: writes succeed again once one returns', () => {
    expectRecordedInRange('majority-restored', mapSeeds(400, restoreMajority))
  })
})

describe('cluster startup', () => {
  it('bootstrap: three first starts at once', () => {
    expectSameDistribution(
      'bootstrap',
      mapSeeds(400, seed => bootstrap(seed, false)),
    )
  })

  it('bootstrap-pre-vote: matches the trials that needed a single election', () => {
    const times = mapSeeds(400, seed => bootstrap(seed, true))
    const { ms } = recordedTimes['bootstrap-pre-vote']
    const singleElectionMs = ms.filter(t => t < 1_000)
    expect(singleElectionMs).toHaveLength(7)
    expect(Math.min(...singleElectionMs)).toBeGreaterThan(quantile(times, 0.01))
    // Processes take some 100 ms to start and to find each other.
    expect(Math.max(...singleElectionMs)).toBeLessThan(quantile(times, 0.99) + 150)
    expectDocumented('bootstrap-pre-vote', times)
  })

  it('restored-alone: a backup restored as a cluster of one', () => {
    // Margin for process startup and the recording's probes: about 30 ms.
    expectRecordedInRange('restored-alone', mapSeeds(400, restoreSingleMember), 30)
  })

  it('forced-cluster: a new cluster forced on a follower waits a whole election timeout', () => {
    // The members are killed 300 ms after the last write.
    const times = mapSeeds(400, seed => forceNewCluster(seed, 300).firstWriteMs)
    expectRecordedInRange('forced-cluster', times)
    expect(Math.min(...times)).toBeGreaterThan(900)
  })

  it('removed-leader: there is no transfer, so a full election follows', () => {
    const times = mapSeeds(400, removeLeader)
    expectRecordedInRange('removed-leader', times)
    expect(Math.min(...times)).toBeGreaterThan(800)
  })
})

describe('a lagging follower restarts', () => {
  it('catch-up-log: 3,000 entries, from the log', () => {
    const runs = mapSeeds(8, seed => catchUp(seed, 3_000))
    expect(runs.map(result => result.usedSnapshot)).toEqual(runs.map(() => false))
    expectRecordedInRange(
      'catch-up-log',
      runs.map(result => result.ms),
    )
  })

  it('catch-up-snapshot: 12,000 entries, by a snapshot', () => {
    const runs = mapSeeds(8, seed => catchUp(seed, 12_000))
    expect(runs.map(result => result.usedSnapshot)).toEqual(runs.map(() => true))
    expectRecordedInRange(
      'catch-up-snapshot',
      runs.map(result => result.ms),
    )
  })
})
