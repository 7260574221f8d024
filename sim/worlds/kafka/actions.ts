/** User actions on Kafka clusters. */
import * as v from 'valibot'
import { bothWays, topologyActions, type Topology } from '../../topology/actions.ts'
import { nameSchema } from '../../topology/description.ts'
import { createActionMethods, defineActions, type ActionOf } from '../../kernel/action-table.ts'
import { siteNameOf } from '../../kernel/network.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import { refuse } from '../../kernel/refusals.ts'
import { integer, optionalBoolean } from '../../kernel/schema.ts'
import { BURN, KILL, LOSE, slowDownWords, STOP } from '../../kernel/search-words.ts'
import { recordEvent, type Kernel, type Refusal } from '../../kernel/world.ts'
import { isStopped } from './connection.ts'
import { configure, electUnclean } from './controller.ts'
import { LIMITS } from './description.ts'
import { Code } from './events.ts'
import { cutPower, destroyAll, start, stop } from './lifecycle.ts'
import { produce, stopClientsOf } from './producer.ts'
import type { KafkaState, Machine } from './state.ts'
import { activeControllerOf } from './metadata.ts'

const sharedActions = topologyActions('machine', topologyOf)

const kafkaActions = defineActions<KafkaState>()({
  'burn-site': {
    fields: { site: nameSchema },
    kind: 'fault',
    description: 'Détruit un site pour de bon, disques compris.',
    searchWords: [...KILL, ...LOSE, ...BURN],
    apply: (state, kernel, { site }) => destroySite(state, kernel, site),
  },
  'cut-power': {
    fields: { machine: nameSchema },
    subject: ['machine'],
    kind: 'fault',
    description: 'Coupe le courant d’une machine : son broker perd le cache disque, soit ce qu’il a écrit depuis 30 s.',
    searchWords: STOP,
    apply: (state, kernel, { machine }) => cutPowerOf(state, kernel, machine),
  },
  // `bandwidth` is in bytes per second.
  'throttle': {
    fields: { from: nameSchema, to: nameSchema, bandwidth: v.optional(integer(1, LIMITS.bytes)) },
    subject: ['from', 'to'],
    kind: ({ bandwidth }) => (bandwidth === undefined ? 'repair' : 'fault'),
    asRepair: { undoes: ['throttle'], isTuning: true },
    description: 'Limite le débit entre deux sites ; sans `bandwidth`, le rétablit.',
    searchWords: slowDownWords,
    apply: throttle,
  },
  'produce': {
    fields: { client: nameSchema },
    kind: 'client',
    description: 'Un producteur envoie un message.',
    apply: (state, kernel, { client }) => produceNow(state, kernel, client),
  },
  'configure': {
    fields: {
      topic: nameSchema,
      minInsyncReplicas: v.optional(integer(1, LIMITS.brokers)),
      uncleanLeaderElection: optionalBoolean,
    },
    kind: 'intervention',
    asRepair: ({ uncleanLeaderElection }) => ({
      // The setting would outlast the outage, unlike `elect-unclean`.
      isForbidden: uncleanLeaderElection !== undefined,
      risk: 'Avec moins de copies, une autre panne peut perdre des messages confirmés.',
    }),
    description: 'Change les réglages d’un topic, comme `kafka-configs.sh --alter`.',
    apply: alterConfig,
  },
  // Applies to each partition of the topic that has no leader.
  'elect-unclean': {
    fields: { topic: nameSchema },
    kind: 'intervention',
    asRepair: { risk: 'Ce geste peut perdre des messages confirmés\u00A0: ceux qui manquent à la copie élue.' },
    description: 'Force l’élection d’un leader hors de l’ISR, comme `kafka-leader-election.sh`.',
    apply: (state, kernel, { topic }) => forceUncleanElection(state, kernel, topic),
  },
})

const ACTIONS = {
  ...sharedActions,
  restart: { ...sharedActions.restart, asRepair: { undoes: ['crash', 'cut-power'] } as const },
  ...kafkaActions,
}

export type KafkaAction = ActionOf<typeof ACTIONS>
export const { actionSchemas, actionMethods } = createActionMethods(ACTIONS)

const machinesOf = (state: KafkaState): readonly Machine[] => [...state.controllers, ...state.brokers]

function topologyOf(state: KafkaState, kernel: Kernel): Topology {
  const { network } = state
  const machines = machinesOf(state)
  return {
    kernel,
    network,
    codes: Code,
    // Events number machines from 0.
    firstId: 0,
    stop(i, siteLost) {
      machines[i].hasPower = !siteLost
      stop(state, kernel, machines[i])
      if (siteLost) stopClientsOf(state, kernel, network.endpoints[i].site)
    },
    start(i) {
      if (machines[i].isDestroyed) return refuse('destroyed', machines[i].name)
      start(state, kernel, machines[i])
      return null
    },
    cutSitePower(site) {
      for (const machine of machines) if (network.endpoints[machine.index].site === site) machine.hasPower = false
      return setClientsStopped(state, kernel, site, true)
    },
    setClientsStopped: (site, stopped) => setClientsStopped(state, kernel, site, stopped),
    isDestroyed: i => machines[i].isDestroyed,
    cutsClients: true,
    // Clients already need both directions to connect, and an open connection can still carry a last request.
    needsBothWays: ends => ends.every(end => machines.some(m => [m.name, siteNameOf(network, m.index)].includes(end))),
    // A `delay` action keeps the link's jitter and loss unless it sets them.
    delayDefaults: {},
    recordDelay(directions, latency) {
      for (const [from, to] of directions)
        recordEvent(kernel, Code.LinkSet, network.endpoints[from].site, network.endpoints[to].site, latency)
    },
  }
}

function setClientsStopped(state: KafkaState, kernel: Kernel, site: number, stopped: boolean): boolean {
  if (state.isSiteLost[site] === stopped) return false
  if (stopped) stopClientsOf(state, kernel, site)
  else state.isSiteLost[site] = false
  return true
}

function destroySite(state: KafkaState, kernel: Kernel, name: string): Refusal | null {
  const site = state.network.sites.indexOf(name)
  if (site < 0) return refuse('unknown-site', name)
  const machines = machinesOf(state).filter(m => state.network.endpoints[m.index].site === site && !m.isDestroyed)
  if (machines.length === 0 && state.isSiteLost[site]) return refuse('site-already-lost', name)
  destroyAll(state, kernel, machines)
  stopClientsOf(state, kernel, site)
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
  { from, to, bandwidth }: { from: string; to: string; bandwidth?: number },
): Refusal | null {
  if (from === to) return refuse('same-place', from)
  const { sites } = state.network
  const [a, b] = [sites.indexOf(from), sites.indexOf(to)]
  if (a < 0 || b < 0) return refuse('unknown-link', `${from}–${to}`)
  for (const [x, y] of bothWays(a, b)) {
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
  if (isStopped(state, client)) return refuse('producer-stopped', name)
  if (state.messages.length >= LIMITS.messages) return refuse('too-many-messages', name)
  produce(state, kernel, client)
  return null
}

function alterConfig(
  state: KafkaState,
  kernel: Kernel,
  {
    topic,
    minInsyncReplicas,
    uncleanLeaderElection,
  }: { topic: string; minInsyncReplicas?: number; uncleanLeaderElection?: boolean },
): Refusal | null {
  const found = findTopicAndController(state, kernel, topic)
  if ('refused' in found) return found
  const { topicIndex, controller } = found
  const currentConfig = controller.active.draft.topics[topicIndex]
  configure(state, kernel, controller, topicIndex, {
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
  for (const partition of controller.active.draft.partitions) {
    if (partition?.topic === topicIndex && partition.leader < 0 && electUnclean(state, kernel, controller, partition))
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
