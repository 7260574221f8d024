/**
 * The fuzz test suite shared by all worlds: each seed generates a cluster and faults, which must violate no invariant.
 * Seeds run in batches so that the test runner shows progress.
 */
import { describe, expect, it } from 'vitest'
import { replayCommand, createCheckedRunner } from '../../sim/commands/fuzz.ts'
import type { CheckedRunner, FuzzFailure } from '../../sim/kernel/fuzz.ts'
import type { WorldWithInvariants } from '../../sim/kernel/world.ts'
import { seedsForSuite } from './amount.ts'

interface FuzzSuite<S> {
  readonly world: WorldWithInvariants
  /** Number of seeds in `npm run test:long`. CI runs a tenth of them. */
  readonly seeds: number
  /** Duration of each case in virtual seconds, for the replay command. */
  readonly seconds: number
  readonly generate: (seed: number) => S
  readonly fuzz: (seed: number, generate: S, watch: CheckedRunner) => FuzzFailure | null
}

const BATCH_SIZE = 100

export function describeFuzzCases<S extends { readonly description: unknown }>({
  world,
  seeds,
  seconds,
  generate,
  fuzz,
}: FuzzSuite<S>): void {
  const sampledSeeds = seedsForSuite(seeds / 10, seeds)
  const batches = Array.from({ length: Math.ceil(sampledSeeds.length / BATCH_SIZE) }, (_, batch) =>
    sampledSeeds.slice(batch * BATCH_SIZE, (batch + 1) * BATCH_SIZE),
  )
  describe(`${sampledSeeds.length} fuzz cases of ${seconds} virtual seconds, followed by recovery`, () => {
    it.each(batches.map(batch => [batch[0], batch] as const))('violate no invariant (seeds from %i)', (_, batch) => {
      const violations: string[] = []
      for (const seed of batch) {
        const failure = fuzz(seed, generate(seed), createCheckedRunner(world))
        if (failure)
          violations.push(
            `${failure.at} µs: ${failure.property}: ${failure.sentence} Again: ${replayCommand(world.id, seed, seconds, 'npm run --silent sim --')}`,
          )
      }
      expect(violations).toEqual([])
    })

    it('are reproducible, differ between seeds and have valid descriptions', () => {
      const cases = Array.from({ length: BATCH_SIZE }, (_, i) => generate(i + 1))
      expect(generate(7)).toEqual(cases[6])
      expect(new Set(cases.map(s => JSON.stringify(s))).size).toBe(cases.length)
      for (const { description } of cases) expect(world.validateDescription(description)).toBeNull()
    })
  })
}
