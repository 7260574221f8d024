/** Types and validation of the initial layout (`Description`) and the actions of a simulated store without quorum. */
import * as v from 'valibot'
import { createActionSchemas, fields, firstIssue, list, createActionValidator, text } from '../../kernel/schema.ts'

export interface Description {
  readonly sites: readonly { readonly name: string }[]
  /** The first member is the initial primary. */
  readonly members: readonly { readonly name: string; readonly site: string }[]
  /** A client's `endpoints` are the names of the members that it can call, in order of preference. */
  readonly clients: readonly { readonly name: string; readonly site: string; readonly endpoints: readonly string[] }[]
}

export type Action =
  /** Both directions between two sites. */
  | { readonly type: 'cut' | 'heal'; readonly from: string; readonly to: string }
  | { readonly type: 'write'; readonly client: string; readonly key?: string; readonly value?: string }
  | { readonly type: 'read'; readonly client: string; readonly key?: string }

const nameSchema = text(20)

export const descriptionSchema = fields({
  sites: list(fields({ name: nameSchema }), 1, 3),
  members: list(fields({ name: nameSchema, site: nameSchema }), 1, 7),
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
  const names = [...sites, ...members, ...clients].map(item => item.name)
  const duplicate = names.find((n, i) => names.indexOf(n) !== i)
  if (duplicate !== undefined) return `le nom «\u00a0${duplicate}\u00a0» est donné deux fois`
  const misplaced = [...members, ...clients].find(item => !sites.some(s => s.name === item.site))
  if (misplaced) return `«\u00a0${misplaced.name}\u00a0» est sur un site inconnu, «\u00a0${misplaced.site}\u00a0»`
  const invalidClient = clients.find(c => c.endpoints.some(name => !members.some(m => m.name === name)))
  return invalidClient ? `«\u00a0${invalidClient.name}\u00a0» s’adresse à un membre inconnu` : null
}
