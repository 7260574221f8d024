import { expect, it } from 'vitest'
import { tickText } from '../../sim/kernel/durations.ts'
import { parseTime } from './typed-time.ts'

it.each([
  ['3,5', 3.5],
  ['3.5 s', 3.5],
  ['.5', 0.5],
  ['800 ms', 0.8],
  ['1\u202F200 ms', 1.2],
  ['1 min 20', 80],
  ['1:20', 80],
  ['12 MIN 30 s', 750],
  ['9 h 55', 35_700],
  ['2 j 3 h', 183_600],
  ['t = 4,208\u00A0s', 4.208],
])('parses « %s »', (text, seconds) => {
  expect(parseTime(text)).toBe(Math.round(seconds * 1_000) * 1_000)
})

it.each(['', 'abc', '3 x', '-3', '1e9', '3 s après'])('rejects « %s »', text => {
  expect(parseTime(text)).toBeNull()
})

it('formats times so that they parse back', () => {
  expect([0, 100_000, 3_500_000, 10_000_000, 100_000_000].map(tickText)).toEqual([
    '0\u00A0s',
    '0,1\u00A0s',
    '3,5\u00A0s',
    '10\u00A0s',
    '100\u00A0s',
  ])
  for (const at of [3_507_000, 10_000_000, 750_000_000]) expect(parseTime(tickText(at))).toBe(at)
})
