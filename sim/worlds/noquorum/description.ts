/** Types and validation of the initial layout (`Description`) and the actions of a simulated store without quorum. */
import * as v from 'valibot'
import {
  createActionSchemas,
  fields,
  firstIssue,
  list,
  createActionValidator,
  text,
  type DataOf,
} from '../../kernel/schema.ts'
import { nameSchema, validateTopology } from '../../topology/description.ts'

export type Description = DataOf<typeof descriptionSchema>

export type Action =
  /** Both directions between two sites. */
  | { readonly type: 'cut' | 'heal'; readonly from: string; readonly to: string }
  | { readonly type: 'write'; readonly client: string; readonly key?: string; readonly value?: string }
  | { readonly type: 'read'; readonly client: string; readonly key?: string }

export const descriptionSchema = fields({
  sites: list(fields({ name: nameSchema }), 1, 3),
  /** The first member is the initial primary. */
  members: list(fields({ name: nameSchema, site: nameSchema }), 1, 7),
  /** `endpoints` are member names, in order of preference. */
  clients: list(fields({ name: nameSchema, site: nameSchema, endpoints: list(nameSchema, 1, 7) }), 0, 7),
})

const linkFields = { from: nameSchema, to: nameSchema }
const requestFields = { client: nameSchema, key: v.optional(text(40)) }
const fieldsByActionType: Readonly<Record<Action['type'], v.ObjectEntries>> = {
  cut: linkFields,
  heal: linkFields,
  write: { ...requestFields, value: v.optional(text(40, 0)) },
  read: requestFields,
}

export const actionSchemas = createActionSchemas(fieldsByActionType)
export const validateAction = createActionValidator(actionSchemas)

export function validateDescription(candidate: unknown): string | null {
  const error = firstIssue(descriptionSchema, candidate, 'la description')
  if (error) return error
  const { sites, members, clients } = candidate as Description
  const topologyError = validateTopology(sites, [...members, ...clients])
  if (topologyError) return topologyError
  const invalidClient = clients.find(c => c.endpoints.some(name => !members.some(m => m.name === name)))
  return invalidClient ? `«\u00a0${invalidClient.name}\u00a0» s’adresse à un membre inconnu` : null
}
