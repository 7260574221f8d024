import * as fc from 'fast-check'
import { describe, expect, expectTypeOf, it } from 'vitest'
import {
  briefText,
  clockText,
  delayText,
  downtimeTextOfMinutes,
  elapsedText,
  latencyText,
  measureTextOfMs,
  millisText,
  responseTimeText,
  secondsTextOfMs,
  spanText,
  spanTextOfMs,
  spanTextOfSeconds,
  tickText,
  timerTextOfSeconds,
} from './durations.ts'
import type { Micros, Millis, Seconds } from './time.ts'

it.each([
  [0, '0 s'],
  [1_449_999, '1,4 s'],
  [2_500_000, '2,5 s'],
  [30_000_000, '30 s'],
  [59_949_999, '59,9 s'],
  [59_950_000, '1 min'],
  [59_960_000, '1 min'],
  [350_000_000, '5 min 50 s'],
  [3_599_000_000, '59 min 59 s'],
  [3_600_000_000, '1 h'],
  [35_700_000_000, '9 h 55'],
  [32_700_000_000, '9 h 05'],
  [86_400_000_000, '1 j'],
  [413_080_000_000, '4 j 18 h'],
])('formats %i µs as "%s"', (micros, text) => {
  expect(spanText(micros)).toBe(text.replaceAll(' ', '\u00A0'))
})

describe('virtual time', () => {
  it.each([
    [0, '0,000 s'],
    [1_208_000, '1,208 s'],
    [1_208_499, '1,208 s'],
    [119_999_000, '119,999 s'],
    [120_000_000, '2 min'],
    [413_080_000, '6 min 53 s'],
    [750_000_000, '12 min 30 s'],
    [3_599_999_999, '59 min 59 s'],
    [3_600_000_000, '1 h'],
    [35_700_000_000, '9 h 55'],
    [32_700_000_000, '9 h 05'],
    [86_400_000_000, '1 j'],
    [413_080_000_000, '4 j 18 h'],
  ])('formats %i µs as « %s » for the clock', (at, text) => {
    expect(clockText(at)).toBe(text.replaceAll(' ', '\u00A0'))
  })

  it.each([
    [1_000_000, '1 s'],
    [90_000_000, '90 s'],
    [120_000_000, '2 min'],
    [5_400_000_000, '1 h 30'],
  ])('formats %i µs as « %s » for an axis tick', (at, text) => {
    expect(tickText(at)).toBe(text.replaceAll(' ', '\u00A0'))
  })

  it.each([
    [250, '0,25 ms'],
    [2_500, '2,5 ms'],
    [300_000, '300 ms'],
    [1_500_000, '1\u202F500 ms'],
  ])('a delay of %i µs is « %s »', (latency, text) => {
    expect(latencyText(latency)).toBe(text.replaceAll(' ', '\u00A0'))
  })

  it('uses only no-break spaces', () => {
    fc.assert(
      fc.property(fc.nat(1_000_000_000_000), n => {
        expect(clockText(n) + latencyText(n) + spanText(n)).not.toContain(' ')
      }),
    )
  })
})

it.each([
  [spanTextOfMs(89_600), '1 min 30 s'],
  [spanTextOfSeconds(40), '40 s'],
  [spanTextOfSeconds(340), '5 min 40 s'],
  [spanTextOfSeconds(3_900), '65 min'],
  [elapsedText(59_999_999), '59 s'],
  [millisText(2_450), '2,5 ms'],
  [millisText(100_000), '100 ms'],
  [delayText(999_000), '999 ms'],
  [delayText(90_000_000), '90 s'],
  [responseTimeText(3_664), '3,66 ms'],
  [responseTimeText(200_700), '201 ms'],
  [responseTimeText(1_000_000), '1,0 s'],
  [responseTimeText(60_000_000), '1 min'],
  [measureTextOfMs(5), '5 ms'],
  [measureTextOfMs(2.27), '2,3 ms'],
  [measureTextOfMs(63.01), '63 ms'],
  [measureTextOfMs(1_369), '1,37 s'],
  [secondsTextOfMs(1_005), '1,01 s'],
  [downtimeTextOfMinutes(525.6), '9 h'],
  [downtimeTextOfMinutes(10_459), '174 h'],
  [downtimeTextOfMinutes(1.57), '2 min'],
  [briefText(1_150_000), '1,2 s'],
  [tickText(3_500_000), '3,5 s'],
  [timerTextOfSeconds(59.9), '0:59'],
  [timerTextOfSeconds(3_060), '51:00'],
  [timerTextOfSeconds(-65.9), '−1:05'],
  [timerTextOfSeconds(-0.5), '0:00'],
])('writes %s', (text, expected) => {
  expect(text).toBe(expected.replaceAll(' ', '\u00A0'))
})

it('makes a time in another unit a type error', () => {
  expectTypeOf<number>().toExtend<Micros>()
  expectTypeOf<Millis>().not.toExtend<Micros>()
  expectTypeOf<Seconds>().not.toExtend<Micros>()
  expectTypeOf<Micros>().not.toExtend<Millis>()
})
