/** Checks simulated etcd clusters against the quorum formulas. A layout is the number of members on each site. */
import { describe, expect, it } from 'vitest'
import { wilsonInterval } from '../check/wilson-interval.ts'
import { sampleAvailability, acceptsWritesWithout } from './availability.ts'
import { availabilityOf, sitesInMask, nameOf, votesWithout } from '../../../../sim/study/layout.ts'
import { LAYOUTS } from './layouts.ts'

const namedLayouts = LAYOUTS.map(layout => [nameOf(layout), layout] as const)

it.each(namedLayouts)('%s: a write succeeds exactly when the surviving sites have quorum', (_, layout) => {
  for (let lostMask = 0; lostMask < 1 << layout.length; lostMask++) {
    const lost = sitesInMask(lostMask, layout.length)
    expect(acceptsWritesWithout(layout, lost, 17), `without ${lost.join()}`).toBe(votesWithout(layout, lost).hasQuorum)
  }
})

describe.each([0.99, 0.999])('sampling with a site availability of %d', siteAvailability => {
  it.each(namedLayouts)('%s: the confidence interval contains the exact availability for most seeds', (_, layout) => {
    const exactAvailability = availabilityOf(layout, siteAvailability)
    const seeds = Array.from({ length: 30 }, (_, seed) => seed)
    const seedsWithinInterval = seeds.filter(seed => {
      const { successes, samples } = sampleAvailability(layout, siteAvailability, 5_000, seed)
      const { low, high } = wilsonInterval(successes, samples)
      return low <= exactAvailability && exactAvailability <= high
    })
    // Fewer than 23 of 30 at 95 %: one chance in 4,000.
    expect(seedsWithinInterval.length).toBeGreaterThanOrEqual(23)
  })
})

it('gives the same estimate for the same seed and another for a different seed', () => {
  expect(sampleAvailability([2, 2], 0.99, 5_000, 1)).toEqual(sampleAvailability([2, 2], 0.99, 5_000, 1))
  expect(sampleAvailability([2, 2], 0.99, 5_000, 1)).not.toEqual(sampleAvailability([2, 2], 0.99, 5_000, 2))
})

it('is precise enough to show that 2/2 is less available than 2/1', () => {
  const { successes, samples } = sampleAvailability([2, 2], 0.99, 20_000, 3)
  expect(wilsonInterval(successes, samples).high).toBeLessThan(availabilityOf([2, 1], 0.99))
})
