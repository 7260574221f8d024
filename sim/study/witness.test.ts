/**
 * Measures etcd's write latency (ms) with one member per zone and a distant third zone: with all zones up, then after
 * losing B. `BUDGETS` lists vendors' RTT limits.
 */
import { describe, expect, it } from 'vitest'
import { descriptionOf } from '../../tests/support/cluster.ts'
import { BUDGETS, isWithinBudget } from './budgets.ts'
import { measureWitness } from './witness.ts'

const measureAt = (rtt: number) => measureWitness({ rtt, cluster: descriptionOf('ABC'), mainZonesRtt: 5 })

describe('the RTT to the third zone', () => {
  it('affects write latency only once B is lost', () => {
    const [near, far] = [measureAt(5), measureAt(49)]
    expect(far.withAllZones! - near.withAllZones!).toBeLessThan(2)
    expect(far.withoutB! - near.withoutB!).toBeGreaterThan(42)
    expect(far.withoutB! - near.withoutB!).toBeLessThan(50)
    expect([near.spuriousElections, far.spuriousElections]).toEqual([0, 0])
  })

  it('can be 200 ms for a vSAN witness, but would add 200 ms to each etcd write', () => {
    expect(measureAt(200).withoutB!).toBeGreaterThan(200)
    expect(BUDGETS.map(b => isWithinBudget(b, 200))).toEqual([true, false, false, false])
  })

  it('must be strictly below OpenShift’s 50 ms limit', () => {
    expect(BUDGETS.filter(b => isWithinBudget(b, 50)).map(b => b.rtt)).toEqual([200, 100])
    expect(BUDGETS.filter(b => isWithinBudget(b, 49)).map(b => b.rtt)).toEqual([200, 100, 50])
  })
})
