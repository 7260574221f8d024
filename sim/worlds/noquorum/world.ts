/**
 * Entry point of the no-quorum world, a replicated store that demonstrates split brain. It is a separate world so that
 * `sim/raft` needs no unsafe mode.
 */
import { createNetwork, isLostInTransit } from '../../kernel/network.ts'
import { NOBODY } from '../../kernel/queue.ts'
import { randomInt, streamOf } from '../../kernel/random.ts'
import { recordEvent, type Kernel, type World } from '../../kernel/world.ts'
import { linkSettingsBetween } from '../../topology/description.ts'
import { actionMethods, actionSchemas, type Action } from './actions.ts'
import { descriptionSchema, validateDescription, type Description } from './description.ts'
import { Code, explainRefusal, modelLimits, GROUPS, MESSAGE_KINDS, eventMethods } from './events.ts'
import { tick, randomizeTimeout, handleRequest, receive } from './member.ts'
import { HEARTBEAT_INTERVAL, NO_MEMBER, memberById, networkAddressOf, type Member, type State } from './state.ts'
import { view } from './view.ts'
import type { View } from './view-types.ts'
import { ScheduledKind, schedule, type Scheduled } from './scheduled.ts'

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
  ...actionMethods,
  schemas: { description: descriptionSchema, actions: actionSchemas },
  build,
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

function handle(state: State, kernel: Kernel, scheduled: Scheduled): void {
  if (scheduled.kind === ScheduledKind.Begin) {
    recordEvent(kernel, Code.Began)
    recordEvent(kernel, Code.PrimaryBecame, INITIAL_PRIMARY_ID, INITIAL_EPOCH)
    return
  }
  if (scheduled.kind === ScheduledKind.Heartbeat) return tick(state, kernel, memberById(state, scheduled.body))
  if (scheduled.kind === ScheduledKind.Message) {
    const { from, to, sentAt } = scheduled.body
    if (isLostInTransit(state.network, networkAddressOf(from), networkAddressOf(to), sentAt)) return
    return receive(state, kernel, memberById(state, to), scheduled.body)
  }
  const { requestId, memberId, route, sentAt } = scheduled.body
  if (isLostInTransit(state.network, ...route, sentAt)) return
  if (scheduled.kind === ScheduledKind.Request)
    return handleRequest(state, kernel, memberById(state, memberId), requestId)
  const { clientIndex } = state.requests[requestId]
  state.requests[requestId] = { ...state.requests[requestId], answeredAt: kernel.now }
  recordEvent(kernel, Code.RequestEnded, clientIndex, requestId, memberId)
}
