/**
 * Mutation tests, which show that the checkers can fail. Each mutant breaks one rule by replacing exported functions,
 * and names the property and the fuzz seed that detect it.
 */
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { FuzzFailure } from '../../sim/kernel/fuzz.ts'

export interface Mutant {
  readonly rule: string
  /** The module to mock, relative to the test file. */
  readonly module: string
  /** Returns the replacement exports, given the original module. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  readonly replace: (actual: any) => object
  /** The invariant or recovery check that must fail. */
  readonly caughtBy: string
  readonly seed: number
}

type MockFactory = (original: <T>() => Promise<T>) => Promise<object>

/**
 * `mock` and `unmock` must call `vi.doMock` and `vi.doUnmock` from the test file, since paths resolve from the caller.
 * `play` re-imports the world and runs a seed's fuzz case, checking all invariants or `only` one.
 */
export function describeMutants(
  mutants: readonly Mutant[],
  {
    mock,
    unmock,
    play,
  }: {
    readonly mock: (module: string, factory: MockFactory) => void
    readonly unmock: (module: string) => void
    readonly play: (seed: number, only?: string) => Promise<FuzzFailure | null>
  },
): void {
  describe('fuzzing detects the mutant', () => {
    afterEach(() => {
      for (const { module } of mutants) unmock(module)
      vi.resetModules()
    })

    it.each(mutants)('$rule: $caughtBy, with seed $seed', async ({ module, replace, caughtBy, seed }) => {
      vi.resetModules()
      mock(module, async original => {
        const actual = await original<object>()
        return { ...actual, ...replace(actual) }
      })
      // Check only the expected invariant: another might fail first and hide it.
      const failure = await play(seed, caughtBy)
      expect(failure).toMatchObject({ property: caughtBy })
      expect(failure?.sentence.length).toBeGreaterThan(10)
    })

    it('but reports nothing for the same seeds on the original code', async () => {
      for (const seed of new Set(mutants.map(s => s.seed))) expect(await play(seed), `seed ${seed}`).toBeNull()
    })
  })
}
