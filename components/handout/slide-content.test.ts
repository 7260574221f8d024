/** Tests which of a simulation's captioned steps (cues, numbered from 0) get a picture in the printed handout. */
import { expect, it } from 'vitest'
import { picturedCues } from './slide-content.ts'

it('pictures the last cue, plus evenly spaced earlier ones when there are at least four', () => {
  expect([0, 2, 3, 6, 11].map(lastCue => picturedCues({}, lastCue))).toEqual([[0], [2], [1, 3], [3, 6], [3, 7, 11]])
})

it('pictures the cues that the slide lists, once each and in order', () => {
  expect(picturedCues({ handoutCues: [3, 0, 3] }, 4)).toEqual([0, 3])
})
