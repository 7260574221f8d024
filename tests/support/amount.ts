/** Sizes of expensive tests: CI runs an even sample of the cases, and `npm run test:long` runs them all. */
import process from 'node:process'

export const isLongSuite = (): boolean => process.env.DECK_TESTS === 'long'

export const countForSuite = (quickCount: number, longCount: number): number => (isLongSuite() ? longCount : quickCount)

/** `quickCount` evenly spaced items in CI, the whole list in `npm run test:long`. */
export function sampleForSuite<T>(list: readonly T[], quickCount: number): readonly T[] {
  if (isLongSuite() || quickCount >= list.length) return list
  return Array.from({ length: quickCount }, (_, i) => list[Math.floor(((i + 0.5) * list.length) / quickCount)])
}

/** The seeds 1 to `longCount`, sampled like `sampleForSuite`. */
export const seedsForSuite = (quickCount: number, longCount: number): readonly number[] =>
  sampleForSuite(
    Array.from({ length: longCount }, (_, i) => i + 1),
    quickCount,
  )
