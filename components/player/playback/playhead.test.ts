/** Tests how the simulated time on screen (the playhead) follows from the player's state and the wall clock. */
import * as fc from 'fast-check'
import { beforeAll, describe, expect, it } from 'vitest'
import { countForSuite } from '../../../tests/support/amount.ts'
import { scenariosOfWorld } from '../../../tests/support/scenarios.ts'
import type { AnyWorld } from '../../../sim/kernel/world.ts'
import { cueInstant, openRun, recordTo, type Run } from '../../../sim/run/run.ts'
import { cuesOf } from '../../../sim/run/scenario.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import { DEFAULT_VIEW_OPTIONS, mergePlaybacks, type Playback } from './playback.ts'
import { pausedAtCue, MAX_CHOICE_MS, MAX_PLAYHEAD, playheadAt, playingToCue } from './playhead.ts'
import { applyChange } from './change.ts'

const scenarios = scenariosOfWorld('etcd')

/** Wall-clock time, ms since the Unix epoch. */
const NOON = 1_790_000_000_000
const HOUR = 3_600_000

let world: AnyWorld
beforeAll(async () => {
  world = await loadWorld('etcd')
})

/**
 * Opens a built-in etcd scenario. In `pausedAtCue` and `playingToCue`, the last two arguments are the playback's
 * version and the id of its window.
 */
function openScenario(id: string): Run {
  return openRun(
    world,
    scenarios.find(s => s.id === id)!,
  )
}

/** Creates an open-ended playback starting at `from`. */
function playingFrom(from: number): Playback {
  return {
    cue: 0,
    epoch: '1/a',
    branches: [],
    branch: '',
    tombstones: [],
    speed: 'tempo', // Slows down around important events.
    viewOptions: DEFAULT_VIEW_OPTIONS,
    from,
    startedAt: NOON,
    to: null,
    version: 1,
    author: 'a',
  }
}

const anyWallClockTime = fc.integer({ min: -HOUR, max: HOUR }).map(ms => NOON + ms)

describe('while paused', () => {
  it('the playhead stays on its cue at any wall-clock time', () => {
    const run = openScenario('replication')
    fc.assert(
      fc.property(anyWallClockTime, fc.nat(cuesOf(run.scenario).length - 1), (now, cue) => {
        expect(playheadAt(run, pausedAtCue(run, cue, 1, 'a'), now)).toEqual({ at: cueInstant(run, cue), arrived: true })
      }),
    )
  })

  it('the playhead stays where it was paused', () => {
    const run = openScenario('replication')
    fc.assert(
      fc.property(anyWallClockTime, fc.nat(20_000_000), (now, from) => {
        expect(playheadAt(run, { ...playingFrom(from), startedAt: null }, now)).toEqual({ at: from, arrived: true })
      }),
    )
  })
})

describe('towards a cue', () => {
  const transitions = scenarios.flatMap(s =>
    cuesOf(s)
      .slice(1)
      .map((_, i) => [s.id, i + 1] as const),
  )

  it.each(transitions)('%s: begins at the cue before %i, never goes back, stops on the cue exactly', (id, cue) => {
    const run = openScenario(id)
    const playback = playingToCue(run, cue, NOON, 1, 'a')
    const target = cueInstant(run, cue)
    expect(playheadAt(run, playback, NOON)).toEqual({ at: cueInstant(run, cue - 1), arrived: false })
    let before = playback.from
    let ms = 0
    for (; ms < HOUR; ms += 7) {
      const { at, arrived } = playheadAt(run, playback, NOON + ms)
      if (!(at >= before && at <= target)) expect.fail(`after ${ms} ms, ${at} is outside ${before}..${target}`)
      before = at
      if (arrived) break
    }
    expect(ms, 'it arrives').toBeLessThan(HOUR)
    for (const later of [0, 1, 7, 1_000, HOUR]) {
      expect(playheadAt(run, playback, NOON + ms + later)).toEqual({ at: target, arrived: true })
    }
  })

  it('applies the click’s time budget, also once the user is back to its speed', () => {
    const durationMsOf = (playback: Playback, budgetMs?: number) => {
      // A fresh run, as in a window that has recorded nothing yet.
      const run = openScenario('two-sites-cut')
      let ms = 0
      while (!playheadAt(run, playback, NOON + ms, budgetMs).arrived) ms += 10
      return ms
    }
    const run = openScenario('two-sites-cut')
    const click = playingToCue(run, 2, NOON, 1, 'a')
    expect(durationMsOf(click, 4_000)).toBeLessThan(durationMsOf(click))
    const slowedDown = applyChange(
      click,
      { kind: 'speed', speed: 0.1, at: click.from + 100_000, baseVersion: 1 },
      NOON,
      'b',
    )
    const restored = applyChange(
      slowedDown,
      { kind: 'speed', speed: 'tempo', at: click.from + 200_000, baseVersion: 2 },
      NOON,
      'b',
    )
    expect(durationMsOf(restored, 4_000)).toBeLessThan(durationMsOf(click, 4_000))
  })

  it.each(['to its cue', 'without an end'])('keeps the time of a step when a click is resumed %s', ending => {
    const { world, scenario } = openScenario('replication')
    const story = scenario.story.map(step => ('cue' in step ? { ...step, afterClick: 30_000_000 } : step))
    const run = openRun(world, { ...scenario, story })
    const click = playingToCue(run, 2, NOON, 1, 'a')
    const { at } = playheadAt(run, click, NOON + 10_000)
    const resumed = { ...click, from: at, to: ending === 'to its cue' ? click.to : null }
    expect(playheadAt(run, resumed, NOON + 19_000).at).toBeLessThan(click.to!)
    expect(playheadAt(run, resumed, NOON + 21_000).at).toBeGreaterThanOrEqual(click.to!)
  })

  it('a window whose clock is behind waits at the start', () => {
    const run = openScenario('replication')
    const playback = playingToCue(run, 2, NOON, 1, 'a')
    expect(playheadAt(run, playback, NOON - 5_000)).toEqual({ at: cueInstant(run, 1), arrived: false })
  })
})

describe('two windows', () => {
  /** A window's history: how far it has simulated the run, and the wall-clock times it has rendered. */
  const anyHistory = fc.record({
    recordedUntil: fc.nat(40_000_000),
    renderedAtMs: fc.array(fc.nat(20_000), { maxLength: 4 }),
  })
  const log = [
    { at: 1_900_000, id: 'one', action: { type: 'crash', member: 'm1' } },
    { at: 4_200_000, id: 'two', action: { type: 'restart', member: 'm1' } },
  ]

  it.each([
    ['towards a cue', (run: Run) => playingToCue(run, 3, NOON, 4, 'a'), []],
    ['in open-ended playback', () => playingFrom(1_500_000), []],
    ['after a user action', () => ({ ...playingFrom(1_900_000), log }), log],
  ] as const)('compute the same playhead at the same wall instant, %s', (_, playbackOf, actions) => {
    const scenario = scenarios.find(s => s.id === 'replication')!
    fc.assert(
      fc.property(
        anyHistory,
        anyHistory,
        fc.integer({ min: -100, max: 20_000 }),
        (firstHistory, secondHistory, instant) => {
          // Each window has a different history and receives the playback as JSON.
          const [one, other] = [firstHistory, secondHistory].map(({ recordedUntil, renderedAtMs }) => {
            const run = openRun(world, scenario, actions)
            recordTo(run, recordedUntil)
            const playback = JSON.parse(JSON.stringify(playbackOf(run))) as Playback
            for (const ms of renderedAtMs) playheadAt(run, playback, NOON + ms)
            return playheadAt(run, playback, NOON + instant)
          })
          expect(other).toEqual(one)
        },
      ),
      { numRuns: countForSuite(5, 40) },
    )
  })
})

describe('open-ended playback', () => {
  it('crosses recording chunks without jumping or stalling', () => {
    const run = openScenario('follower-lost')
    const playback = playingFrom(1_500_000)
    let before = playback.from
    let at = before
    let stallCount = 0
    // Ten chunks of 10 s.
    for (let ms = 0; at < 100_000_000; ms++) {
      const now = playheadAt(run, playback, NOON + ms)
      expect(now.arrived).toBe(false)
      at = now.at
      if (at < before || at > before + 100_000)
        expect.unreachable(`from ${before} to ${at} µs within 1 ms, at ${ms} ms`)
      if (at === before && at > playback.from && (at - playback.from) % 10_000_000 === 0) stallCount++
      before = at
    }
    expect(stallCount).toBe(0)
  })

  it('never moves backwards', () => {
    const run = openScenario('two-sites-cut')
    fc.assert(
      fc.property(fc.nat(30_000_000), fc.nat(60_000), fc.nat(60_000), (from, a, b) => {
        const [early, late] = [Math.min(a, b), Math.max(a, b)].map(
          ms => playheadAt(run, playingFrom(from), NOON + ms).at,
        )
        expect(late).toBeGreaterThanOrEqual(early)
      }),
      { numRuns: 60 },
    )
  })

  it('stops at the maximum playhead, and stays there', () => {
    const run = openScenario('follower-lost')
    const playback = playingFrom(MAX_PLAYHEAD - 25_000_000)
    let last = playheadAt(run, playback, NOON)
    expect(last).toEqual({ at: playback.from, arrived: false })
    for (let ms = 0; !last.arrived; ms += 50) {
      last = playheadAt(run, playback, NOON + ms)
      expect(last.at).toBeLessThanOrEqual(MAX_PLAYHEAD)
    }
    expect(last.at).toBe(MAX_PLAYHEAD)
    expect(playheadAt(run, playback, NOON + 24 * HOUR)).toEqual({ at: MAX_PLAYHEAD, arrived: true })
  })

  it('plays on after an action that comes later than the maximum playhead', () => {
    const at = MAX_PLAYHEAD + 7_000_000
    const log = [{ at, id: 'late', action: { type: 'lose-site', site: 'A' } }]
    const run = openRun(world, openScenario('follower-lost').scenario, log)
    const playback = { ...playingFrom(at), branch: 'late', branches: [{ id: 'late', createdVersion: 1, log }] }
    expect(playheadAt(run, playback, NOON + 5_000).at).toBeGreaterThan(at)
    expect(playheadAt(run, { ...playback, speed: 1 }, NOON + HOUR)).toEqual({ at: at + MAX_PLAYHEAD, arrived: true })
  })
})

describe('mergePlaybacks', () => {
  // A window never reuses a version, so version and window id identify a playback.
  const anyPlayback = fc
    .record({ version: fc.nat(3), author: fc.constantFrom('a', 'b', 'c') })
    .map(({ version, author }): Playback => ({
      ...playingFrom(version * 1_000 + author.charCodeAt(0)),
      version,
      author,
    }))

  it('is commutative', () => {
    fc.assert(
      fc.property(anyPlayback, anyPlayback, (a, b) => {
        expect(mergePlaybacks(a, b)).toEqual(mergePlaybacks(b, a))
      }),
    )
  })

  it('is associative', () => {
    fc.assert(
      fc.property(anyPlayback, anyPlayback, anyPlayback, (a, b, c) => {
        expect(mergePlaybacks(mergePlaybacks(a, b), c)).toEqual(mergePlaybacks(a, mergePlaybacks(b, c)))
      }),
    )
  })

  it('is idempotent', () => {
    fc.assert(
      fc.property(anyPlayback, anyPlayback, (a, b) => {
        expect(mergePlaybacks(a, a)).toBe(a)
        expect(mergePlaybacks(mergePlaybacks(a, b), b)).toEqual(mergePlaybacks(a, b))
      }),
    )
  })

  it('keeps the higher version', () => {
    fc.assert(
      fc.property(anyPlayback, anyPlayback, (a, b) => {
        expect(mergePlaybacks(a, b).version).toBe(Math.max(a.version, b.version))
      }),
    )
  })
})

it('hurries a choice whose key events would keep the room waiting', () => {
  const crashes = Array.from({ length: 10 }, () => [
    { plus: 4_000_000, act: { type: 'lose-site', site: 'A' } },
    { plus: 4_000_000, act: { type: 'restore-site', site: 'A' } },
  ])
  const story = [{ plus: 3_000_000, cue: 'Avant.' }, ...crashes.flat(), { plus: 4_000_000, cue: 'Après.' }]
  const run = openRun(world, { ...openScenario('replication').scenario, story })
  const click = playingToCue(run, 1, NOON, 1, 'a')
  const hasArrived = (playback: Playback) => playheadAt(run, playback, NOON + MAX_CHOICE_MS + 1, 8_000).arrived
  expect([hasArrived(click), hasArrived({ ...click, choice: 'a' })]).toEqual([false, true])
})
