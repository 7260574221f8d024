/** Compares the simulator's shard allocation with the recording made by `npm run check:opensearch -- --record`. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { CASES, summarize, type Allocation } from './cases.ts'
import { simulate } from './simulate.ts'

const recording = JSON.parse(readFileSync(new URL('recording.json', import.meta.url), 'utf8')) as {
  cases: Record<string, Allocation[]>
}

it.each(CASES)('$name matches OpenSearch after every step', testCase => {
  const summarizeSteps = (steps: readonly Allocation[]) => steps.map(step => summarize(testCase, step))
  for (const seed of [1, 2, 3])
    expect(summarizeSteps(simulate(testCase, seed)), `seed ${seed}`).toEqual(
      summarizeSteps(recording.cases[testCase.name]),
    )
})
