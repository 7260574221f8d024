import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { kolmogorovSmirnov, quantile } from './statistics.ts'

describe('a quantile', () => {
  it('interpolates between the two nearest samples', () => {
    expect(quantile([3, 1, 2], 0.5)).toBe(2)
    expect(quantile([1, 2], 0.5)).toBe(1.5)
    expect([quantile([5, 1, 9], 0), quantile([5, 1, 9], 1)]).toEqual([1, 9])
  })

  it('throws on an empty sample', () => {
    expect(() => quantile([], 0.5)).toThrow('at least one sample')
  })
})

describe('the Kolmogorov–Smirnov test', () => {
  it('finds no distance between a sample and itself', () => {
    fc.assert(
      fc.property(fc.array(fc.integer(), { minLength: 1 }), sample => {
        expect(kolmogorovSmirnov(sample, sample)).toEqual({ distance: 0, p: 1 })
      }),
    )
  })

  it('measures the distance between empirical distributions, including ties', () => {
    expect(kolmogorovSmirnov([1, 2, 3, 4], [3, 4, 5, 6]).distance).toBe(0.5)
    expect(kolmogorovSmirnov([1, 1, 1], [1, 1, 2]).distance).toBeCloseTo(1 / 3)
    expect(kolmogorovSmirnov([1, 2], [8, 9]).distance).toBe(1)
  })

  it('gives the table’s probabilities: 5 % at λ = 1.358, 1 % at 1.628', () => {
    // With large equal samples the correction vanishes, and λ = distance × √(n / 2).
    const n = 1_000_000
    const size = Math.sqrt(n / 2)
    const pValueAt = (lambda: number) => {
      const shift = Math.round((n * lambda) / (size + 0.12 + 0.11 / size))
      return kolmogorovSmirnov(
        Array.from({ length: n }, (_, i) => i),
        Array.from({ length: n }, (_, i) => i + shift),
      ).p
    }
    expect(pValueAt(1.358)).toBeCloseTo(0.05, 3)
    expect(pValueAt(1.628)).toBeCloseTo(0.01, 3)
  })
})
