/**
 * Summary statistics for recorded and simulated etcd failovers. Does not import the engine, so that charts load without
 * it.
 */
import { quantile } from '../check/statistics.ts'
import type { Millis } from '../kernel/time.ts'
import { withoutPreVote, withPreVote, type FailoverSample } from '../worlds/etcd/recorded/recorded-failovers.ts'

/** Time from the leader's crash to the next election, ms, and the number of campaigns needed. */
export type Failover = Pick<FailoverSample, 'electedMs' | 'campaigns'>

export interface FailoverSummary {
  readonly runs: number
  readonly medianMs: Millis
  readonly maxMs: Millis
  readonly multiCampaignCount: number
}

export function recordedFailovers(preVote: boolean): readonly Failover[] {
  return preVote ? withPreVote : withoutPreVote
}

/** @throws Error if the list is empty */
export function summaryOf(failovers: readonly Failover[]): FailoverSummary {
  const times = failovers.map(f => f.electedMs)
  return {
    runs: times.length,
    medianMs: quantile(times, 0.5),
    maxMs: times.reduce((a, b) => Math.max(a, b)),
    multiCampaignCount: failovers.filter(f => f.campaigns > 1).length,
  }
}

/** Counts failovers by duration. Outliers go into the first or last bin. */
export function histogramOf(
  failovers: readonly Failover[],
  fromMs: Millis,
  binWidthMs: Millis,
  binCount: number,
): readonly number[] {
  const counts = Array<number>(binCount).fill(0)
  for (const { electedMs } of failovers)
    counts[Math.min(binCount - 1, Math.max(0, Math.floor((electedMs - fromMs) / binWidthMs)))]++
  return counts
}
