/**
 * Compares simulated leader failover times with those measured on a real etcd. `documentedRows` holds the rows of
 * README.md, which must quote the simulated range.
 */
import { describe, expect, it } from 'vitest'
import { documentedRows, formatQuantiles } from '../../../../tests/support/documented-measurements.ts'
import { kolmogorovSmirnov } from '../../../check/statistics.ts'
import { sampleFailover } from './failover.ts'
import { withoutPreVote, withPreVote } from './recorded-failovers.ts'

describe.each([
  ['without pre-vote', false, withoutPreVote],
  ['with pre-vote', true, withPreVote],
] as const)('2,000 failovers %s', (_, preVote, recorded) => {
  const samples = Array.from({ length: 2_000 }, (_, i) => sampleFailover(i + 1, preVote))

  it.each([
    ['first-campaign', 'firstCampaignMs'],
    ['elected', 'electedMs'],
  ] as const)('match the distribution of the 30 recorded on real etcd: %s', (id, metric) => {
    const times = samples.map(sample => sample[metric])
    expect(
      kolmogorovSmirnov(
        times,
        recorded.map(sample => sample[metric]),
      ).p,
    ).toBeGreaterThan(0.05)
    const row = documentedRows.find(r => r.id === (preVote ? `${id}-pre-vote` : id))
    expect(row?.simulated ?? '').toContain(`${formatQuantiles(times)} ms`)
  })

  it('second-campaign: 10 ± 2 % of them need more than one campaign', () => {
    const fraction = samples.filter(sample => sample.campaigns > 1).length / samples.length
    expect(fraction).toBeGreaterThan(0.08)
    expect(fraction).toBeLessThan(0.12)
  })
})

it('a failover is determined by its seed', () => {
  expect(sampleFailover(7, true)).toEqual(sampleFailover(7, true))
  expect(sampleFailover(7, true)).not.toEqual(sampleFailover(8, true))
})

it('the statistical test rejects failover times that are half as long', () => {
  const halved = Array.from({ length: 500 }, (_, i) => sampleFailover(i + 1, true).electedMs / 2)
  expect(
    kolmogorovSmirnov(
      halved,
      withPreVote.map(sample => sample.electedMs),
    ).p,
  ).toBeLessThan(0.001)
})
