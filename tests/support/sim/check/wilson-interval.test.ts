import { describe, expect, it } from 'vitest'
import { wilsonInterval } from './wilson-interval.ts'

describe('Wilson’s interval', () => {
  it('matches published values', () => {
    // Newcombe, 1998, table I, method 3: 81 of 263 and 0 of 20.
    expect(wilsonInterval(81, 263).low).toBeCloseTo(0.2553, 4)
    expect(wilsonInterval(81, 263).high).toBeCloseTo(0.3662, 4)
    expect(wilsonInterval(0, 20).low).toBe(0)
    expect(wilsonInterval(0, 20).high).toBeCloseTo(0.1611, 4)
  })

  it('throws when there are no trials', () => {
    expect(() => wilsonInterval(0, 0)).toThrow('at least one case')
  })
})
