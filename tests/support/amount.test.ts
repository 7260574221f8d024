/** Tests the helpers that run a sample of expensive test cases by default, and all of them with DECK_TESTS=long. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { countForSuite, sampleForSuite, seedsForSuite } from './amount.ts'

beforeEach(() => {
  vi.stubEnv('DECK_TESTS', undefined)
})
afterEach(() => {
  vi.unstubAllEnvs()
})

it('samples evenly and deterministically by default', () => {
  expect(countForSuite(3, 10)).toBe(3)
  expect(sampleForSuite(['a', 'b', 'c', 'd', 'e', 'f', 'g'], 3)).toEqual(['b', 'd', 'f'])
  // Four evenly spaced seeds out of 1 to 1,000.
  expect(seedsForSuite(4, 1_000)).toEqual([126, 376, 626, 876])
  expect(sampleForSuite(['a', 'b'], 3)).toEqual(['a', 'b'])
})

it('keeps every item in the long suite', () => {
  vi.stubEnv('DECK_TESTS', 'long')
  expect(countForSuite(3, 10)).toBe(10)
  expect(sampleForSuite(['a', 'b', 'c'], 1)).toEqual(['a', 'b', 'c'])
  expect(seedsForSuite(1, 4)).toEqual([1, 2, 3, 4])
})
