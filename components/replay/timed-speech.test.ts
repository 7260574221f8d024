import { expect, it } from 'vitest'
import { SECOND } from '../../sim/ui/numbers.ts'
import type { Scenario } from '../../sim/ui/run.ts'
import { sentencesSaidWithin, timedSecondsOf } from './timed-speech.ts'

const SPEECH = '<p><b>A tombe.</b> etcd 3.6 dit « non ! » <a title="Un. Deux">Il attend</a></p>\n<p>B gagne.</p>'

it.each([
  [0.5, ''],
  [1, '<p><b>A tombe.</b></p>'],
  [2, '<p><b>A tombe.</b></p>'],
  [3, '<p><b>A tombe.</b> etcd 3.6 dit « non ! »</p>'],
  [60, SPEECH.split('\n')[0]],
])('shows the sentences that are finished after %d s, except the last', (seconds, shown) => {
  expect(sentencesSaidWithin(SPEECH, seconds)).toBe(shown)
})

it('follows the speech only up to the last timed step of the click', () => {
  const story = [
    { cue: '0' },
    { act: { type: 'crash' }, afterClick: 2 * SECOND },
    { cue: '1' },
    { cue: '2', afterClick: 5 * SECOND },
    { cue: '3' },
  ] as unknown as Scenario['story']
  expect([1, 2, 3].map(click => timedSecondsOf({ story }, click))).toEqual([2, 5, 0])
})
