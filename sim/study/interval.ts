/** 95 % Wilson confidence interval of an availability that was estimated by sampling. */
import { wilsonInterval } from '../check/statistics.ts'
import type { AvailabilityEstimate } from './availability.ts'

export const confidenceIntervalOf = ({
  successes,
  samples,
}: AvailabilityEstimate): { readonly low: number; readonly high: number } => wilsonInterval(successes, samples)
