/** Action schemas. They check fields and bounds; `act` checks that the named nodes and clients exist. */
import * as v from 'valibot'
import { topologyActionFields } from '../../topology/actions.ts'
import { createActionSchemas, createActionValidator } from '../../kernel/schema.ts'
import { nameSchema } from '../../topology/description.ts'

const requestFields = { client: nameSchema, index: v.optional(nameSchema), node: v.optional(nameSchema) }

export const actionSchemas = createActionSchemas({
  ...topologyActionFields('node', nameSchema),
  start: { node: nameSchema },
  index: requestFields,
  count: requestFields,
})
export const validateAction = createActionValidator(actionSchemas)
