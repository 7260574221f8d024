import { createFuzzer } from '../../kernel/fuzz.ts'
import type { WorldTooling } from '../../kernel/tooling.ts'
import { descriptionSchema } from './description.ts'
import { actionSchemas } from './schema.ts'

export const tooling: WorldTooling = {
  schemas: { description: descriptionSchema, actions: actionSchemas },
  loadWithInvariants: () => import('./verification.ts'),
  async loadFuzzer(world, createCheckedRunner) {
    const { fuzz } = await import('./fuzz.ts')
    const { generateFuzzCase } = await import('./fuzz-case.ts')
    return createFuzzer(generateFuzzCase, fuzz, () => createCheckedRunner(world))
  },
}
