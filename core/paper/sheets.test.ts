import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { paginate } from './sheets.ts'

it.each([
  ['keeps items that fit on one page', [50, 30, 10], [[0, 3]]],
  [
    'fills the pages as evenly as possible',
    [30, 30, 20, 20],
    [
      [0, 2],
      [2, 4],
    ],
  ],
  [
    'counts the gap between two items',
    [50, 46, 10],
    [
      [0, 1],
      [1, 3],
    ],
  ],
  [
    'gives an item taller than a page its own page',
    [10, 120, 10],
    [
      [0, 1],
      [1, 2],
      [2, 3],
    ],
  ],
  ['returns no page for no items', [], []],
])('%s (page height 100, gap 5)', (_, heights, expectedRanges) => {
  expect(paginate(heights, 100, { gaps: heights.map(() => 5) }).map(({ from, to }) => [from, to])).toEqual(
    expectedRanges,
  )
})

it('leaves the last sheet short rather than another one too blank', () => {
  const firstsOf = (maxBlank?: number) => paginate([55, 40, 20], 100, { maxBlank }).map(({ from }) => from)
  expect(firstsOf()).toEqual([0, 1])
  expect(firstsOf(33)).toEqual([0, 2])
})

it('breaks at a last resort to avoid a blank, but not to save a sheet', () => {
  const firstsOf = (heights: number[], maxBlank?: number) =>
    paginate(heights, 100, { maxBlank, lastResorts: [false, false, true] }).map(({ from }) => from)
  expect(firstsOf([10, 80, 10, 60, 90], 33)).toEqual([0, 2, 4])
  expect(firstsOf([50, 50, 10, 90])).toEqual([0, 1, 3])
})

it('avoids a costly break, unless that takes another sheet', () => {
  const firstsOf = (heights: number[]) => paginate(heights, 100, { breakCosts: [0, 50, 0] }).map(({ from }) => from)
  expect(firstsOf([50, 10, 45])).toEqual([0, 2])
  expect(firstsOf([95, 10, 45])).toEqual([0, 1])
})

it('places every item in order, on the fewest pages, without overflow', () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 100 })), heights => {
      const sheets = paginate(heights, 100, { gaps: heights.map(() => 5) })
      expect(sheets.flatMap(({ from, to }) => heights.slice(from, to))).toEqual(heights)
      for (const { from, to } of sheets)
        expect(heights.slice(from, to).reduce((sum, height) => sum + height + 5, -5)).toBeLessThanOrEqual(100)
      // Greedy filling gives the minimum number of pages.
      let minPages = 0
      let freeHeight = 0
      for (const height of heights) {
        if (minPages > 0 && height + 5 <= freeHeight) freeHeight -= height + 5
        else [minPages, freeHeight] = [minPages + 1, 100 - height]
      }
      expect(sheets).toHaveLength(minPages)
    }),
  )
})
