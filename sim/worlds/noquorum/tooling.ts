/** What the CLI and the package API need to validate and fuzz the simulated store that has no quorum. */
import { runnableFuzzCase } from '../../kernel/fuzz.ts'
import { SECOND } from '../../kernel/time.ts'
import type { WorldTooling } from '../../kernel/tooling.ts'
import { actionSchemas, descriptionSchema } from './description.ts'

export const tooling: WorldTooling = {
  schemas: { description: descriptionSchema, actions: actionSchemas },
  loadWithInvariants: () => import('./verification.ts'),
  async loadFuzzer(world, createCheckedRunner) {
    const { fuzz, generateFuzzCase } = await import('./fuzz.ts')
    return (seed, seconds) => {
      const fuzzCase = generateFuzzCase(seed, seconds * SECOND)
      // The callback replays any subset of the actions under the invariant checker, so a failure can be shrunk.
      return runnableFuzzCase(seed, fuzzCase.actions, actions =>
        fuzz(world, seed, { ...fuzzCase, actions }, createCheckedRunner(world)),
      )
    }
  },
}
