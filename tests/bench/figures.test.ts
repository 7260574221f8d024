/** Tests the benchmark statistics, and that the benchmarked etcd cluster does the expected work. */
import { describe, expect, it } from 'vitest'
import { SECOND } from '../../sim/kernel/time.ts'
import { hashOf, checkpointOf } from '../../sim/kernel/trace.ts'
import { busyCluster, runAndCountMessages, idleCluster, createSteadyEngine } from './cluster.ts'
import { figure, median, summarizeRounds, perSecond } from './figures.ts'

describe('a ratio', () => {
  it('is value over baseline', () => {
    expect(perSecond({ events: 8_000_000, seconds: 0.5 })).toBe(16_000_000)
    expect(figure('seek', 'ms', 2, 8)).toEqual({ name: 'seek', unit: 'ms', value: 2, baseline: 8, ratio: 0.25 })
    expect(figure('open', 'ms', 2)).toEqual({ name: 'open', unit: 'ms', value: 2, baseline: null, ratio: null })
  })

  // Each round is a [value, baseline] pair.
  it('is computed per round, so a uniform slowdown cancels out', () => {
    expect(
      summarizeRounds('raft', 'messages/s', [
        [2, 16],
        [0.5, 4],
        [0.25, 2],
      ]),
    ).toEqual({
      name: 'raft',
      unit: 'messages/s',
      value: 0.5,
      baseline: 4,
      ratio: 0.125,
    })
  })

  it('is the median of its rounds', () => {
    expect(
      summarizeRounds('x', 's', [
        [1, 8],
        [2, 8],
        [9, 8],
        [4, 8],
        [3, 8],
      ]).ratio,
    ).toBe(0.375)
  })
})

it('median accepts an unsorted list and does not modify it', () => {
  const list = [3, 1, 2, 10]
  expect([median(list), median([5])]).toEqual([2.5, 5])
  expect(list).toEqual([3, 1, 2, 10])
})

describe('the benchmark cluster', () => {
  it('delivers a deterministic number of messages', () => {
    // Per second: 10 heartbeats to 4 followers, with replies. Each of 20 writes takes 17 messages: an append and a
    // commit to 4 followers, with replies, and one forward because m1 is not the leader.
    const expected = 10 * (10 * 8 + 20 * 17)
    const [first, second] = [createSteadyEngine(busyCluster), createSteadyEngine(busyCluster)]
    expect([runAndCountMessages(first, 10 * SECOND), runAndCountMessages(second, 10 * SECOND)]).toEqual([
      expected,
      expected,
    ])
    // Both runs logged the same events: their traces have the same hash.
    expect(hashOf(checkpointOf(first.kernel.trace))).toBe(hashOf(checkpointOf(second.kernel.trace)))
  })

  it('keeps its leader and acknowledges its writes', () => {
    const engine = createSteadyEngine(busyCluster)
    runAndCountMessages(engine, 10 * SECOND)
    expect(engine.state.requests.filter(r => r.answeredAt < 0).length).toBeLessThanOrEqual(1)
    expect(new Set(engine.state.members.map(m => m.node?.term)).size).toBe(1)
  })

  it('sends only heartbeats when idle', () => {
    expect(runAndCountMessages(createSteadyEngine(idleCluster), 10 * SECOND)).toBe(10 * 10 * 8)
  })
})
