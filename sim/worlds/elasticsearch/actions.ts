/** User actions: fail and repair nodes, sites and links, and send client requests. */
import { applyTopologyAction, type Topology, type TopologyAction } from '../../topology/actions.ts'
import { isCut } from '../../kernel/network.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import { refuse } from '../../kernel/refusals.ts'
import { recordEvent, type Kernel, type Refusal } from '../../kernel/world.ts'
import { startRequest } from './clients.ts'
import { EventCode } from './events.ts'
import type { ElasticState, NodeState } from './state.ts'
import { disconnectAll, isUp } from './transport.ts'
import { StopReason } from './enums.ts'
import { startCoordinator } from './mode.ts'

export type ElasticAction =
  | TopologyAction<'node'>
  /** Alias of `restart`. */
  | { readonly type: 'start'; readonly node: string }
  | { readonly type: 'index' | 'count'; readonly client: string; readonly index?: string; readonly node?: string }

const REQUEST_LIMIT = 2_000

export function act(state: ElasticState, kernel: Kernel, action: ElasticAction): Refusal | null {
  switch (action.type) {
    case 'start':
      return applyTopologyAction(topologyOf(state, kernel), { ...action, type: 'restart' })
    case 'index':
    case 'count':
      return submitRequest(state, kernel, action)
    default:
      return applyTopologyAction(topologyOf(state, kernel), action)
  }
}

function topologyOf(state: ElasticState, kernel: Kernel): Topology<'node'> {
  const { network, nodes } = state
  return {
    kernel,
    network,
    machine: 'node',
    codes: EventCode,
    firstId: 1,
    stop: (i, isPowerLoss) => stopNode(state, kernel, nodes[i], isPowerLoss),
    start(i) {
      startNode(state, kernel, nodes[i])
      return null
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
  recordEvent(kernel, EventCode.Stopped, node.index + 1, isPowerLoss ? StopReason.SiteLost : StopReason.Killed)
  if (isPowerLoss) node.isPoweredOff = true
  else disconnectAll(state, kernel, node.index)
}

function submitRequest(
  state: ElasticState,
  kernel: Kernel,
  { type, client: name, index: indexName, node: nodeName }: Extract<ElasticAction, { type: 'index' | 'count' }>,
): Refusal | null {
  const client = state.clients.find(c => c.description.name === name)
  if (!client) return refuse('unknown-client', name)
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
