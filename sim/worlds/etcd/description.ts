/**
 * The part of a scenario that describes an etcd cluster: sites, links, members, clients and settings. Defaults come
 * from etcd (server/embed/config.go) or from the machine on which real etcd sessions were recorded.
 */
import * as v from 'valibot'
import {
  fields,
  firstIssue,
  list,
  micros,
  rejectArrays,
  fraction,
  text,
  integer,
  optionalBoolean,
  type DataOf,
} from '../../kernel/schema.ts'
import { linkFields, validateTopology, nameSchema } from '../../topology/description.ts'
import { DEFAULT_VERSION, rulesOf, VERSION_INPUT, normalizeVersion } from './versions.ts'

export type EtcdSettings = Required<DataOf<typeof settingsSchema>>

export type EtcdDescription = DataOf<typeof descriptionSchema>

export type ClientDescription = EtcdDescription['clients'][number]

/** Default --quota-backend-bytes (server/storage/quota.go DefaultQuotaBytes). */
export const DEFAULT_QUOTA = 2 * 1024 * 1024 * 1024

/** Default --heartbeat-interval and --election-timeout (server/embed/config.go). */
const DEFAULT_TIMINGS = { heartbeatInterval: 100_000, electionTicks: 10 }
/** µs. */
export const DEFAULT_DISK = { fsync: 1_000, fsyncJitter: 1_000 }

export function settingsOf(description: EtcdDescription): EtcdSettings {
  const version = normalizeVersion(description.settings?.version ?? DEFAULT_VERSION)
  const { preVote, snapshotCount } = rulesOf(version)
  return {
    preVote,
    snapshotCount,
    ...DEFAULT_TIMINGS,
    ...DEFAULT_DISK,
    catchUpEntries: 5_000,
    quota: DEFAULT_QUOTA,
    maxLearners: 1,
    strictReconfigCheck: true,
    ...description.settings,
    version,
  }
}

/** etcdctl --command-timeout, µs. */
export const CLIENT_DEADLINE = 5_000_000

/** Server-side request timeout: 5 s + 2 election timeouts (config.go ReqTimeout), µs. */
export function serverTimeout(settings: EtcdSettings): number {
  return 5_000_000 + 2 * settings.electionTicks * settings.heartbeatInterval
}

/** Size limits. etcd recommends at most seven members; the benchmark uses 51. */
export const LIMITS = {
  members: 51,
  sites: 10,
  clients: 20,
  /** Every pair of ten sites, and the network inside each. */
  links: 55,
  /** Entries of a log, in settings that count them. */
  entries: 10_000_000,
  /** Maximum clock drift, parts per million. */
  drift: 500_000,
  /** --election-timeout, µs (etcd: server/embed/config.go, maxElectionMs). */
  electionTimeout: 50_000_000,
} as const

const memberCountError = `compte de 1 à ${LIMITS.members} membres`

const settingsSchema = fields({
  /** --heartbeat-interval, µs: one tick. */
  heartbeatInterval: v.optional(micros(1)),
  /** --election-timeout in ticks. */
  electionTicks: v.optional(
    integer(5, 500, { below: 'doit être d’au moins 5 battements', above: 'dépasse 500 battements' }),
  ),
  /** --pre-vote; the version's default when left out. */
  preVote: optionalBoolean,
  /** Duration of a WAL sync and its uniform jitter, µs. */
  fsync: v.optional(micros()),
  fsyncJitter: v.optional(micros()),
  version: v.optional(
    v.pipe(
      v.string('doit être un texte'),
      v.regex(VERSION_INPUT, 'n’est pas une version d’etcd connue ici (3.4.0 à 3.7)'),
    ),
  ),
  /** --snapshot-count: applied entries between two snapshots on disk; the version's when left out. */
  snapshotCount: v.optional(integer(1, LIMITS.entries)),
  /** Entries kept in memory behind a snapshot, for slow followers (server.go DefaultSnapshotCatchUpEntries). */
  catchUpEntries: v.optional(integer(0, LIMITS.entries)),
  /** --quota-backend-bytes. */
  quota: v.optional(integer(1, 100 * 1024 * 1024 * 1024)),
  /** --max-learners. */
  maxLearners: v.optional(integer(1, LIMITS.members)),
  /** --strict-reconfig-check. */
  strictReconfigCheck: optionalBoolean,
})

export const descriptionSchema = fields({
  sites: list(fields({ name: nameSchema }), 1, LIMITS.sites),
  links: list(
    fields({
      ...linkFields,
      loss: v.optional(fraction()),
      duplicates: v.optional(fraction()),
      reorders: v.optional(fraction()),
    }),
    0,
    LIMITS.links,
  ),
  members: list(
    fields({
      name: nameSchema,
      site: nameSchema,
      /** Time of its first start (default 0); null to wait for a start action. */
      startAt: v.optional(v.nullable(micros())),
      /** A spare machine, which must be added to the cluster and then started. */
      spare: optionalBoolean,
      /** --initial-cluster-token, if it differs from the cluster's (a misconfiguration). */
      token: v.optional(text(40)),
      /** Clock drift in parts per million. */
      drift: v.optional(integer(-LIMITS.drift, LIMITS.drift)),
    }),
    1,
    LIMITS.members,
    { below: memberCountError, above: memberCountError },
  ),
  clients: list(
    fields({
      name: nameSchema,
      site: nameSchema,
      /** Member names, in order of preference. */
      endpoints: list(nameSchema, 1, LIMITS.members),
      /** Another client that acts as its proxy, as an API server does for a controller. */
      through: v.optional(nameSchema),
      /** Of each request. etcdctl: 5 s (--command-timeout). */
      deadline: v.optional(micros(1)),
      /** Time of the first background write, and the interval between two. */
      from: v.optional(micros()),
      every: v.optional(micros(1_000, 'est plus court qu’une milliseconde')),
      /** Key of the background writes, whose values are then v1, v2… across the clients that share it. */
      releaseKey: v.optional(nameSchema),
    }),
    0,
    LIMITS.clients,
  ),
  settings: v.optional(rejectArrays(settingsSchema)),
  drawLogs: optionalBoolean,
})

/** Returns an error message for an invalid description, or null. */
export function validateDescription(candidate: unknown): string | null {
  const error = firstIssue(descriptionSchema, candidate, 'la description du cluster')
  return error ?? validateNames(candidate as EtcdDescription) ?? validateTimings(candidate as EtcdDescription)
}

function validateNames({ sites, members, clients, links }: EtcdDescription): string | null {
  const error = validateTopology(sites, [...members, ...clients], links)
  if (error) return error
  const memberNames = members.map(m => m.name)
  for (const client of clients) {
    const unknownEndpoint = client.endpoints.find(e => !memberNames.includes(e))
    if (unknownEndpoint !== undefined) return `« ${client.name} » s’adresse à un membre inconnu, « ${unknownEndpoint} »`
  }
  const withBadProxy = clients.find(
    c => c.through !== undefined && !clients.some(o => o.name === c.through && o.through === undefined),
  )
  if (withBadProxy)
    return `« ${withBadProxy.name} » passe par « ${withBadProxy.through} », qui n’est pas un client qui s’adresse aux membres`
  return null
}

/** etcd does not start with an election timeout above 50 s. */
function validateTimings({ settings }: EtcdDescription): string | null {
  const { heartbeatInterval, electionTicks } = { ...DEFAULT_TIMINGS, ...settings }
  return heartbeatInterval * electionTicks > LIMITS.electionTimeout
    ? '« settings » donne un délai d’élection de plus de 50 s'
    : null
}
