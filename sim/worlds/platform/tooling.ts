import { createFuzzer } from '../../kernel/fuzz.ts'
import { SECOND } from '../../kernel/time.ts'
import type { WorldTooling } from '../../kernel/tooling.ts'
import { actionSchemas } from './action-schema.ts'
import { descriptionSchema } from './description-schema.ts'

export const tooling: WorldTooling = {
  schemas: { description: descriptionSchema, actions: actionSchemas },
  loadWithInvariants: () => import('./verification/verification.ts'),
  async loadFuzzer(world, createCheckedRunner) {
    const { fuzz } = await import('./verification/fuzz.ts')
    const { generateFuzzCase } = await import('./verification/fuzz-case.ts')
    return createFuzzer(
      (seed, seconds) => generateFuzzCase(seed, seconds * SECOND),
      fuzz,
      () => createCheckedRunner(world),
    )
  },
}
