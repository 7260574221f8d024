/**
 * A tempo maps playback time (ms) to simulated time (µs): slow around important events, fast when idle. Each click of
 * the presenter plays from one cue (captioned instant) to the next.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { scenariosOfWorld } from '../../tests/support/scenarios.ts'
import { decodeEvents, twoSites } from '../../tests/support/sim/etcd/helpers.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { openRun, playStory, recordTo, type Run, type TimedAction } from './run.ts'
import { keyMomentsOf } from './cue-events.ts'
import { drawnEventsBetween } from './slowed-events.ts'
import { fittedTempoBetween } from './fitted-tempo.ts'
import {
  fullTempoBetween,
  playbackLengthMs,
  virtualTimeAt,
  playbackMsAt,
  type Tempo,
  playedTempoBetween,
} from './tempo.ts'

const scenarios = scenariosOfWorld('etcd')

fc.configureGlobal({ seed: 20_261_120 })

const finishedRuns = scenarios.map(scenario => {
  const run = openRun(etcd, scenario)
  return { id: scenario.id, run, end: playStory(run) }
})
const tempoOf = (run: Run, from: number, to: number) => fullTempoBetween(run, from, to)
const isNonDecreasing = (list: readonly number[]) => list.every((x, i) => i === 0 || x >= list[i - 1])

/** An idle cluster: only heartbeats follow its election. */
function idleRun(log: readonly TimedAction[] = []): Run {
  const run = openRun(
    etcd,
    {
      id: 'quiet',
      title: 'Calme',
      world: 'etcd',
      seed: 17,
      description: { ...twoSites(), clients: [] },
      story: [{ cue: 'Début.' }],
    },
    log,
  )
  playStory(run)
  recordTo(run, 40_000_000)
  return run
}

describe('the full tempo', () => {
  it.each(finishedRuns)('of $id has non-decreasing breakpoints that cover the interval', ({ run, end }) => {
    const boundaries = [0, ...run.cues.map(c => c.at), end]
    for (const [from, to] of [...boundaries.slice(1).map((to, i) => [boundaries[i], to]), [0, end]]) {
      const { playbackTimes, virtualTimes } = tempoOf(run, from, to)
      expect([isNonDecreasing(playbackTimes), isNonDecreasing(virtualTimes)]).toEqual([true, true])
      expect([playbackTimes[0], virtualTimes[0], virtualTimes.at(-1)]).toEqual([0, from, to])
    }
  })

  it.each(finishedRuns)('of $id is monotonic and invertible', ({ run, end }) => {
    const tempo = tempoOf(run, 0, end)
    fc.assert(
      fc.property(
        fc.nat(end),
        fc.nat(end),
        fc.double({ min: 0, max: 1, noNaN: true }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        (timeA, timeB, fractionA, fractionB) => {
          const [early, late] = [Math.min(timeA, timeB), Math.max(timeA, timeB)]
          expect(playbackMsAt(tempo, late)).toBeGreaterThanOrEqual(playbackMsAt(tempo, early))
          const length = playbackLengthMs(tempo)
          const [earlierMs, laterMs] = [
            Math.min(fractionA, fractionB) * length,
            Math.max(fractionA, fractionB) * length,
          ]
          expect(virtualTimeAt(tempo, laterMs)).toBeGreaterThanOrEqual(virtualTimeAt(tempo, earlierMs))
          expect(Number.isInteger(virtualTimeAt(tempo, earlierMs))).toBe(true)
          // The round trip is exact to the µs.
          expect(virtualTimeAt(tempo, playbackMsAt(tempo, timeA))).toBe(timeA)
        },
      ),
      { numRuns: 60 },
    )
  })

  it.each(finishedRuns)('of $id round-trips every breakpoint', ({ run, end }) => {
    const tempo = tempoOf(run, 0, end)
    expect(tempo.virtualTimes.length).toBeGreaterThan(20)
    for (const at of tempo.virtualTimes) expect(virtualTimeAt(tempo, playbackMsAt(tempo, at))).toBe(at)
  })

  it('clamps times outside its range', () => {
    const { run } = finishedRuns[0]
    const tempo = tempoOf(run, 100_000, 200_000)
    expect([virtualTimeAt(tempo, -5), virtualTimeAt(tempo, 0), virtualTimeAt(tempo, 1e9)]).toEqual([
      100_000, 100_000, 200_000,
    ])
    expect([playbackMsAt(tempo, 0), playbackMsAt(tempo, 1e9)]).toEqual([0, playbackLengthMs(tempo)])
  })

  it('plays one idle second within 1 s and ten within 2 s', () => {
    const run = idleRun()
    for (let from = 3_000_000; from < 10_000_000; from += 370_000) {
      const length = playbackLengthMs(tempoOf(run, from, from + 1_000_000))
      expect(length).toBeGreaterThan(0)
      expect(length).toBeLessThanOrEqual(1_000)
    }
    expect(playbackLengthMs(tempoOf(run, 5_000_000, 15_000_000))).toBeLessThanOrEqual(2_000)
  })

  it.each(['MsgVote', 'MsgVoteResp', 'MsgApp'])('gives each %s half a second of flight at least', message => {
    let messageCount = 0
    for (const { run, end } of finishedRuns) {
      const tempo = tempoOf(run, 0, end)
      for (const event of decodeEvents(run.recorder.kernel.trace)) {
        const [at, delay] = [event.at, event.delay as number]
        if (event.event !== 'message-sent' || event.message !== message || at + delay > end) continue
        messageCount++
        expect(
          playbackMsAt(tempo, at + delay) - playbackMsAt(tempo, at),
          `${run.scenario.id} at ${at}`,
        ).toBeGreaterThanOrEqual(499.999)
      }
    }
    expect(messageCount).toBeGreaterThan(10)
  })

  it('pauses on a new leader or a stopped member', () => {
    for (const { run, end } of finishedRuns) {
      const tempo = tempoOf(run, 0, end)
      const pausesAt = (at: number) => tempo.virtualTimes.filter(v => v === at).length > 1
      for (const event of decodeEvents(run.recorder.kernel.trace)) {
        if (event.at === 0 || event.at >= end) continue
        if (event.event === 'stopped' || (event.event === 'role-changed' && event.to === 'leader'))
          expect(pausesAt(event.at), `${run.scenario.id} at ${event.at}`).toBe(true)
      }
    }
  })

  /** Asserts that two tempos match up to `at`. */
  function expectSameUntil(at: number, expected: Tempo, actual: Tempo): void {
    for (let i = 0; i <= 200; i++) {
      const instant = Math.round(expected.virtualTimes[0] + ((at - expected.virtualTimes[0]) * i) / 200)
      expect(playbackMsAt(actual, instant), `at ${instant}`).toBeCloseTo(playbackMsAt(expected, instant), 6)
    }
  }

  it.each(finishedRuns)('of $id is unchanged before an added action', ({ run, end }) => {
    for (const { at } of run.cues.slice(1)) {
      const forked = openRun(etcd, run.scenario, [{ at: at + 777, id: 'x', action: { type: 'lose-site', site: 'A' } }])
      recordTo(forked, at + 3_000_000)
      recordTo(run, at + 3_000_000)
      expectSameUntil(at + 777, tempoOf(run, 0, Math.max(end, at + 3_000_000)), tempoOf(forked, 0, at + 3_000_000))
    }
  })

  it('is unchanged before an action added during a long idle period', () => {
    const at = 9_123_456
    const runWithAction = idleRun([{ at, id: 'x', action: { type: 'pause', member: 'm2' } }])
    expectSameUntil(at, tempoOf(idleRun(), 0, 30_000_000), tempoOf(runWithAction, 0, 30_000_000))
  })

  it('does not depend on where the interval ends', () => {
    const run = idleRun()
    expectSameUntil(8_000_000, tempoOf(run, 0, 8_000_000), tempoOf(run, 0, 30_000_000))
  })
})

describe('the fitted tempo between two cues', () => {
  const clicksOf = (run: Run) => run.cues.slice(1).map(({ at: to }, i) => ({ from: run.cues[i].at, to }))

  it.each(finishedRuns)('of $id only shortens long waits when the full tempo fits', ({ run }) => {
    for (const { from, to } of clicksOf(run)) {
      const full = playedTempoBetween(run, from, to, drawnEventsBetween(run, from, to))
      const fitted = fittedTempoBetween(run, from, to, playbackLengthMs(full))
      expect([
        isNonDecreasing(fitted.playbackTimes),
        isNonDecreasing(fitted.virtualTimes),
        fitted.virtualTimes[0],
        fitted.virtualTimes.at(-1),
      ]).toEqual([true, true, from, to])
      const { mainEventAt, narratedTimes } = keyMomentsOf(run, from, to)
      expect(playbackMsAt(fitted, mainEventAt)).toBeCloseTo(Math.min(800, playbackMsAt(full, mainEventAt)), 6)
      const savedMs = playbackMsAt(full, mainEventAt) - playbackMsAt(fitted, mainEventAt)
      const keyTimes = [mainEventAt, ...narratedTimes.filter(at => at > mainEventAt), to]
      const waitMsAfter = (i: number) => playbackMsAt(full, keyTimes[i + 1] ?? to) - playbackMsAt(full, keyTimes[i] + 1)
      const longWaitAt = keyTimes.find((_, i) => waitMsAfter(i) > 3_000) ?? to
      for (const at of full.virtualTimes.filter(at => at > mainEventAt && at <= longWaitAt))
        expect(playbackMsAt(fitted, at)).toBeCloseTo(playbackMsAt(full, at) - savedMs, 6)
    }
  })

  it.each(finishedRuns)('of $id drops less important events as the time budget shrinks', ({ run }) => {
    for (const { from, to } of clicksOf(run)) {
      const lengths = [60_000, 8_000, 4_000, 2_000, 0].map(ms =>
        playbackLengthMs(fittedTempoBetween(run, from, to, ms)),
      )
      expect(lengths.every((length, n) => n === 0 || length <= lengths[n - 1] + 1e-6)).toBe(true)
      expect(lengths.at(-1)).toBeLessThanOrEqual(
        playbackLengthMs(
          playedTempoBetween(
            run,
            from,
            to,
            drawnEventsBetween(run, from, to).filter(e => e.importance === 3 || e.slowMotion.isEssential),
          ),
        ) + 1e-6,
      )
    }
  })

  it('waits at most three seconds between narrated events', () => {
    const run = openRun(etcd, {
      id: 'waits',
      title: 'Une heure de calme',
      world: 'etcd',
      seed: 17,
      description: { ...twoSites(), clients: [] },
      story: [
        { cue: 'Début.', plus: 5_000_000 },
        { act: { type: 'crash', member: 'm2' }, plus: 100_000 },
        { act: { type: 'restart', member: 'm2' }, plus: 600_000_000 },
        { cue: 'm2 revient.', plus: 1 },
      ],
    })
    playStory(run)
    const [from, to] = run.cues.map(({ at }) => at)
    expect(playbackLengthMs(fullTempoBetween(run, from, to))).toBeGreaterThan(30_000)
    // 35 ms until m2 stops, a 900 ms pause on it, then the capped wait.
    expect(playbackMsAt(fittedTempoBetween(run, from, to, Infinity), to - 1)).toBeCloseTo(35 + 900 + 3_000, 6)
  })
})

it('does not wait for each pre-vote of a cut-off member when time is short', () => {
  const run = idleRun([{ at: 4_000_000, id: 'cut', action: { type: 'cut', from: 'A', to: 'B' } }])
  recordTo(run, 200_000_000)
  expect(keyMomentsOf(run, 3_000_000, 200_000_000).narratedTimes.length).toBeGreaterThan(50)
  expect(playbackLengthMs(fittedTempoBetween(run, 3_000_000, 200_000_000, 8_000))).toBeLessThan(8_000)
})
