/** Tests the probability that Elasticsearch elects a master within 1, 2 or 3 attempts, by one-way network delay. */
import { describe, expect, it } from 'vitest'
import { winProbabilityByFormula } from './election-attempts.ts'
import { simulateWinRates } from '../../tests/support/sim/study/win-rates.ts'

describe('number of election attempts', () => {
  it.each([
    [5, [0.902, 0.995, 0.9998]],
    [10, [0.81, 0.982, 0.999]],
    [20, [0.64, 0.932, 0.991]],
    [50, [0.25, 0.67, 0.9]],
  ])('the formula gives the talk’s figures at %i ms', (delayMs, shares) => {
    shares.forEach((share, i) => expect(winProbabilityByFormula(delayMs, i + 1)).toBeCloseTo(share, 2))
  })

  it.each([5, 20, 50])('the simulation, with pre-vote, is within five points of the formula at %i ms', delayMs => {
    simulateWinRates(delayMs, 1_000, 3).forEach((share, i) =>
      expect(Math.abs(share - winProbabilityByFormula(delayMs, i + 1))).toBeLessThan(0.05),
    )
  })
})
