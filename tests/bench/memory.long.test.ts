/** Memory budgets of a run: a simulation with the history that lets users seek through it. */
import { expect, it } from 'vitest'
import { runBenchmark } from './programs.ts'

it.each([
  ['thirty seconds', 'run', 5_000_000],
  ['ten minutes', 'long', 25_000_000],
])('a seekable run with %s of traffic stays within its memory budget', async (_, mode, maxBytes) => {
  const { bytes, engineBytes } = await runBenchmark<Record<string, number>>('memory.ts', mode)
  expect(bytes).toBeLessThanOrEqual(maxBytes)
  // Guards against measuring nothing.
  expect(bytes).toBeGreaterThan(engineBytes)
})
