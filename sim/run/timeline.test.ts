/**
 * Tests a simulation's timeline: its items (a `contest` is an election), its axis and stepping between events.
 * Times are in µs.
 */
import { describe, expect, it } from 'vitest'
import { scenariosOfWorld } from '../../tests/support/scenarios.ts'
import { axisOf, tickIntervalFor, TEMPO_LIMIT } from './axis.ts'
import { eventAfter, eventBefore, LOOK_AHEAD } from './events.ts'
import { frameAt, openRun, playStory, recordTo, type Run, type TimedAction } from './run.ts'
import { fullTempoBetween, playbackLengthMs, virtualTimeAt, playbackMsAt } from './tempo.ts'
import { TIMELINE_LIMIT, timelineOf } from './timeline.ts'
import { loadWorld } from './worlds.ts'

const scenarios = scenariosOfWorld('etcd')

const world = await loadWorld('etcd')
/**
 * Opens a built-in etcd scenario, with m1 and m2 on site A and m3 on B. In `leader-lost`, the leader m1 crashes, m2
 * replaces it and m1 restarts, while clients write three times. `playStory` plays all steps and returns the end time.
 */
const openById = (id: string, log: readonly TimedAction[] = []): Run =>
  openRun(
    world,
    scenarios.find(s => s.id === id)!,
    log,
  )

describe('the timeline', () => {
  it('shows the terms, marks and request outcomes of a failover', () => {
    const run = openById('leader-lost')
    playStory(run)
    const { leaderPeriods, marks, requests } = timelineOf(run)
    expect(leaderPeriods.map(period => [period.term, period.text])).toEqual([
      [1, 'm1'],
      [2, 'm2'],
    ])
    const crash = marks.find(m => m.kind === 'fault')!
    expect(crash.text).toBe('m1 arrêté')
    expect(leaderPeriods[0].to).toBe(crash.at)
    expect(leaderPeriods[1].to).toBeNull()
    expect(leaderPeriods[1].from - crash.at).toBeGreaterThan(800_000)
    expect(marks.map(m => [m.kind, m.text])).toEqual([
      ['contest', 'm1'],
      ['fault', 'm1 arrêté'],
      ['contest', 'm2'],
      ['repair', 'm1 redémarré'],
    ])
    expect(requests.map(r => [r.text, r.outcome])).toEqual([
      ['x=1', 'ok'],
      ['y=1', 'unknown'],
      ['x=2', 'ok'],
    ])
    expect(requests[2].to! - requests[2].from).toBeGreaterThan(0)
  })

  it('shows overlapping leaders of different terms during a partition', () => {
    const run = openById('two-sites-cut')
    playStory(run)
    const { leaderPeriods, marks } = timelineOf(run)
    const [old, next] = leaderPeriods
    expect(old.to).toBeGreaterThan(next.from)
    expect(next.term).toBeGreaterThan(old.term)
    expect(marks.filter(m => m.kind === 'fault').map(m => m.text)).toEqual(['A–B coupé'])
  })

  it('merges simultaneous marks', () => {
    const run = openById('replication', [
      { at: 2_000_000, id: 'a', action: { type: 'lose-site', site: 'A' } },
      { at: 3_000_000, id: 'b', action: { type: 'isolate', member: 'm3' } },
    ])
    playStory(run)
    expect(
      timelineOf(run)
        .marks.filter(m => m.kind === 'fault')
        .map(m => m.text),
    ).toEqual(['m1 arrêté, m2 arrêté', 'm1–m3 coupé, m2–m3 coupé'])
  })

  it('grows with the run, and is the same object while nothing is added', () => {
    const run = openById('leader-lost')
    recordTo(run, 1_000_000)
    const first = timelineOf(run)
    expect(first.requests.map(r => r.outcome)).toEqual(['ok'])
    expect(timelineOf(run)).toBe(first)
    recordTo(run, 1_100_000)
    expect(timelineOf(run)).toBe(first)
    playStory(run)
    expect(timelineOf(run)).not.toBe(first)
    expect(first.leaderPeriods).toHaveLength(1)
  })

  it('keeps only the most recent requests of a long run', () => {
    const base = scenarios.find(s => s.id === 'replication')!
    const description = base.description as { clients: { name: string }[] }
    const busy = {
      ...base,
      id: 'busy',
      description: { ...description, clients: description.clients.map(c => ({ ...c, every: 20_000 })) },
    }
    const run = openRun(world, busy)
    recordTo(run, 30_000_000)
    const { requests } = timelineOf(run)
    expect(requests).toHaveLength(TIMELINE_LIMIT)
    expect(requests.at(-1)!.from).toBeGreaterThan(29_000_000)
  })
})

describe('the axis', () => {
  it.each(scenarios.map(s => s.id))('%s: is monotonic from 0 to 1 and invertible', id => {
    const run = openById(id)
    const end = playStory(run)
    const axis = axisOf(run, end)
    let previousFraction = 0
    for (let at = 0; at <= end; at += 37_003) {
      const fraction = axis.fractionAt(at)
      expect(fraction).toBeGreaterThanOrEqual(previousFraction)
      expect(Math.abs(axis.instantAt(fraction) - at)).toBeLessThanOrEqual(2)
      previousFraction = fraction
    }
    expect([axis.fractionAt(0), axis.fractionAt(end), axis.fractionAt(-5), axis.fractionAt(end + 5)]).toEqual([
      0, 1, 0, 1,
    ])
    expect([axis.instantAt(-1), axis.instantAt(2)]).toEqual([0, end])
  })

  it('gives an election’s milliseconds more room than idle seconds', () => {
    const run = openById('leader-lost')
    const axis = axisOf(run, playStory(run))
    const [, second] = timelineOf(run).leaderPeriods
    const electionWidth = axis.fractionAt(second.from) - axis.fractionAt(second.from - 10_000)
    const idleWidth = axis.fractionAt(second.from - 500_000) - axis.fractionAt(second.from - 600_000)
    expect(electionWidth).toBeGreaterThan(2 * idleWidth)
  })

  it('spaces ticks in whole seconds, and is linear for a long run', () => {
    const run = openById('leader-lost')
    const ticks = axisOf(run, playStory(run)).ticks(0.1)
    expect(ticks.length).toBeGreaterThan(0)
    for (const [i, s] of ticks.entries()) {
      expect(s.at % 1_000_000).toBe(0)
      if (i > 0) expect(s.share - ticks[i - 1].share).toBeGreaterThanOrEqual(0.1)
    }
    const longAxis = axisOf(openById('election'), TEMPO_LIMIT + 1)
    expect(longAxis.fractionAt((TEMPO_LIMIT + 1) / 2)).toBeCloseTo(0.5, 6)
    expect(longAxis.instantAt(0.25)).toBeCloseTo(TEMPO_LIMIT / 4, -2)
    const marks = longAxis.ticks(0.1)
    expect(marks.map(m => m.at / 1_000_000)).toEqual([30, 60, 90])
  })

  it.each([
    [2, 1],
    [2.1, 30],
    [53, 600],
    [600, 3_600],
    [7_000, 43_200],
    [30_000, 259_200],
  ])('a run of %d minutes has a tick every %d s at a minimum gap of 10 percent', (minutes, intervalSeconds) => {
    expect(tickIntervalFor(minutes * 60_000_000, 0.1)).toBe(intervalSeconds * 1_000_000)
  })
})

describe('step by step', () => {
  it('visits each narrated instant once, forward and backward', () => {
    const run = openById('leader-lost')
    const end = playStory(run)
    const forwardTimes: number[] = []
    for (let at: number | null = eventAfter(run, 0); at !== null && at <= end; at = eventAfter(run, at))
      forwardTimes.push(at)
    expect(forwardTimes.length).toBeGreaterThan(20)
    expect(forwardTimes).toEqual([...new Set(forwardTimes)].sort((a, b) => a - b))
    const backwardTimes: number[] = []
    for (let at: number | null = forwardTimes.at(-1)!; at !== null; at = eventBefore(run, at)) backwardTimes.unshift(at)
    expect(backwardTimes.slice(-forwardTimes.length)).toEqual(forwardTimes)
  })

  it('lands on an instant at which an event was recorded', () => {
    const run = openById('replication')
    const at = eventAfter(run, 1_000_000)!
    expect(frameAt(run, at).rows).toBeGreaterThan(frameAt(run, at - 1).rows)
  })

  it('returns null for an idle cluster', () => {
    const run = openById('election')
    const end = playStory(run) + 2_000_000
    expect(eventAfter(run, end)).toBeNull()
    expect(run.recorder.kernel.now).toBeLessThanOrEqual(end + LOOK_AHEAD)
    expect(eventBefore(run, 0)).toBeNull()
  })
})

it('playbackMsAt gives the playback time at which a simulated instant is first shown', () => {
  const run = openById('leader-lost')
  const end = playStory(run)
  const tempo = fullTempoBetween(run, 0, end)
  for (let at = 1; at < end; at += 11_003) {
    const ms = playbackMsAt(tempo, at)
    expect(virtualTimeAt(tempo, ms)).toBe(at)
    expect(virtualTimeAt(tempo, ms - 1e-3)).toBeLessThanOrEqual(at)
  }
  for (const at of [...tempo.virtualTimes]) {
    const ms = playbackMsAt(tempo, at)
    if (ms > 0) expect(virtualTimeAt(tempo, ms - 0.01)).toBeLessThanOrEqual(at)
  }
  expect([playbackMsAt(tempo, 0), playbackMsAt(tempo, end)]).toEqual([0, playbackLengthMs(tempo)])
})
