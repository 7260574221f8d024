/** Re-exports site layouts, their availability and confidence intervals for the charts. */
export { availabilityOf, LAYOUTS, nameOf, votesWithout, MINUTES_PER_YEAR } from '../../sim/study/layout.ts'
export { confidenceIntervalOf } from '../../sim/study/interval.ts'
