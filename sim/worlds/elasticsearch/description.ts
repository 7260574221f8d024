/**
 * Types, defaults and validation of a scenario's Elasticsearch cluster. Defaults come from the Elasticsearch reference:
 * “Discovery and cluster formation settings”, “Cluster-level shard allocation” and “Delaying allocation when a node
 * leaves”.
 */
import * as v from 'valibot'
import {
  fields,
  firstIssue,
  list,
  micros,
  integer,
  optionalBoolean,
  optionalFields,
  type DataOf,
} from '../../kernel/schema.ts'
import { linkFields, validateTopology, nameSchema } from '../../topology/description.ts'

export type ElasticDescription = DataOf<typeof descriptionSchema>
export type NodeDescription = ElasticDescription['nodes'][number]
export type Role = NodeDescription['roles'][number]
export type IndexDescription = ElasticDescription['indices'][number]
export type ClientDescription = ElasticDescription['clients'][number]
export type ElasticSettings = Required<NonNullable<ElasticDescription['settings']>>

export function settingsOf({ settings }: ElasticDescription): ElasticSettings {
  return {
    autoShrink: true,
    awareness: false,
    forcedZones: [],
    delayedTimeout: 60_000_000,
    recovery: 2_000_000,
    minimumMasterNodes: null,
    ...settings,
  }
}

/** How long a write waits for a master or a primary (`timeout=1m`), µs. */
export const WRITE_TIMEOUT = 60_000_000

const LIMITS = {
  nodes: 15,
  sites: 5,
  clients: 6,
  links: 15,
  indices: 6,
  shards: 4,
  replicas: 5,
} as const

export const descriptionSchema = fields({
  sites: list(fields({ name: nameSchema }), 1, LIMITS.sites),
  links: list(fields(linkFields), 0, LIMITS.links),
  nodes: list(
    fields({
      name: nameSchema,
      /** Also used as `node.attr.zone`. */
      site: nameSchema,
      /** Start time, µs. Defaults to 0. With null, the node only starts through an action. */
      startAt: v.optional(v.nullable(micros())),
      /** `node.roles`. A voting-only node is master-eligible, too. */
      roles: list(
        v.picklist(['master', 'voting_only', 'data'], 'doit être « master », « voting_only » ou « data »'),
        1,
        3,
      ),
    }),
    1,
    LIMITS.nodes,
  ),
  /** cluster.initial_master_nodes. Defaults to the master-eligible nodes that start automatically. */
  initialMasterNodes: v.optional(list(nameSchema, 1, LIMITS.nodes)),
  indices: list(
    fields({
      name: nameSchema,
      /** `index.number_of_shards`. Defaults to 1. */
      shards: v.optional(integer(1, LIMITS.shards)),
      /** `index.number_of_replicas`. Defaults to 1. */
      replicas: v.optional(integer(0, LIMITS.replicas)),
      /** Creation time, µs. Defaults to 2 s. */
      createdAt: v.optional(micros()),
    }),
    0,
    LIMITS.indices,
  ),
  clients: list(
    fields({
      name: nameSchema,
      site: nameSchema,
      /** Nodes the client connects to, in order of preference. */
      nodes: list(nameSchema, 1, LIMITS.nodes),
      /** `?timeout=` of its writes, µs. */
      timeout: v.optional(micros(1)),
    }),
    0,
    LIMITS.clients,
  ),
  settings: optionalFields({
    /** cluster.auto_shrink_voting_configuration */
    autoShrink: optionalBoolean,
    /** cluster.routing.allocation.awareness.attributes: zone */
    awareness: optionalBoolean,
    /** cluster.routing.allocation.awareness.force.zone.values; empty: not forced. */
    forcedZones: v.optional(list(nameSchema, 0, LIMITS.sites)),
    /** index.unassigned.node_left.delayed_timeout, µs. */
    delayedTimeout: v.optional(micros()),
    /** Time to copy a shard or open it from disk, µs. Stands for the shard's size; not an Elasticsearch setting. */
    recovery: v.optional(micros(1)),
    /**
     * Emulates discovery.zen.minimum_master_nodes, which operators had to set to a majority before version 7. When set,
     * this number of votes elects and commits regardless of the voting configuration, so split brain is possible.
     */
    minimumMasterNodes: v.optional(v.nullable(integer(1, LIMITS.nodes))),
  }),
})

/** Returns the first validation error as a French sentence, or null. */
export function validateDescription(candidate: unknown): string | null {
  return (
    firstIssue(descriptionSchema, candidate, 'la description du cluster') ??
    validateNames(candidate as ElasticDescription)
  )
}

function validateNames({
  sites,
  links,
  nodes,
  indices,
  clients,
  initialMasterNodes = [],
  settings,
}: ElasticDescription): string | null {
  const indexNames = indices.map(i => i.name)
  const error = validateTopology(sites, [...nodes, ...clients], links, indexNames)
  if (error) return error
  const nodeNames = nodes.map(n => n.name)
  const unknownNode = clients.flatMap(c => c.nodes).find(n => !nodeNames.includes(n))
  if (unknownNode !== undefined) return `un client s’adresse à un nœud inconnu, « ${unknownNode} »`
  const unknownSite = settings?.forcedZones?.find(zone => !sites.some(site => site.name === zone))
  if (unknownSite !== undefined) return `il est question d’un site inconnu, « ${unknownSite} »`
  const invalidVoter = nodes.find(n => n.roles.includes('voting_only') && !n.roles.includes('master'))
  if (invalidVoter) return `« ${invalidVoter.name} » est « voting_only » sans être « master »`
  const eligible = nodes.filter(n => n.roles.includes('master'))
  const ineligible = initialMasterNodes.find(n => !eligible.some(e => e.name === n))
  if (ineligible !== undefined) return `« initialMasterNodes » nomme « ${ineligible} », qui n’est pas éligible`
  const initialVoters = eligible.filter(n =>
    initialMasterNodes.length > 0 ? initialMasterNodes.includes(n.name) : n.startAt !== null,
  )
  return initialVoters.some(n => !n.roles.includes('voting_only'))
    ? null
    : 'aucun nœud éligible ne peut fonder le cluster'
}
