import { expect, it } from 'vitest'
import { parseBoard } from './board.ts'
import { boardLayout } from './layout.ts'

it.each(['1', '3', '7'])('fills a taller box with %s control planes, which stay above their votes', placing => {
  const { width, height, votesTop, voters } = boardLayout(parseBoard(placing), false, 0.36)
  expect(height / width).toBeCloseTo(0.36)
  for (const { y, r } of Object.values(voters)) expect(Math.min(y, votesTop - y)).toBeGreaterThan(r)
})

it.each([
  ['2/1', false],
  ['3', true],
])('keeps the shape of %s in any box (portrait: %s)', (placing, isPortrait) => {
  expect(boardLayout(parseBoard(placing), isPortrait, 1)).toEqual(boardLayout(parseBoard(placing), isPortrait))
})
