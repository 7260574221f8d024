import { expect, it } from 'vitest'
import { downtimeText, millisText, percentText, secondsText, shareText } from './number-formats.ts'

it.each([
  [secondsText(1_264.5), '1,26\u00A0s'],
  [millisText(5), '5\u00A0ms'],
  [millisText(2.27), '2,3\u00A0ms'],
  [millisText(63.01), '63\u00A0ms'],
  [millisText(1_369), '1,37\u00A0s'],
  [percentText(0.1), '10\u00A0%'],
  [downtimeText(525.6), '9\u00A0h'],
  [downtimeText(10_459), '174\u00A0h'],
  [downtimeText(1.57), '2\u00A0min'],
  [shareText(0.666), '66,6\u00A0%'],
  [shareText(0.99984), '99,98\u00A0%'],
  [shareText(1), '100\u00A0%'],
])('%s is « %s »', (text, expected) => {
  expect(text).toBe(expected)
})
