/** Tests the failover statistics, and the tasks: batch simulations that feed the deck's charts. */
import { describe, expect, it } from 'vitest'
import { descriptionOf } from '../../tests/support/cluster.ts'
import { runTask } from './run-task.ts'
import { histogramOf, recordedFailovers, summaryOf } from './failovers.ts'
import { resultCount, type Task } from './task.ts'

describe('failovers recorded on real etcd', () => {
  it('have the statistics quoted in the talk', () => {
    expect(summaryOf(recordedFailovers(false))).toEqual({
      runs: 30,
      medianMs: 1_264.5,
      maxMs: 2_560,
      multiCampaignCount: 3,
    })
    expect(summaryOf(recordedFailovers(true))).toMatchObject({ runs: 30, maxMs: 1_785, multiCampaignCount: 4 })
    expect(summaryOf(recordedFailovers(true)).medianMs / 1_000).toBeCloseTo(1.16, 2)
  })
})

describe('a histogram', () => {
  it('counts each sample once and clamps outliers to the first and last bins', () => {
    const failovers = [700, 800, 899.9, 900, 1_050, 9_000].map(electedMs => ({ electedMs, campaigns: 1 }))
    expect(histogramOf(failovers, 800, 100, 4)).toEqual([3, 1, 1, 1])
  })
})

describe('a task', () => {
  const tasks: readonly Task[] = [
    { kind: 'failovers', preVote: true, runs: 120 },
    { kind: 'timings', rtt: 5, fsync: 1, heartbeat: 100, election: 1_000, cluster: descriptionOf('AAB') },
    { kind: 'witness', rtt: 20, cluster: descriptionOf('ABC'), mainZonesRtt: 5 },
  ]

  it.each(tasks)('$kind yields the announced number of results, deterministically', task => {
    const results = [...runTask(task)].flat()
    expect(results).toHaveLength(resultCount(task))
    expect([...runTask(task)].flat()).toEqual(results)
  })

  it('yields failovers in batches of consecutive seeds', () => {
    const batches = [...runTask(tasks[0])]
    expect(batches.map(b => b.length)).toEqual([50, 50, 20])
    expect([...runTask({ kind: 'failovers', preVote: true, runs: 60 })].flat()).toEqual(batches.flat().slice(0, 60))
  })
})
