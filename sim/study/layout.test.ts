/** Tests the quorum formulas. A layout is the number of members per site: 2/1 has two on A and one on B. */
import { describe, expect, it } from 'vitest'
import { availabilityOf, countVotes, nameOf, votesWithout, MINUTES_PER_YEAR, type Layout } from './layout.ts'
import { LAYOUTS, faultToleranceOf } from '../../tests/support/sim/study/layouts.ts'

/** Whether each layout survives the loss of A, B and C, as stated in the talk. */
const SURVIVES: Record<string, readonly boolean[]> = {
  '3/0': [false, true],
  '2/1': [false, true],
  '2/2': [false, false],
  '3/2': [false, true],
  '4/1': [false, true],
  '1/1/1': [true, true, true],
  '2/2/1': [true, true, true],
}

describe('the layouts compared in the talk', () => {
  it.each(LAYOUTS.map(layout => [nameOf(layout), layout] as const))(
    '%s survives the expected site losses',
    (name, layout) => {
      expect(layout.map((_, site) => votesWithout(layout, [site]).hasQuorum)).toEqual(SURVIVES[name])
    },
  )

  it('keep the members of the other sites after losing A', () => {
    expect(LAYOUTS.map(layout => votesWithout(layout, [0]).present)).toEqual([0, 1, 2, 2, 1, 2, 3])
  })
})

/** With `a` the availability of one site, a layout's is a, a² or 3a² − 2a³. */
describe.each([0.99, 0.995, 0.999, 0.9995])('availability when each site has %d', a => {
  it.each([
    [[1], a],
    [[3, 0], a],
    [[2, 1], a],
    [[3, 2], a],
    [[4, 1], a],
    [[1, 1], a * a],
    [[2, 2], a * a],
    [[1, 1, 1], 3 * a * a - 2 * a * a * a],
    [[2, 2, 1], 3 * a * a - 2 * a * a * a],
  ] as const)('the layout %j has the availability that its formula gives', (layout: Layout, expected) => {
    expect(availabilityOf(layout, a)).toBeCloseTo(expected, 12)
  })
})

it('computes the yearly downtimes quoted in the talk', () => {
  const downtimeHours = (layout: Layout, a: number) => ((1 - availabilityOf(layout, a)) * MINUTES_PER_YEAR) / 60
  expect(downtimeHours([2, 1], 0.999)).toBeCloseTo(8.76, 2)
  expect(downtimeHours([2, 2], 0.999)).toBeCloseTo(17.51, 2)
  expect(downtimeHours([1, 1, 1], 0.999) * 60).toBeCloseTo(1.6, 1)
  expect(downtimeHours([2, 1], 0.99)).toBeCloseTo(87.6, 1)
  expect(downtimeHours([2, 2], 0.99)).toBeCloseTo(174.32, 2)
  expect(downtimeHours([1, 1, 1], 0.99)).toBeCloseTo(2.61, 2)
})

it('matches the quorum and fault tolerance table of etcd’s FAQ', () => {
  const rows = [1, 2, 3, 4, 5, 6, 7, 8, 9].map(n => [countVotes(n, n).needed, faultToleranceOf(n)])
  expect(rows).toEqual([
    [1, 0],
    [2, 0],
    [2, 1],
    [3, 1],
    [3, 2],
    [4, 2],
    [4, 3],
    [5, 3],
    [5, 4],
  ])
})

it('an empty cluster has no quorum', () => {
  expect(countVotes(0, 0)).toEqual({ present: 0, needed: 0, configured: 0, hasQuorum: false })
})
