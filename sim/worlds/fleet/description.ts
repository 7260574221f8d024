/**
 * Types, defaults and validation of a scenario's fleet: sites, links, clusters, a management hub, user groups and one
 * replicated database. A site is a failure domain, so each machine of an edge pair is its own site.
 */
import * as v from 'valibot'
import { fields, firstIssue, list, micros, text, integer, optionalFields, type DataOf } from '../../kernel/schema.ts'
import { firstDuplicate } from '../../topology/description.ts'

/**
 * How a replica is promoted to primary:
 * - `person`: manually.
 * - `operator`: by the database's Kubernetes operator, while the cluster has quorum.
 * - `probe`: by the replica itself, after a timeout.
 * - `fencing`: by the replica, after powering off the primary through its BMC.
 * - `arbiter`: by the replica, with the arbiter's vote.
 */
export const FAILOVERS = ['person', 'operator', 'probe', 'fencing', 'arbiter'] as const
export type Failover = (typeof FAILOVERS)[number]

export type FleetDescription = DataOf<typeof descriptionSchema>

export const LIMITS = { sites: 6, clusters: 6, users: 6, voters: 9, name: 20 } as const
/** Minimum period of requests, replication and heartbeats, µs. */
const MIN_PERIOD = 10_000

const name = text(LIMITS.name)
export const descriptionSchema = fields({
  sites: list(fields({ name }), 1, LIMITS.sites),
  links: list(
    fields({
      between: v.tuple([name, name], 'doit nommer deux sites'),
      latency: micros(),
      jitter: v.optional(micros()),
    }),
    0,
    LIMITS.sites * LIMITS.sites,
  ),
  /** Control planes by site; a site is part of at most one cluster. `capacity` is in requests per second. */
  clusters: list(
    fields({
      name,
      parts: list(
        fields({ site: name, voters: integer(0, LIMITS.voters), capacity: integer(0, 100_000) }),
        1,
        LIMITS.sites,
      ),
    }),
    0,
    LIMITS.clusters,
  ),
  /** `manages` lists the clusters that are registered at the start. */
  hub: optionalFields({ site: name, manages: list(name, 0, LIMITS.clusters) }),
  /**
   * Each group sends a request to site `to` every `every` µs. One request in `writes` is a write.
   * They go to `fallback` while `to` does not answer.
   */
  users: list(
    fields({ name, to: name, fallback: v.optional(name), every: micros(MIN_PERIOD), writes: integer(1, 1_000) }),
    0,
    LIMITS.users,
  ),
  /** The database: the sites of its primary and of its replicas (`copies`), and how it fails over. */
  data: fields({
    primary: name,
    copies: list(name, 0, LIMITS.sites),
    /** `sync` acknowledges a write once the replicas have it. `async` replicates every `every` µs. */
    mode: v.picklist(['async', 'sync'], 'doit être « async » ou « sync »'),
    every: v.optional(micros(MIN_PERIOD)),
    failover: v.picklist(FAILOVERS, `doit être l’un de : ${FAILOVERS.join(', ')}`),
    /** Failure detection timeout. */
    silence: micros(5 * MIN_PERIOD),
    /** Site of the arbiter, which votes but holds no data. */
    arbiter: v.optional(name),
  }),
})

/** Returns the first validation error as a French sentence, or null. */
export function validateDescription(candidate: unknown): string | null {
  return firstIssue(descriptionSchema, candidate, 'la description') ?? validateNames(candidate as FleetDescription)
}

function validateNames({ sites, links, clusters, hub, users, data }: FleetDescription): string | null {
  const names = sites.map(s => s.name)
  const duplicate =
    firstDuplicate(names) ??
    firstDuplicate([...clusters, ...users].map(t => t.name)) ??
    firstDuplicate(clusters.flatMap(c => c.parts.map(p => p.site)))
  if (duplicate !== undefined) return `« ${duplicate} » est nommé deux fois`
  const referencedSites = [
    ...links.flatMap(l => l.between),
    ...clusters.flatMap(c => c.parts.map(p => p.site)),
    ...users.flatMap(u => [u.to, u.fallback ?? u.to]),
    data.primary,
    ...data.copies,
    ...(hub ? [hub.site] : []),
    ...(data.arbiter === undefined ? [] : [data.arbiter]),
  ]
  const unknownSite = referencedSites.find(n => !names.includes(n))
  if (unknownSite !== undefined) return `« ${unknownSite} » n’est pas un site`
  const unknownCluster = hub?.manages.find(n => !clusters.some(c => c.name === n))
  if (unknownCluster !== undefined) return `« ${unknownCluster} » n’est pas un cluster`
  const databaseSites = [data.primary, ...data.copies, ...(data.arbiter === undefined ? [] : [data.arbiter])]
  const siteWithTwoRoles = firstDuplicate(databaseSites)
  if (siteWithTwoRoles !== undefined) return `« ${siteWithTwoRoles} » tient deux rôles pour les données`
  const clusterWithoutVoters = clusters.find(c => c.parts.every(p => p.voters === 0))
  if (clusterWithoutVoters) return `« ${clusterWithoutVoters.name} » n’a aucun control plane`
  if ((data.failover === 'arbiter') !== (data.arbiter !== undefined))
    return '« data.arbiter » va avec « failover: arbiter »'
  return null
}

/** Default period of asynchronous replication, µs. Illustrative value. */
export const DEFAULT_REPLICATION_PERIOD = 500_000
/** Period at which each cluster's agent polls the hub, µs. Illustrative value. */
export const AGENT_POLL_PERIOD = 1_000_000
/** Timeout of user requests, µs. Illustrative value. */
export const REQUEST_TIMEOUT = 1_000_000
