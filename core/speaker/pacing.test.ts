/** Tests the presenter's timer and how early or late the talk is against its schedule. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  elapsedSeconds,
  computePacing,
  secondsBySlide,
  withElapsed,
  STOPPED_TIMER,
  toggleTimer,
  type PlannedSlide,
  type Timer,
} from './pacing.ts'

const first = { no: 1, title: 'Contexte' }
const second = { no: 2, title: 'Pannes' }
const slide = (no: number, seconds: number, chapter = first, optional = false): PlannedSlide => ({
  no,
  alias: `a${no}`,
  title: `Titre ${no}`,
  seconds,
  optional,
  chapter,
})

/** Planned starts: 0, 30, 90, 150, 180, 240, 300; the talk is 360 s. */
const plan = [
  slide(1, 30),
  slide(2, 60),
  slide(3, 60, first, true),
  slide(4, 30, first, true),
  slide(5, 60, second),
  slide(6, 60, second, true),
  slide(7, 60, second),
]

describe('the delay', () => {
  it.each([
    [1, 0, 0],
    [1, 29, 0],
    [2, 30, 0],
    [2, 89, 0],
    [2, 90, 0],
    [2, 105, 15],
    [1, 105, 75],
    [5, 170, -10],
    [7, 0, -300],
  ])('on slide %i at %i s is %i s', (no, elapsed, lateSeconds) => {
    expect(computePacing(plan, no, elapsed, []).lateSeconds).toBe(lateSeconds)
  })

  it('shrinks when slides are skipped', () => {
    const presented = computePacing(plan, 3, 170, []).lateSeconds
    const skipped = computePacing(plan, 5, 170, []).lateSeconds
    expect(presented).toBe(20)
    expect(skipped).toBe(-10)
  })

  it('shifts the projected end by the same amount', () => {
    fc.assert(
      fc.property(fc.integer({ min: 1, max: 7 }), fc.integer({ min: 0, max: 900 }), (no, elapsed) => {
        const { lateSeconds, projectedEndSeconds } = computePacing(plan, no, elapsed, [])
        expect(projectedEndSeconds).toBe(360 + lateSeconds)
      }),
    )
  })
})

it.each([
  [0, 1],
  [29, 1],
  [30, 2],
  [179, 4],
  [359, 7],
  [360, 7],
  [1000, 7],
])('at %i s the plan is on slide %i', (elapsed, no) => {
  expect(computePacing(plan, 1, elapsed, []).expectedSlide.no).toBe(no)
})

describe('a shortened talk', () => {
  const skipped = ['a3', 'a4']

  it('makes up the skipped time and keeps its end', () => {
    expect(computePacing(plan, 2, 180, [])).toMatchObject({ lateSeconds: 90, projectedEndSeconds: 450 })
    expect(computePacing(plan, 2, 180, [], { skipped })).toMatchObject({ lateSeconds: 0, projectedEndSeconds: 360 })
  })

  it('stays on time once the skipped slides are behind', () => {
    expect(computePacing(plan, 5, 181, [], { skipped })).toMatchObject({ lateSeconds: 0, expectedSlide: { no: 5 } })
  })
})

describe('what is left of the current slide', () => {
  const lateOn = (enteredAt: number, elapsed: number, current: number) =>
    computePacing(plan, 2, elapsed, [{ slide: 'a2', at: enteredAt }], { clicks: { current, total: 2 } }).lateSeconds

  it('counts in the delay from the moment the slide appears', () => {
    expect([lateOn(78, 78, 0), lateOn(78, 108, 1), lateOn(78, 138, 2)]).toEqual([48, 48, 48])
  })

  it('shrinks when the speakers click faster, and grows when they stall', () => {
    expect([lateOn(130, 140, 2), lateOn(130, 200, 0)]).toEqual([70, 150])
  })

  it('causes no delay at the planned pace', () => {
    expect([lateOn(30, 49, 0), lateOn(30, 89, 2)]).toEqual([0, 0])
  })
})

it('expects the last slide of the talk once the time is up, not the appendix', () => {
  expect(computePacing([...plan, slide(8, 0)], 7, 400, []).expectedSlide.no).toBe(7)
})

describe('the time used', () => {
  const visits = [
    { slide: 'a1', at: 0 },
    { slide: 'a2', at: 40 },
    { slide: 'a1', at: 50 },
    { slide: 'a5', at: 65 },
  ]

  it('sums the visits of each slide, counting the last visit until now', () => {
    expect([...secondsBySlide(visits, 100)]).toEqual([
      ['a1', 55],
      ['a2', 10],
      ['a5', 35],
    ])
  })

  it('is summed by chapter, with the planned time', () => {
    expect(computePacing(plan, 5, 100, visits).chapters).toEqual([
      { ...first, plannedSeconds: 180, spentSeconds: 65, isCurrent: false },
      { ...second, plannedSeconds: 180, spentSeconds: 35, isCurrent: true },
    ])
  })

  it('adds up to the elapsed time for any order of visits', () => {
    const anyVisits = fc.array(
      fc.record({ no: fc.integer({ min: 1, max: 7 }), seconds: fc.integer({ min: 0, max: 100 }) }),
      {
        minLength: 1,
      },
    )
    fc.assert(
      fc.property(anyVisits, steps => {
        let at = 0
        const generatedVisits = steps.map(({ no, seconds }) => {
          const visit = { slide: `a${no}`, at }
          at += seconds
          return visit
        })
        const used = computePacing(plan, 1, at, generatedVisits).chapters.reduce(
          (sum, chapter) => sum + chapter.spentSeconds,
          0,
        )
        expect(used).toBe(at)
      }),
    )
  })
})

describe('the timer', () => {
  it('does not advance while paused, and resumes from the same value', () => {
    const running = toggleTimer(STOPPED_TIMER, 1_000_000)
    expect(elapsedSeconds(running, 1_060_000)).toBe(60)
    const paused = toggleTimer(running, 1_060_000)
    expect(paused.status).toBe('paused')
    expect(elapsedSeconds(paused, 1_500_000)).toBe(60)
    const again = toggleTimer(paused, 1_500_000)
    expect(elapsedSeconds(again, 1_501_000)).toBe(61)
  })

  it('keeps running after an adjustment only if it was running', () => {
    const running = withElapsed(820, toggleTimer(STOPPED_TIMER, 1_000_000), 1_060_000)
    expect([elapsedSeconds(running, 1_060_000), elapsedSeconds(running, 1_070_000)]).toEqual([820, 830])
    const waiting = withElapsed(820, STOPPED_TIMER, 1_060_000)
    expect([elapsedSeconds(waiting, 1_060_000), elapsedSeconds(waiting, 1_070_000)]).toEqual([820, 820])
    expect(elapsedSeconds(toggleTimer(waiting, 2_000_000), 2_001_000)).toBe(821)
  })

  it('is zero before it starts and never negative', () => {
    expect(elapsedSeconds(STOPPED_TIMER, 5)).toBe(0)
    const ahead: Timer = { ...STOPPED_TIMER, status: 'running', startedAt: 2000 }
    expect(elapsedSeconds(ahead, 1000)).toBe(0)
  })
})
