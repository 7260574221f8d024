import type { Millis } from '../../../../sim/kernel/time.ts'
import { cumulativeWinRates, simulateAttemptCount } from '../../../../sim/study/election-attempts.ts'

export function simulateWinRates(delayMs: Millis, runs: number, attempts: number): readonly number[] {
  return cumulativeWinRates(
    Array.from({ length: runs }, (_, i) => simulateAttemptCount(delayMs, i + 1)),
    attempts,
  )
}
