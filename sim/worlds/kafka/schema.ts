/**
 * Validates the fields and bounds of the actions that can be applied to a simulated Kafka cluster (crash, produce…).
 */
import * as v from 'valibot'
import { topologyActionFields } from '../../topology/actions.ts'
import { createActionSchemas, createActionValidator, integer, optionalBoolean } from '../../kernel/schema.ts'
import { nameSchema } from '../../topology/description.ts'
import { LIMITS } from './description.ts'

export const actionSchemas = createActionSchemas({
  ...topologyActionFields('machine', nameSchema),
  'burn-site': { site: nameSchema },
  'cut-power': { machine: nameSchema },
  'throttle': { from: nameSchema, to: nameSchema, bandwidth: v.optional(integer(1, LIMITS.bytes)) },
  'produce': { client: nameSchema },
  'configure': {
    topic: nameSchema,
    minInsyncReplicas: v.optional(integer(1, LIMITS.brokers)),
    uncleanLeaderElection: optionalBoolean,
  },
  'elect-unclean': { topic: nameSchema },
})
export const validateAction = createActionValidator(actionSchemas)
