/** Re-exports the formula and statistics of Elasticsearch election attempts for the charts. */
export { winProbabilityByFormula, cumulativeWinRates } from '../../sim/study/election-attempts.ts'
