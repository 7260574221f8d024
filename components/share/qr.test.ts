import { encode } from 'uqr'
import { expect, it } from 'vitest'
import { qrPath, QUIET_ZONE } from './qr.ts'

/** Rasterizes the path back into a grid of modules. */
function modulesOf(d: string, size: number): boolean[][] {
  const grid = Array.from({ length: size }, () => Array.from({ length: size }, () => false))
  for (const [, x, y, runLength] of d.matchAll(/M(\d+) (\d+)h(\d+)v1h-\3z/g))
    grid[Number(y)].fill(true, Number(x), Number(x) + Number(runLength))
  return grid
}

it.each(['A', 'https://exemple.org/deck/labo#1AQcLbGVhZGVyLWxvc3QAAaETmQQCAJRG', 'é'.repeat(200)])(
  'draws exactly the encoded modules of %.50s',
  text => {
    const { size, d } = qrPath(text)
    const bare = encode(text, { ecc: 'M', border: 0 })
    expect(size).toBe(bare.size + 2 * QUIET_ZONE)
    const drawn = modulesOf(d, size)
    expect(drawn.slice(QUIET_ZONE, -QUIET_ZONE).map(row => row.slice(QUIET_ZONE, -QUIET_ZONE))).toEqual(bare.data)
    expect(drawn.flat().filter(Boolean)).toHaveLength(bare.data.flat().filter(Boolean).length)
    expect(d.replaceAll(/M\d+ \d+h(\d+)v1h-\1z/g, '')).toBe('')
  },
)

it('grows with the length of the text', () => {
  expect(qrPath('A').size).toBe(21 + 2 * QUIET_ZONE)
  expect(qrPath('A'.repeat(300)).size).toBeGreaterThan(qrPath('A'.repeat(60)).size)
})
