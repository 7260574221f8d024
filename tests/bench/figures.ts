/**
 * Benchmark results, as printed by `npm run bench -- --json`, and their statistics. Baselines are measured in the same
 * run, so that ratios are comparable between machines.
 */
import { quantile } from '../../sim/check/statistics.ts'

export interface Figure {
  readonly name: string
  readonly value: number
  readonly unit: string
  /** In the value's unit, or in queue events/s when the value is in messages/s. */
  readonly baseline: number | null
  /** Value divided by baseline; the median ratio if there are several rounds. */
  readonly ratio: number | null
}

export interface Throughput {
  readonly events: number
  readonly seconds: number
}

export type Round = readonly [value: number, baseline: number]

export function perSecond({ events, seconds }: Throughput): number {
  return events / seconds
}

/** The list must not be empty. */
export const median = (values: readonly number[]): number => quantile(values, 0.5)

/** The median and the 95th percentile of frame times, in ms. */
export const frameTimeFigures = (name: string, times: readonly number[], baseline: readonly number[]): Figure[] => [
  figure(name, 'ms', median(times), median(baseline)),
  figure(`${name}-p95`, 'ms', quantile(times, 0.95), quantile(baseline, 0.95)),
]

/** Divides each round by its own baseline, so that a lasting slowdown cancels out. */
export function summarizeRounds(name: string, unit: string, rounds: readonly Round[]): Figure {
  return {
    name,
    unit,
    value: median(rounds.map(([value]) => value)),
    baseline: median(rounds.map(([, baseline]) => baseline)),
    ratio: median(rounds.map(([value, baseline]) => value / baseline)),
  }
}

export function figure(name: string, unit: string, value: number, baseline: number | null = null): Figure {
  return { name, value, unit, baseline, ratio: baseline === null ? null : value / baseline }
}
