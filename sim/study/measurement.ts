/**
 * Helpers to measure latencies on an etcd cluster. The measured cluster keeps a description's members and settings,
 * drops its spare machines, and has one idle client per site.
 */
import { quantile } from '../check/statistics.ts'
import type { EtcdDescription, EtcdSettings } from '../worlds/etcd/description.ts'
import { Outcome, type EtcdState, type Member } from '../worlds/etcd/state.ts'
import { etcd } from '../worlds/etcd/world.ts'
import type { Micros, Millis } from '../kernel/time.ts'
import { runUntil, createEngine, type Engine } from '../kernel/world.ts'
import { Role } from '../raft/index.ts'

const WRITE_COUNT = 21
/** Longer than a request's deadline, so that each write ends before the next, µs. */
const WRITE_INTERVAL = 6_000_000
/** Attempts to transfer leadership, and the wait after each one, µs. */
const TRANSFER_ATTEMPTS = 3
const TRANSFER_WAIT = 2_000_000

export const msToMicros = (ms: Millis) => Math.round(ms * 1_000)

export function startCluster(description: EtcdDescription, seed: number, until: Micros): Engine<EtcdState> {
  const engine = createEngine(etcd, description, { seed })
  runUntil(engine, until)
  return engine
}

/**
 * The cluster to measure. Each client prefers the members on its own site.
 *
 * @param rtt round trip between two sites, ms. Links get half as latency, and a tenth of that as jitter.
 */
export function idleClusterDescription(
  { sites, members, settings }: EtcdDescription,
  rtt: (a: string, b: string) => number,
  settingsOverrides: Partial<EtcdSettings> = {},
): EtcdDescription {
  const initialMembers = members.filter(m => !m.spare).map(({ name, site }) => ({ name, site }))
  return {
    sites,
    links: sites.flatMap((a, i) =>
      sites.slice(i + 1).map(b => ({
        between: [a.name, b.name] as const,
        latency: msToMicros(rtt(a.name, b.name) / 2),
        jitter: msToMicros(rtt(a.name, b.name) / 20),
      })),
    ),
    members: initialMembers,
    clients: sites.map(({ name: site }) => ({
      name: clientOn(site),
      site,
      endpoints: initialMembers.toSorted((a, b) => Number(b.site === site) - Number(a.site === site)).map(m => m.name),
    })),
    settings: { ...settings, ...settingsOverrides },
  }
}

const clientOn = (site: string) => `client-${site}`

export const sitesWithMembers = ({ sites, members }: EtcdDescription) =>
  sites.map(s => s.name).filter(site => members.some(m => m.site === site && !m.spare))

export const leaderOf = (state: EtcdState) => state.members.find(m => m.node?.role === Role.Leader)

const siteOf = ({ network }: EtcdState, { id }: Member) => network.sites[network.endpoints[id - 1].site]

/** Transfers leadership to a member on `site`. Returns false if that fails. */
export function moveLeaderTo(engine: Engine<EtcdState>, site: string): boolean {
  const { state, kernel } = engine
  for (let i = 0; i <= TRANSFER_ATTEMPTS; i++) {
    const leader = leaderOf(state)
    if (leader && siteOf(state, leader) === site) return true
    const target = state.members.find(m => m.node !== null && siteOf(state, m) === site)
    if (leader && target)
      etcd.act(state, kernel, {
        type: 'ask',
        client: clientOn(siteOf(state, leader)),
        member: leader.name,
        call: { kind: 'move-leader', name: target.name },
      })
    runUntil(engine, kernel.now + TRANSFER_WAIT)
  }
  return false
}

/** Median latency of sequential writes from `site` to the leader, ms. Null if most of them fail. */
export function medianWriteMs(engine: Engine<EtcdState>, site: string): number | null {
  const { state, kernel } = engine
  const latenciesMs: number[] = []
  for (let n = 0; n < WRITE_COUNT; n++) {
    etcd.act(state, kernel, {
      type: 'write',
      client: clientOn(site),
      key: 'x',
      value: String(n),
      member: leaderOf(state)?.name,
    })
    runUntil(engine, kernel.now + WRITE_INTERVAL)
    const request = state.requests[state.requests.length - 1]
    if (request.outcome === Outcome.Ok) latenciesMs.push((request.answeredAt - request.sentAt) / 1_000)
  }
  return latenciesMs.length > WRITE_COUNT / 2 ? quantile(latenciesMs, 0.5) : null
}
