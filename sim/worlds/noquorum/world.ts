/**
 * Entry point of the no-quorum world, a replicated store that demonstrates split brain. It is a separate world so that
 * `sim/raft` needs no unsafe mode.
 */
import { cutSites } from '../../topology/actions.ts'
import { createNetwork, isCut, isLostInTransit } from '../../kernel/network.ts'
import { NOBODY, type Scheduled } from '../../kernel/queue.ts'
import { randomInt, streamOf } from '../../kernel/random.ts'
import { refuse } from '../../kernel/refusals.ts'
import { schedule, recordEvent, type Kernel, type Refusal, type World } from '../../kernel/world.ts'
import { linkSettingsBetween } from '../../topology/description.ts'
import {
  actionSchemas,
  descriptionSchema,
  validateAction,
  validateDescription,
  type Action,
  type Description,
} from './description.ts'
import { Code, explainRefusal, modelLimits, GROUPS, MESSAGE_KINDS, eventMethods } from './events.ts'
import { tick, randomizeTimeout, handleRequest, receive, sendClientMessage } from './member.ts'
import {
  HEARTBEAT_INTERVAL,
  ScheduledKind,
  NO_MEMBER,
  memberById,
  networkAddressOf,
  type ClientMessage,
  type Envelope,
  type Member,
  type State,
} from './state.ts'
import { view, type View } from './view.ts'

const MAX_REQUESTS_PER_RUN = 10_000
const INITIAL_PRIMARY_ID = 1
const INITIAL_EPOCH = 1
/** Seeds each member's random failover timeouts. Another string would change every recorded simulation. */
const FAILOVER_TIMEOUT_STREAM = 'patience'

export const noquorum: World<Description, State, Action, View> = {
  id: 'noquorum',
  messageSentEvent: 'message-sent',
  ...eventMethods,
  valueLabels: fieldValueNames,
  validateDescription,
  validateAction,
  schemas: { description: descriptionSchema, actions: actionSchemas },
  build,
  act,
  handle,
  view,
  groups: GROUPS,
  modelLimits,
  explainRefusal,
  immutableProperties: ['body', 'log', 'requests[]', 'clients'],
}
export default noquorum

function fieldValueNames(state: State, kind: string): readonly string[] | null {
  if (kind === 'node') return ['nobody', ...state.members.map(m => m.name)]
  if (kind === 'client') return state.clients.map(c => c.name)
  return kind === 'site' ? state.network.sites : kind === 'message' ? MESSAGE_KINDS : null
}

function build(description: Description, kernel: Kernel): State {
  const sites = description.sites.map(s => s.name)
  const networkNodes = [...description.members, ...description.clients].map(e => ({
    name: e.name,
    site: sites.indexOf(e.site),
  }))
  const state: State = {
    network: createNetwork(kernel.random, sites, networkNodes, (a, b) => linkSettingsBetween([], sites[a], sites[b])),
    members: description.members.map(({ name }, i): Member => ({
      id: i + 1,
      name,
      random: streamOf(kernel.random, `${name}/${FAILOVER_TIMEOUT_STREAM}`),
      isPrimary: i === 0,
      epoch: INITIAL_EPOCH,
      primaryId: i === 0 ? NO_MEMBER : INITIAL_PRIMARY_ID,
      primaryHeardAt: 0,
      failoverTimeout: 0,
      log: [],
      queuedRequestIds: [],
      store: new Map(),
    })),
    clients: description.clients.map(({ name, endpoints: memberNames }, i) => ({
      name,
      networkAddress: description.members.length + i,
      memberIds: memberNames.map(memberName => description.members.findIndex(m => m.name === memberName) + 1),
    })),
    requests: [],
  }
  schedule(kernel, 0, ScheduledKind.Begin, NOBODY, null)
  for (const member of state.members) {
    randomizeTimeout(member)
    schedule(kernel, randomInt(member.random, HEARTBEAT_INTERVAL), ScheduledKind.Heartbeat, NOBODY, member.id)
  }
  return state
}

function act(state: State, kernel: Kernel, action: Action): Refusal | null {
  switch (action.type) {
    case 'cut':
    case 'heal':
      return changeLink(state, kernel, action.from, action.to, action.type === 'cut')
    case 'write':
      return sendRequest(
        state,
        kernel,
        action.client,
        action.key ?? 'x',
        action.value ?? String(state.requests.length + 1),
      )
    case 'read':
      return sendRequest(state, kernel, action.client, action.key ?? 'x', null)
  }
}

function changeLink({ network }: State, kernel: Kernel, from: string, to: string, shouldCut: boolean): Refusal | null {
  const [a, b] = [network.sites.indexOf(from), network.sites.indexOf(to)]
  if (a < 0 || b < 0 || a === b) return refuse('unknown-link', `${from}–${to}`)
  return cutSites(
    { kernel, network, codes: Code },
    [
      [a, b],
      [b, a],
    ],
    shouldCut,
  )
    ? null
    : refuse(shouldCut ? 'already-cut' : 'not-cut', `${from}–${to}`)
}

/** Sends a request to the first of the client's members that it can reach. A null value makes it a read. */
function sendRequest(state: State, kernel: Kernel, name: string, key: string, value: string | null): Refusal | null {
  const clientIndex = state.clients.findIndex(c => c.name === name)
  if (clientIndex < 0) return refuse('unknown-client', name)
  if (state.requests.length >= MAX_REQUESTS_PER_RUN) return refuse('too-many-requests', name)
  const { networkAddress, memberIds } = state.clients[clientIndex]
  const memberId = memberIds.find(id => !isCut(state.network, networkAddress, networkAddressOf(id)))
  if (memberId === undefined) return refuse('out-of-reach', name)
  const id = state.requests.length
  state.requests.push({ id, clientIndex, key, value, sentAt: kernel.now, memberId, answeredAt: -1, foundValue: null })
  const route = [networkAddress, networkAddressOf(memberId)] as const
  const arrivesAt = sendClientMessage(state, kernel, ScheduledKind.Request, { requestId: id, memberId, route })
  recordEvent(kernel, Code.RequestSent, clientIndex, id, memberId, arrivesAt - kernel.now)
  return null
}

function handle(state: State, kernel: Kernel, scheduled: Scheduled): void {
  if (scheduled.kind === ScheduledKind.Begin) {
    recordEvent(kernel, Code.Began)
    recordEvent(kernel, Code.PrimaryBecame, INITIAL_PRIMARY_ID, INITIAL_EPOCH)
    return
  }
  if (scheduled.kind === ScheduledKind.Heartbeat)
    return tick(state, kernel, memberById(state, scheduled.body as number))
  if (scheduled.kind === ScheduledKind.Message) {
    const envelope = scheduled.body as Envelope
    if (
      !isLostInTransit(state.network, networkAddressOf(envelope.from), networkAddressOf(envelope.to), envelope.sentAt)
    )
      receive(state, kernel, memberById(state, envelope.to), envelope)
    return
  }
  const { requestId, memberId, route, sentAt } = scheduled.body as ClientMessage
  if (isLostInTransit(state.network, ...route, sentAt)) return
  if (scheduled.kind === ScheduledKind.Request)
    return handleRequest(state, kernel, memberById(state, memberId), requestId)
  const { clientIndex } = state.requests[requestId]
  state.requests[requestId] = { ...state.requests[requestId], answeredAt: kernel.now }
  recordEvent(kernel, Code.RequestEnded, clientIndex, requestId, memberId)
}
