/** User actions on Kafka clusters. */
import { applyTopologyAction, type Topology, type TopologyAction } from '../../topology/actions.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import { refuse } from '../../kernel/refusals.ts'
import { recordEvent, type Kernel, type Refusal } from '../../kernel/world.ts'
import { configure, electUnclean } from './controller.ts'
import { LIMITS } from './description.ts'
import { Code } from './events.ts'
import { cutPower, destroyAll, start, stop } from './lifecycle.ts'
import { produce } from './producer.ts'
import type { KafkaState, Machine } from './state.ts'
import { activeControllerOf } from './metadata.ts'

export type KafkaAction =
  | TopologyAction<'machine'>
  /** Destroys a site permanently, including its disks. */
  | { readonly type: 'burn-site'; readonly site: string }
  /** Stops a machine and loses its page cache. */
  | { readonly type: 'cut-power'; readonly machine: string }
  /** Sets the bandwidth between two sites, in bytes per second. Omit it to restore the initial value. */
  | { readonly type: 'throttle'; readonly from: string; readonly to: string; readonly bandwidth?: number }
  | { readonly type: 'produce'; readonly client: string }
  /** kafka-configs.sh --alter. */
  | {
      readonly type: 'configure'
      readonly topic: string
      readonly minInsyncReplicas?: number
      readonly uncleanLeaderElection?: boolean
    }
  /** kafka-leader-election.sh --election-type unclean, for each partition of a topic. */
  | { readonly type: 'elect-unclean'; readonly topic: string }

export function act(state: KafkaState, kernel: Kernel, action: KafkaAction): Refusal | null {
  switch (action.type) {
    case 'burn-site':
      return destroySite(state, kernel, action.site)
    case 'cut-power':
      return cutPowerOf(state, kernel, action.machine)
    case 'throttle':
      return throttle(state, kernel, action)
    case 'produce':
      return produceNow(state, kernel, action.client)
    case 'configure':
      return alterConfig(state, kernel, action)
    case 'elect-unclean':
      return forceUncleanElection(state, kernel, action.topic)
    default:
      return applyTopologyAction(topologyOf(state, kernel), action)
  }
}

const machinesOf = (state: KafkaState): readonly Machine[] => [...state.controllers, ...state.brokers]

function topologyOf(state: KafkaState, kernel: Kernel): Topology<'machine'> {
  const { network } = state
  const machines = machinesOf(state)
  return {
    kernel,
    network,
    machine: 'machine',
    codes: Code,
    firstId: 0,
    stop(i, siteLost) {
      machines[i].hasPower = !siteLost
      stop(state, kernel, machines[i])
    },
    start(i) {
      if (machines[i].isDestroyed) return refuse('destroyed', machines[i].name)
      start(state, kernel, machines[i])
      return null
    },
    isDestroyed: i => machines[i].isDestroyed,
    cutsClients: true,
    // A `delay` action keeps the link's jitter and loss unless it sets them.
    delayDefaults: {},
    recordDelay(directions, latency) {
      for (const [from, to] of directions)
        recordEvent(kernel, Code.LinkSet, network.endpoints[from].site, network.endpoints[to].site, latency)
    },
  }
}

function destroySite(state: KafkaState, kernel: Kernel, name: string): Refusal | null {
  const site = state.network.sites.indexOf(name)
  if (site < 0) return refuse('unknown-site', name)
  const machines = machinesOf(state).filter(m => state.network.endpoints[m.index].site === site && !m.isDestroyed)
  if (machines.length === 0) return refuse('site-already-lost', name)
  destroyAll(state, kernel, machines)
  return null
}

function cutPowerOf(state: KafkaState, kernel: Kernel, name: string): Refusal | null {
  const machine = machinesOf(state).find(m => m.name === name)
  if (machine === undefined) return refuse('unknown-machine', name)
  if (kernel.processes[machine.index].status === ProcessStatus.Down) return refuse('already-down', name)
  cutPower(state, kernel, machine)
  return null
}

function throttle(
  state: KafkaState,
  kernel: Kernel,
  { from, to, bandwidth }: Extract<KafkaAction, { type: 'throttle' }>,
): Refusal | null {
  if (from === to) return refuse('same-place', from)
  const { sites } = state.network
  const [a, b] = [sites.indexOf(from), sites.indexOf(to)]
  if (a < 0 || b < 0) return refuse('unknown-link', `${from}–${to}`)
  for (const [x, y] of [
    [a, b],
    [b, a],
  ]) {
    const linkIndex = x * sites.length + y
    state.bandwidth[linkIndex] = bandwidth ?? state.initialBandwidth[linkIndex]
    // The event holds kB/s.
    recordEvent(kernel, Code.BandwidthSet, x, y, Math.round(state.bandwidth[linkIndex] / 1_000))
  }
  return null
}

function produceNow(state: KafkaState, kernel: Kernel, name: string): Refusal | null {
  const client = state.clients.find(c => c.name === name)
  if (client?.kind !== 'producer') return refuse('unknown-producer', name)
  if (state.messages.length >= LIMITS.messages) return refuse('too-many-messages', name)
  produce(state, kernel, client)
  return null
}

function alterConfig(
  state: KafkaState,
  kernel: Kernel,
  { topic, minInsyncReplicas, uncleanLeaderElection }: Extract<KafkaAction, { type: 'configure' }>,
): Refusal | null {
  const found = findTopicAndController(state, kernel, topic)
  if ('refused' in found) return found
  const { topicIndex, controller } = found
  const currentConfig = controller.active.draft.topics[topicIndex]
  configure(state, kernel, controller, topicIndex, {
    ...currentConfig,
    minInsyncReplicas: minInsyncReplicas ?? currentConfig.minInsyncReplicas,
    allowsUncleanElection: uncleanLeaderElection ?? currentConfig.allowsUncleanElection,
  })
  return null
}

function forceUncleanElection(state: KafkaState, kernel: Kernel, topic: string): Refusal | null {
  const found = findTopicAndController(state, kernel, topic)
  if ('refused' in found) return found
  const { topicIndex, controller } = found
  let hasElected = false
  for (const [p, partition] of controller.active.draft.partitions.entries()) {
    if (partition?.topic === topicIndex && partition.leader < 0 && electUnclean(state, kernel, controller, p))
      hasElected = true
  }
  return hasElected ? null : refuse('election-not-needed', topic)
}

function findTopicAndController(state: KafkaState, kernel: Kernel, name: string) {
  const topicIndex = state.topics.findIndex(t => t.name === name)
  if (topicIndex < 0) return refuse('unknown-topic', name)
  const controller = activeControllerOf(state, kernel, state.topics[topicIndex].cluster)
  return controller === null ? refuse('no-controller', name) : { topicIndex, controller }
}
