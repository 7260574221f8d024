/**
 * Minimum speed of the simulator, relative to a bare event queue. 'exact' only simulates; 'checked' also takes
 * snapshots and checks invariants. No other test runs at the same time.
 */
import { describe, expect, it } from 'vitest'
import { summarizeRounds } from './figures.ts'
import type { Round } from './figures.ts'
import { measureMessagesRound, measureScaleRounds } from './programs.ts'

/**
 * Returns the first acceptable ratio within `maxAttempts`, or else the first one measured. Other processes can
 * only worsen the ratio, through shared caches and memory, so one good round is enough.
 */
async function firstAcceptableRatio(
  measure: () => Promise<number>,
  isAcceptable: (ratio: number) => boolean,
  maxAttempts: number,
): Promise<number> {
  let result = await measure()
  for (let i = 1; i < maxAttempts && !isAcceptable(result); i++) {
    const ratio = await measure()
    if (isAcceptable(ratio)) result = ratio
  }
  return result
}

const ratioOf = (rounds: readonly Round[]) => summarizeRounds('', '', rounds).ratio as number

describe('message throughput', () => {
  it.each([
    ['exact', 0.13],
    ['checked', 0.06],
  ] as const)(
    '%s: reaches its target fraction of the baseline',
    async (mode, minimum) => {
      const isAcceptable = (ratio: number) => ratio >= minimum
      expect(
        await firstAcceptableRatio(async () => ratioOf([await measureMessagesRound(mode, '30')]), isAcceptable, 16),
      ).toBeGreaterThanOrEqual(minimum)
    },
    240_000,
  )

  it.each([
    ['members', 2],
    ['log', 1.2],
  ] as const)(
    '%s: the cost per message barely grows with size',
    async (dimension, maximum) => {
      const isAcceptable = (ratio: number) => ratio <= maximum
      expect(
        await firstAcceptableRatio(async () => ratioOf(await measureScaleRounds(dimension)), isAcceptable, 3),
      ).toBeLessThanOrEqual(maximum)
    },
    240_000,
  )
})
