/** The type and validation of the initial layout of a simulated store without quorum. */
import { fields, firstIssue, list, type DataOf } from '../../kernel/schema.ts'
import { nameSchema, validateTopology } from '../../topology/description.ts'

export type Description = DataOf<typeof descriptionSchema>

export const descriptionSchema = fields({
  sites: list(fields({ name: nameSchema }), 1, 3),
  /** The first member is the initial primary. */
  members: list(fields({ name: nameSchema, site: nameSchema }), 1, 7),
  /** `endpoints` are member names, in order of preference. */
  clients: list(fields({ name: nameSchema, site: nameSchema, endpoints: list(nameSchema, 1, 7) }), 0, 7),
})

/** Returns the first validation error as a French sentence, or null. */
export function validateDescription(candidate: unknown): string | null {
  const error = firstIssue(descriptionSchema, candidate, 'la description')
  if (error) return error
  const { sites, members, clients } = candidate as Description
  const topologyError = validateTopology(sites, [...members, ...clients])
  if (topologyError) return topologyError
  const invalidClient = clients.find(c => c.endpoints.some(name => !members.some(m => m.name === name)))
  return invalidClient ? `«\u00a0${invalidClient.name}\u00a0» s’adresse à un membre inconnu` : null
}
