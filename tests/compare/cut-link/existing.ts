/** A database that existed before our files, and the changes that a file's comments tell its owner to make. */
import { parse } from 'yaml'

type Fields = Record<string, unknown>

/** Where the fields are that a file says to remove, since it does not have them. */
const REMOVED_FIELDS = {
  minSyncReplicas: null,
  maxSyncReplicas: null,
  primaryUpdateMethod: null,
  postgresql: { synchronous: { dataDurability: null } },
}
const INSTRUCTION = /(reportez seulement|reportez aussi|retirez) ((?:\w+, )*\w+ et \w+)/g

/** Writes wait for both replicas, which is how the one on B gets them all. */
const THREE_INSTANCES = { instances: 3, postgresql: { synchronous: { method: 'any', number: 2 } } }
/** Writes go on without the replica, so that the loss of B does not stop them. */
const TWO_INSTANCES = {
  instances: 2,
  postgresql: { synchronous: { method: 'any', number: 1, dataDurability: 'preferred' } },
}

/**
 * A database that has another number of instances than the file's, and the operator's default placement and delays.
 * An update moves its primary.
 */
export function existingDatabaseOf(database: string): string {
  const { spec, ...rest } = parse(database) as { spec: { instances: number; storage: object } }
  const replication = spec.instances === 2 ? THREE_INSTANCES : TWO_INSTANCES
  return JSON.stringify({ ...rest, spec: { ...replication, storage: spec.storage, primaryUpdateMethod: 'switchover' } })
}

/**
 * One merge patch of the spec for each list of fields in the file's comments, in their order.
 *
 * @throws Error if a list names a field that cannot be found
 */
export function patchesOf(database: string): Fields[] {
  const { spec } = parse(database) as { spec: Fields }
  return [...database.matchAll(INSTRUCTION)].map(([, verb, list]) => {
    const isRemoval = verb === 'retirez'
    const patch = {}
    for (const name of list.split(/, | et /)) {
      const found = findField(isRemoval ? REMOVED_FIELDS : spec, name)
      if (!found) throw new Error(`The file says « ${verb} ${name} », but that field is unknown.`)
      const parent = found.parents.reduce<Fields>((fields, key) => (fields[key] ??= {}) as Fields, patch)
      parent[name] = isRemoval ? null : found.value
    }
    return patch
  })
}

function findField(fields: Fields, name: string): { parents: string[]; value: unknown } | null {
  if (name in fields) return { parents: [], value: fields[name] }
  for (const [key, child] of Object.entries(fields)) {
    const found = typeof child === 'object' && child !== null && findField(child as Fields, name)
    if (found) return { ...found, parents: [key, ...found.parents] }
  }
  return null
}
