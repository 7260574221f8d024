import { createFuzzer } from '../../kernel/fuzz.ts'
import { SECOND } from '../../kernel/time.ts'
import type { WorldTooling } from '../../kernel/tooling.ts'
import { actionSchemas, descriptionSchema } from './description.ts'

export const tooling: WorldTooling = {
  schemas: { description: descriptionSchema, actions: actionSchemas },
  loadWithInvariants: () => import('./verification.ts'),
  async loadFuzzer(world, createCheckedRunner) {
    const { fuzz, generateFuzzCase } = await import('./fuzz.ts')
    return createFuzzer(
      (seed, seconds) => generateFuzzCase(seed, seconds * SECOND),
      fuzz,
      () => createCheckedRunner(world),
    )
  },
}
