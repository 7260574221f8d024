/** The actions on a store without quorum: cut the link between two sites, heal it, write and read. */
import * as v from 'valibot'
import { createActionMethods, defineActions, type ActionOf } from '../../kernel/action-table.ts'
import { isCut } from '../../kernel/network.ts'
import { refuse } from '../../kernel/refusals.ts'
import { text } from '../../kernel/schema.ts'
import { recordEvent, type Kernel, type Refusal } from '../../kernel/world.ts'
import { bothWays, cutSites } from '../../topology/actions.ts'
import { CUT, HEAL } from '../../topology/common-actions.ts'
import { nameSchema } from '../../topology/description.ts'
import { Code } from './events.ts'
import { sendClientMessage } from './member.ts'
import { networkAddressOf, type State } from './state.ts'
import { ScheduledKind } from './scheduled.ts'

const MAX_REQUESTS_PER_RUN = 10_000

const linkFields = { from: nameSchema, to: nameSchema }
const requestFields = { client: nameSchema, key: v.optional(text(40)) }

const ACTIONS = defineActions<State>()({
  cut: {
    ...CUT,
    fields: linkFields,
    apply: (state, kernel, { from, to }) => changeLink(state, kernel, from, to, true),
  },
  heal: {
    ...HEAL,
    fields: linkFields,
    apply: (state, kernel, { from, to }) => changeLink(state, kernel, from, to, false),
  },
  write: {
    fields: { ...requestFields, value: v.optional(text(40, 0)) },
    kind: 'client',
    description: 'Un client écrit une clé.',
    apply: (state, kernel, { client, key = 'x', value = String(state.requests.length + 1) }) =>
      sendRequest(state, kernel, client, key, value),
  },
  read: {
    fields: requestFields,
    kind: 'client',
    description: 'Un client lit une clé.',
    apply: (state, kernel, { client, key = 'x' }) => sendRequest(state, kernel, client, key, null),
  },
})

export type Action = ActionOf<typeof ACTIONS>
export const { actionSchemas, actionMethods } = createActionMethods(ACTIONS)

function changeLink({ network }: State, kernel: Kernel, from: string, to: string, shouldCut: boolean): Refusal | null {
  const [a, b] = [network.sites.indexOf(from), network.sites.indexOf(to)]
  if (a < 0 || b < 0 || a === b) return refuse('unknown-link', `${from}–${to}`)
  if (cutSites({ kernel, network, codes: Code }, bothWays(a, b), shouldCut)) return null
  return refuse(shouldCut ? 'already-cut' : 'not-cut', `${from}–${to}`)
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
