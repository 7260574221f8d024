/** A database that existed before our files, and the changes that a file's comments tell its owner to make. */
import { parse } from 'yaml'

type Fields = Record<string, unknown>

/** A file sets the fields of a group off with six spaces, one `path: value` per line. */
const FIELD_GROUP = /(?:^# {6}[\w.]+: .+\r?\n)+/gm

/** Writes wait for both replicas, which is how the one on B gets them all. */
const THREE_INSTANCES = { instances: 3, postgresql: { synchronous: { method: 'any', number: 2 } } }
/** Writes go on without the replica, so that the loss of B does not stop them. */
const TWO_INSTANCES = {
  instances: 2,
  postgresql: { synchronous: { method: 'any', number: 1, dataDurability: 'preferred' } },
}

/**
 * A database that has another number of instances than the file's, and the default placement and delays of
 * CloudNativePG 1.30. An update moves its primary, as with the official Helm chart, and waits for a person.
 */
export function existingDatabaseOf(database: string): string {
  const { spec, ...rest } = parse(database) as { spec: { instances: number; storage: object } }
  const replication = spec.instances === 2 ? THREE_INSTANCES : TWO_INSTANCES
  const updates = { primaryUpdateMethod: 'switchover', primaryUpdateStrategy: 'supervised', smartShutdownTimeout: 180 }
  return JSON.stringify({ ...rest, spec: { ...replication, ...updates, storage: spec.storage } })
}

/** Each group of the file's comments, in order, with its values by dotted path. Null stands for an absent field. */
export const fieldGroupsOf = (database: string): Fields[] =>
  (database.match(FIELD_GROUP) ?? []).map(group => parse(group.replaceAll(/^#/gm, '').replaceAll('(absent)', 'null')))

/** One merge patch of the spec for each group. */
export function patchesOf(database: string): Fields[] {
  return fieldGroupsOf(database).map(group => {
    const patch = {}
    for (const [path, value] of Object.entries(group)) {
      const keys = path.split('.')
      const parent = keys.slice(0, -1).reduce<Fields>((fields, key) => (fields[key] ??= {}) as Fields, patch)
      parent[keys.at(-1)!] = value
    }
    return patch
  })
}
