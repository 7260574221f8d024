/**
 * The part of a scenario that describes an etcd cluster: sites, links, members, clients and settings. Defaults come
 * from etcd (server/embed/config.go) or from the machine on which real etcd sessions were recorded.
 */
import * as v from 'valibot'
import { fields, firstIssue, list, micros, rejectArrays, fraction, text, integer } from '../../kernel/schema.ts'
import { DEFAULT_VERSION, rulesOf, VERSION_INPUT, normalizeVersion } from './versions.ts'

interface SiteDescription {
  readonly name: string
}

export interface LinkDescription {
  /** Two site names; the same name twice describes the network inside a site. */
  readonly between: readonly [string, string]
  /** One-way delay, µs. */
  readonly latency: number
  /** Uniform extra delay in [0, jitter], µs. */
  readonly jitter?: number
  /** Share of messages lost, 0 to 1. */
  readonly loss?: number
  /** Share of messages duplicated or reordered. TCP does neither; only the fuzzer uses these. */
  readonly duplicates?: number
  readonly reorders?: number
}

interface MemberDescription {
  readonly name: string
  readonly site: string
  /** Time of its first start, µs (default 0); null to wait for a start action. */
  readonly startAt?: number | null
  /** A spare machine, which must be added to the cluster and then started. */
  readonly spare?: boolean
  /** --initial-cluster-token, if it differs from the cluster's (a misconfiguration). */
  readonly token?: string
  /** Clock drift in parts per million. */
  readonly drift?: number
}

export interface ClientDescription {
  readonly name: string
  readonly site: string
  /** Member names, in order of preference. */
  readonly endpoints: readonly string[]
  /** Another client that acts as its proxy, as an API server does for a controller. */
  readonly through?: string
  /** Deadline of a request, µs. etcdctl: 5 s (--command-timeout). */
  readonly deadline?: number
  readonly every?: number
  /** Time of the first background write, µs. */
  readonly from?: number
}

export interface EtcdSettings {
  readonly version: string
  /** --heartbeat-interval, µs: one tick. */
  readonly heartbeatInterval: number
  /** --election-timeout in ticks. */
  readonly electionTicks: number
  /** --pre-vote; the version's default when left out. */
  readonly preVote: boolean
  /** Duration of a WAL sync and its uniform jitter, µs. */
  readonly fsync: number
  readonly fsyncJitter: number
  /** --snapshot-count: applied entries between two snapshots on disk; the version's when left out. */
  readonly snapshotCount: number
  /** Entries kept in memory behind a snapshot, for slow followers (server.go DefaultSnapshotCatchUpEntries). */
  readonly catchUpEntries: number
  /** --quota-backend-bytes. */
  readonly quota: number
  /** --max-learners. */
  readonly maxLearners: number
  /** --strict-reconfig-check. */
  readonly strictReconfigCheck: boolean
}

export interface EtcdDescription {
  readonly sites: readonly SiteDescription[]
  readonly links: readonly LinkDescription[]
  readonly members: readonly MemberDescription[]
  readonly clients: readonly ClientDescription[]
  readonly settings?: Partial<EtcdSettings>
}

/** Default --quota-backend-bytes (server/storage/quota.go DefaultQuotaBytes). */
export const DEFAULT_QUOTA = 2 * 1024 * 1024 * 1024

/** Default --heartbeat-interval and --election-timeout (server/embed/config.go). */
const DEFAULT_TIMINGS = { heartbeatInterval: 100_000, electionTicks: 10 }

export function settingsOf(description: EtcdDescription): EtcdSettings {
  const version = normalizeVersion(description.settings?.version ?? DEFAULT_VERSION)
  const { preVote, snapshotCount } = rulesOf(version)
  return {
    preVote,
    snapshotCount,
    ...DEFAULT_TIMINGS,
    fsync: 1_000,
    fsyncJitter: 1_000,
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

/** Default links: 0.25 ms inside a site, 2.5 ms between sites (RTT 5 ms). */
export const DEFAULT_LINK = { inside: { latency: 250, jitter: 100 }, between: { latency: 2_500, jitter: 300 } }

/** Size limits. etcd recommends at most seven members; the benchmark uses 51. */
export const LIMITS = {
  members: 51,
  sites: 10,
  clients: 20,
  /** Every pair of ten sites, and the network inside each. */
  links: 55,
  /** Characters of a name. */
  name: 20,
  /** Entries of a log, in settings that count them. */
  entries: 10_000_000,
  drift: 500_000,
  /** --election-timeout, µs (etcd: server/embed/config.go, maxElectionMs). */
  electionTimeout: 50_000_000,
} as const

const memberCountError = `compte de 1 à ${LIMITS.members} membres`

export const nameSchema = text(LIMITS.name)

const settingsSchema = fields({
  heartbeatInterval: v.optional(micros(1)),
  electionTicks: v.optional(integer(5, 500, { below: 'est d’au moins 5 battements', above: 'dépasse 500 battements' })),
  preVote: v.optional(v.boolean('est vrai ou faux')),
  fsync: v.optional(micros()),
  fsyncJitter: v.optional(micros()),
  version: v.optional(
    v.pipe(
      v.string('doit être un texte'),
      v.regex(VERSION_INPUT, 'n’est pas une version d’etcd connue ici (3.4.0 à 3.7)'),
    ),
  ),
  snapshotCount: v.optional(integer(1, LIMITS.entries)),
  catchUpEntries: v.optional(integer(0, LIMITS.entries)),
  quota: v.optional(integer(1, 100 * 1024 * 1024 * 1024)),
  maxLearners: v.optional(integer(1, LIMITS.members)),
  strictReconfigCheck: v.optional(v.boolean('est vrai ou faux')),
})

export const descriptionSchema = fields({
  sites: list(fields({ name: nameSchema }), 1, LIMITS.sites),
  links: list(
    fields({
      between: v.strictTuple([nameSchema, nameSchema], 'est une paire de sites'),
      latency: micros(),
      jitter: v.optional(micros()),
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
      startAt: v.optional(v.nullable(micros())),
      spare: v.optional(v.boolean('est vrai ou faux')),
      token: v.optional(text(40)),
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
      endpoints: list(nameSchema, 1, LIMITS.members),
      through: v.optional(nameSchema),
      deadline: v.optional(micros(1)),
      from: v.optional(micros()),
      every: v.optional(micros(1_000, 'est plus court qu’une milliseconde')),
    }),
    0,
    LIMITS.clients,
  ),
  settings: v.optional(rejectArrays(settingsSchema)),
})

export function validateDescription(candidate: unknown): string | null {
  const error = firstIssue(descriptionSchema, candidate, 'la description du cluster')
  return error ?? validateNames(candidate as EtcdDescription) ?? validateTimings(candidate as EtcdDescription)
}

function validateNames({ sites, members, clients, links }: EtcdDescription): string | null {
  const siteNames = sites.map(s => s.name)
  const memberNames = members.map(m => m.name)
  const names = [...siteNames, ...memberNames, ...clients.map(c => c.name)]
  const duplicate = names.find((n, i) => names.indexOf(n) !== i)
  if (duplicate !== undefined) return `le nom « ${duplicate} » est donné deux fois`
  const onUnknownSite = [...members, ...clients].find(machine => !siteNames.includes(machine.site))
  if (onUnknownSite) return `« ${onUnknownSite.name} » est sur un site inconnu, « ${onUnknownSite.site} »`
  for (const client of clients) {
    const unknownEndpoint = client.endpoints.find(e => !memberNames.includes(e))
    if (unknownEndpoint !== undefined) return `« ${client.name} » s’adresse à un membre inconnu, « ${unknownEndpoint} »`
  }
  const withBadProxy = clients.find(
    c => c.through !== undefined && !clients.some(o => o.name === c.through && o.through === undefined),
  )
  if (withBadProxy)
    return `« ${withBadProxy.name} » passe par « ${withBadProxy.through} », qui n’est pas un client qui s’adresse aux membres`
  const unknownSite = links.flatMap(l => l.between).find(s => !siteNames.includes(s))
  if (unknownSite !== undefined) return `un lien mène à un site inconnu, « ${unknownSite} »`
  const pairs = links.map(({ between: [a, b] }) => JSON.stringify(a < b ? [a, b] : [b, a]))
  const duplicateLink = pairs.findIndex((pair, i) => pairs.indexOf(pair) !== i)
  return duplicateLink < 0 ? null : `« links.${duplicateLink} » décrit un lien déjà décrit`
}

/** etcd does not start with an election timeout above 50 s. */
function validateTimings({ settings }: EtcdDescription): string | null {
  const { heartbeatInterval, electionTicks } = { ...DEFAULT_TIMINGS, ...settings }
  return heartbeatInterval * electionTicks > LIMITS.electionTimeout
    ? '« settings » donne un délai d’élection de plus de 50 s'
    : null
}
