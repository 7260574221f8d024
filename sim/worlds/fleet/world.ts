/**
 * Entry point of the fleet world: per-site or stretched clusters, edge pairs, routed users, a replicated database and a
 * management hub. Cluster internals are not simulated: a control plane is only a voter that is up or down.
 */
import { createNetwork } from '../../kernel/network.ts'
import { NOBODY } from '../../kernel/queue.ts'
import { randomInt, streamOf } from '../../kernel/random.ts'
import type { Kernel, World } from '../../kernel/world.ts'
import { DEFAULT_LINK, findLink, toLinkSettings } from '../../topology/description.ts'
import { act, actionMethods, actionSchemas, type FleetAction } from './actions.ts'
import { onPolicyUpdate, onPoll, pollAll } from './hub.ts'
import {
  sendHeartbeats,
  replicateAll,
  onHeartbeatResponse,
  onHeartbeat,
  onReplicated,
  onReplicate,
  write,
} from './replication.ts'
import {
  AGENT_POLL_PERIOD,
  DEFAULT_REPLICATION_PERIOD,
  descriptionSchema,
  validateDescription,
  type FleetDescription,
} from './description.ts'
import { GROUPS, eventMethods } from './events.ts'
import { onVoteRequest, onVote, detectFailures } from './failover.ts'
import { onFence, onFenced } from './fencing.ts'
import { explainRefusal, modelLimits } from './french.ts'
import { inspect } from './inspect.ts'
import { receive } from './transport.ts'
import { sendNextRequest, handleRequestTimeout, onAnswer, onRequest } from './requests.ts'
import { SHARED, type Message, type FleetState, type DatabaseNode, type MessageKind, type Role } from './state.ts'
import { view, type FleetView } from './view.ts'
import { ENUM_NAMES } from './enums.ts'
import { ScheduledKind, schedule, type Scheduled } from './scheduled.ts'

export const fleet: World<FleetDescription, FleetState, FleetAction, FleetView> = {
  id: 'fleet',
  messageSentEvent: 'message-sent',
  ...eventMethods,
  valueLabels: fieldValueNames,
  validateDescription,
  ...actionMethods,
  schemas: { description: descriptionSchema, actions: actionSchemas },
  build,
  act,
  handle,
  view,
  groups: GROUPS,
  inspect,
  modelLimits,
  explainRefusal,
  immutableProperties: SHARED,
}
export default fleet

/** The names for the numeric values of an event field of this kind; null for plain numbers. */
function fieldValueNames({ sites, clusters, userGroups }: FleetState, kind: string): readonly string[] | null {
  if (kind === 'site') return sites.map(s => s.name)
  if (kind === 'cluster') return clusters.map(c => c.name)
  if (kind === 'users') return userGroups.map(u => u.name)
  return ENUM_NAMES[kind] ?? null
}

/** Pseudo-site for users. Its links are never cut. */
const USERS_SITE = 'dehors'

function build(description: FleetDescription, kernel: Kernel): FleetState {
  const { sites, clusters, users, data, hub, links } = description
  const siteOf = (name: string) => sites.findIndex(s => s.name === name)
  const endpoints = [
    ...sites.map(({ name }, site) => ({ name, site })),
    ...users.map(({ name }) => ({ name, site: sites.length })),
  ]
  const siteNames = [...sites.map(s => s.name), USERS_SITE]
  const network = createNetwork(kernel.random, siteNames, endpoints, (a, b) =>
    toLinkSettings(findLink(links, sites[a]?.name, sites[b]?.name) ?? DEFAULT_LINK.between),
  )
  const primary = siteOf(data.primary)
  const roles: [string, Role][] = [
    [data.primary, 'primary'],
    ...data.copies.map((c): [string, Role] => [c, 'copy']),
    ...(data.arbiter === undefined ? [] : [[data.arbiter, 'arbiter'] as [string, Role]]),
  ]
  const copies = data.copies.map(siteOf)
  const nodes = roles.map(([site, role]): DatabaseNode => ({
    site: siteOf(site),
    role,
    epoch: 1,
    seq: 0,
    primarySite: primary,
    lastContactAt: roles.map(() => 0),
    confirmedSeq: roles.map(() => 0),
    syncReplicas: role === 'primary' ? copies : [],
    announcedSyncReplicas: copies,
    replicasToDrop: [],
    votedFor: -1,
    isLastInSync: false,
    isSuspended: false,
    staleWriteCount: 0,
    discardedWriteCount: null,
    waitingSince: -1,
    fenceAttempts: 0,
  }))
  users.forEach(({ name, every }, i) =>
    schedule(kernel, randomInt(streamOf(kernel.random, `${name}/first`), every), ScheduledKind.NextRequest, NOBODY, i),
  )
  for (const { period, kind } of recurringTimers(description)) schedule(kernel, period, kind, NOBODY, null)
  return {
    description,
    network,
    nodes,
    sites: sites.map(({ name }) => ({
      name,
      isUp: true,
      isBmcReachable: true,
      windowStartedAt: 0,
      requestsInWindow: 0,
    })),
    clusters: clusters.map(({ name, parts }) => ({
      name,
      parts: parts.map(p => ({ site: siteOf(p.site), voters: p.voters, capacity: p.capacity })),
      isRegistered: hub?.manages.includes(name) ?? false,
      policyVersion: 0,
      revision: 0,
      hasQuorum: true,
      wasQuorumRestored: false,
    })),
    hub: hub ? { site: siteOf(hub.site), isUp: true, policyVersion: 0 } : null,
    userGroups: users.map(({ name, to, fallback, every, writes }) => ({
      name,
      targetSite: siteOf(to),
      entrySites: fallback === undefined ? [] : [to, fallback].map(siteOf),
      targetConfirmedAt: 0,
      requestInterval: every,
      requestsPerWrite: writes,
      sentCount: 0,
      servedCount: 0,
      failedCount: 0,
      consecutiveFailures: { read: 0, write: 0 },
      writesFailingSince: -1,
      lastWrite: null,
    })),
    stoppedParts: [],
    writeAckTimes: [],
    epoch: 1,
    epochOrigins: [{ parentEpoch: 0, branchSeq: 0 }],
    pendingRequests: [],
    pendingWrites: [],
    messagesInFlight: [],
    lastRequestId: 0,
    lastMessageId: 0,
    metrics: { primaryLostAt: -1, rto: -1, lostEpoch: 0, failoverRto: -1, rpo: -1, lostWrites: 0, erasedWrites: 0 },
  }
}

/** Heartbeats are sent five times per failure detection timeout. Periods are in µs. */
function recurringTimers({ data, hub }: FleetDescription) {
  const heartbeatInterval = Math.floor(data.silence / 5)
  return [
    { period: data.every ?? DEFAULT_REPLICATION_PERIOD, kind: ScheduledKind.Replicate },
    { period: heartbeatInterval, kind: ScheduledKind.Heartbeat },
    { period: heartbeatInterval, kind: ScheduledKind.DetectFailures },
    ...(hub ? [{ period: AGENT_POLL_PERIOD, kind: ScheduledKind.Poll }] : []),
  ]
}

function handle(state: FleetState, kernel: Kernel, { kind, body }: Scheduled): void {
  const recurring = recurringTimers(state.description).find(timer => timer.kind === kind)
  if (recurring) schedule(kernel, recurring.period, recurring.kind, NOBODY, null)
  switch (kind) {
    case ScheduledKind.NextRequest:
      return sendNextRequest(state, kernel, body)
    case ScheduledKind.RequestTimeout:
      return handleRequestTimeout(state, kernel, body)
    case ScheduledKind.Replicate:
      return replicateAll(state, kernel)
    case ScheduledKind.Heartbeat:
      return sendHeartbeats(state, kernel)
    case ScheduledKind.DetectFailures:
      return detectFailures(state, kernel)
    case ScheduledKind.Poll:
      return pollAll(state, kernel)
    case ScheduledKind.Message: {
      const message = receive(state, body)
      return message ? deliver(state, kernel, message) : undefined
    }
    default:
      throw new Error(`invariant fleet/due-known: unknown scheduled event kind ${kind satisfies never}`)
  }
}

function deliver<Kind extends MessageKind>(state: FleetState, kernel: Kernel, message: Message<Kind>): void {
  MESSAGE_HANDLERS[message.kind](state, kernel, message)
}

const MESSAGE_HANDLERS: {
  readonly [Kind in MessageKind]: (state: FleetState, kernel: Kernel, message: Message<Kind>) => void
} = {
  request: onRequest,
  answer: onAnswer,
  forward: (state, kernel, { to, body }) => write(state, kernel, to, body),
  copy: onReplicate,
  copied: onReplicated,
  beat: onHeartbeat,
  alive: onHeartbeatResponse,
  fence: onFence,
  fenced: onFenced,
  ballot: onVoteRequest,
  voice: onVote,
  poll: onPoll,
  orders: onPolicyUpdate,
}
