import { expect, it } from 'vitest'
import { waitBetween } from './load.ts'

const threads = (...times: [ranMs: number, waitedMs: number][]) =>
  new Map(times.map(([ranMs, waitedMs], id) => [`${id}`, { ranMs, waitedMs }]))

it('adds up the waits since the last sample, those of new threads included', () => {
  expect(waitBetween(threads([900, 5_000]), threads([910, 5_400], [2, 700]))).toBe(1_100)
})

it('counts a spinning thread only as far as it is starved', () => {
  expect(waitBetween(threads(), threads([500, 500]))).toBe(100)
  expect(waitBetween(threads(), threads([50, 950]))).toBe(950)
})
