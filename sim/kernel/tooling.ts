/**
 * What the CLI, the package API and the tests need from each world: its schemas, invariants and fuzzer. Each world
 * exports them from its own `tooling.ts`, which browser code never imports.
 */
import type { FuzzerLoader } from './fuzz.ts'
import type { AnyWorld, WorldWithInvariants } from './world.ts'

export interface WorldTooling {
  /** Available without loading the world, because the package's `scenarioSchema()` is synchronous. */
  readonly schemas: NonNullable<AnyWorld['schemas']>
  loadWithInvariants(): Promise<{ readonly default: WorldWithInvariants }>
  readonly loadFuzzer: FuzzerLoader
}
