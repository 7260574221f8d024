/** User actions: fail and repair nodes, sites and links, and send client requests. */
import * as v from 'valibot'
import { topologyActions, type Topology } from '../../topology/actions.ts'
import { nameSchema } from '../../topology/description.ts'
import { createActionMethods, defineActions, type ActionOf } from '../../kernel/action-table.ts'
import { isCut } from '../../kernel/network.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import { refuse } from '../../kernel/refusals.ts'
import { recordEvent, type Kernel, type Refusal } from '../../kernel/world.ts'
import { handleConnectionLost, startRequest } from './clients.ts'
import { EventCode } from './events.ts'
import type { ElasticState, NodeState } from './state.ts'
import { disconnectAll, isUp } from './transport.ts'
import { StopReason } from './enums.ts'
import { startCoordinator } from './mode.ts'

const REQUEST_LIMIT = 2_000

const requestFields = { client: nameSchema, index: v.optional(nameSchema), node: v.optional(nameSchema) }

const sharedActions = topologyActions('node', topologyOf)
const elasticActions = defineActions<ElasticState, 'crash'>()({
  start: { ...sharedActions.restart, description: 'Comme `restart`.' },
  index: {
    fields: requestFields,
    kind: 'client',
    description: 'Un client écrit un document.',
    apply: submitRequest,
  },
  count: {
    fields: requestFields,
    kind: 'client',
    description: 'Un client compte les documents.',
    apply: submitRequest,
  },
})

const ACTIONS = { ...sharedActions, ...elasticActions }

export type ElasticAction = ActionOf<typeof ACTIONS>
export const { actionSchemas, actionMethods } = createActionMethods(ACTIONS)

function topologyOf(state: ElasticState, kernel: Kernel): Topology {
  const { network, nodes } = state
  return {
    kernel,
    network,
    codes: EventCode,
    firstId: 1,
    needsBothWays: () => true,
    stop: (i, isPowerLoss) => stopNode(state, kernel, nodes[i], isPowerLoss),
    start(i) {
      startNode(state, kernel, nodes[i])
      return null
    },
    cutSitePower(site) {
      const powered = nodes.filter(node => network.endpoints[node.index].site === site && !node.isPoweredOff)
      for (const node of powered) node.isPoweredOff = true
      return powered.length > 0
    },
    setClientsStopped(site, stopped) {
      const clients = state.clients.filter(c => network.endpoints[c.endpoint].site === site && c.isStopped !== stopped)
      for (const client of clients) {
        client.isStopped = stopped
        for (const { index } of nodes) handleConnectionLost(state, kernel, client, index)
      }
      return clients.length > 0
    },
    recordDelay: ([[from, to]], latency, jitter) =>
      recordEvent(kernel, EventCode.LinkSet, network.endpoints[from].site, network.endpoints[to].site, latency, jitter),
  }
}

export function startNode(state: ElasticState, kernel: Kernel, node: NodeState): void {
  const process = kernel.processes[node.index]
  process.status = ProcessStatus.Up
  process.incarnation++
  node.isPoweredOff = false
  for (const copy of node.copies) Object.assign(copy, { isOpen: false, isPrimary: false, isStarted: false })
  recordEvent(kernel, EventCode.Started, node.index + 1, process.incarnation, node.term, node.acceptedState.version)
  if (process.incarnation > 1) disconnectAll(state, kernel, node.index)
  startCoordinator(state, kernel, node)
}

/** A killed process closes its connections. After a power loss, peers only notice through timeouts. */
function stopNode(state: ElasticState, kernel: Kernel, node: NodeState, isPowerLoss: boolean): void {
  const process = kernel.processes[node.index]
  process.status = ProcessStatus.Down
  process.waiting = []
  node.stoppedAt = kernel.now
  recordEvent(kernel, EventCode.Stopped, node.index + 1, isPowerLoss ? StopReason.SiteLost : StopReason.Killed)
  if (isPowerLoss) node.isPoweredOff = true
  else disconnectAll(state, kernel, node.index)
}

interface RequestAction {
  readonly type: 'index' | 'count'
  readonly client: string
  readonly index?: string
  readonly node?: string
}

function submitRequest(
  state: ElasticState,
  kernel: Kernel,
  { type, client: name, index: indexName, node: nodeName }: RequestAction,
): Refusal | null {
  const client = state.clients.find(c => c.description.name === name)
  if (!client) return refuse('unknown-client', name)
  if (client.isStopped) return refuse('client-stopped', name)
  if (state.requests.length >= REQUEST_LIMIT) return refuse('too-many-requests', name)
  const index = indexName === undefined ? 0 : state.indices.findIndex(i => i.name === indexName)
  if (index < 0 || state.indices.length === 0) return refuse('unknown-index', indexName ?? '')
  let node: number | null = null
  if (nodeName !== undefined) {
    node = state.nodes.findIndex(n => n.name === nodeName)
    if (node < 0) return refuse('unknown-node', nodeName)
    if (!isUp(kernel, node)) return refuse('node-down', nodeName)
    if (isCut(state.network, client.endpoint, node)) return refuse('out-of-reach', nodeName)
  }
  startRequest(state, kernel, client, type, index, node)
  return null
}
