/**
 * Fault and repair actions on machines, sites and links, shared by the simulated systems ("worlds", such as etcd). An
 * action that cannot be applied returns a `Refusal` with the reason. Each world supplies a `Topology` that says how its
 * machines stop and start, and adds its own actions.
 */
import * as v from 'valibot'
import { defineActions, type ActionOf } from '../kernel/action-table.ts'
import { micros, fraction, optionalBoolean, type DataOf } from '../kernel/schema.ts'
import {
  setEndpointCut,
  setLinkOverride,
  setSiteCut,
  settingsOf,
  type LinkSettings,
  type Network,
} from '../kernel/network.ts'
import { ProcessStatus } from '../kernel/process.ts'
import { refuse } from '../kernel/refusals.ts'
import { DISCONNECT, RESTART, slowDownWords, STOP } from '../kernel/search-words.ts'
import { releaseWaiting, recordEvent, type Kernel, type Refusal } from '../kernel/world.ts'
import { CUT, HEAL, LOSE_SITE, RESTORE_SITE } from './common-actions.ts'
import { nameSchema } from './description.ts'

/** @typeParam K the action field that names a machine, such as "member" or "node" */
export type TopologyAction<K extends string> = ActionOf<ReturnType<typeof topologyActions<WithNetwork, K>>>

interface WithNetwork {
  readonly network: Network
}

const linkFields = { from: nameSchema, to: nameSchema, oneWay: optionalBoolean }
/** `latency` is the one-way delay from now on, µs, between two sites or inside one. */
const delayFields = { ...linkFields, latency: micros(), jitter: v.optional(micros()), loss: v.optional(fraction()) }

type Link = DataOf<v.ObjectSchema<typeof linkFields, undefined>>
type Delay = DataOf<v.ObjectSchema<typeof delayFields, undefined>>

/** A world's hooks for these actions. A machine's index is both its kernel process and its network endpoint. */
export interface Topology {
  readonly kernel: Kernel
  readonly network: Network
  readonly codes: Readonly<Record<'LinkCut' | 'LinkHealed' | 'SitesCut' | 'SitesHealed' | 'Paused' | 'Resumed', number>>
  /** Added to a machine's index to get its id in recorded events: 1 in worlds where id 0 means none. */
  readonly firstId: 0 | 1
  /** `siteLost`: the whole site stops with the machine. */
  readonly stop: (machine: number, siteLost: boolean) => void
  /** Called only for a machine that is down. */
  readonly start: (machine: number) => Refusal | null
  /** Turns off a site whose machines are all down already. Returns false if it was off. */
  readonly cutSitePower: (site: number) => boolean
  /** Stops or starts the clients of a site that has no machine. Returns false if none changed. */
  readonly setClientsStopped: (site: number, stopped: boolean) => boolean
  /** Replace the default pause and resume, which only defer the process's timers and messages. */
  readonly freeze?: (machine: number) => void
  readonly thaw?: (machine: number) => void
  readonly isDestroyed?: (machine: number) => boolean
  /** Values for the settings that a `delay` action omits. Default: no jitter and no loss. */
  readonly delayDefaults?: Partial<LinkSettings>
  /** Records a `delay` action. `pairs` holds the first affected pair of endpoints in each direction. */
  readonly recordDelay: (pairs: readonly DirectedPair[], latency: number, jitter: number) => void
  readonly delaysMachines?: true
  readonly cutsClients?: true
  /** Whether `cut` and `heal` apply to both directions even with `oneWay`, because TCP needs both. */
  readonly needsBothWays?: (ends: readonly string[]) => boolean
}

type DirectedPair = readonly [from: number, to: number]

export const bothWays = (a: number, b: number): DirectedPair[] => [
  [a, b],
  [b, a],
]

/**
 * The shared part of a world's action table.
 *
 * @param machineField the action field that holds a machine's name in this world
 */
export function topologyActions<State extends WithNetwork, K extends string>(
  machineField: K,
  topologyOf: (state: State, kernel: Kernel) => Topology,
) {
  const aboutMachine = {
    fields: { [machineField]: nameSchema } as Record<K, typeof nameSchema>,
    subject: [machineField],
  }
  const onMachine =
    (change: (topology: Topology, machine: number, name: string) => Refusal | null) =>
    (state: State, kernel: Kernel, action: Readonly<Record<K, string>>) => {
      const [topology, name] = [topologyOf(state, kernel), action[machineField]]
      const machine = findMachine(topology, name)
      return machine < 0 ? refuse(`unknown-${machineField}`, name) : change(topology, machine, name)
    }
  const machineActions = {
    crash: {
      ...aboutMachine,
      kind: 'fault',
      description: 'Arrête net une machine, qui garde son disque.',
      searchWords: STOP,
      apply: onMachine(crash),
    },
    restart: {
      ...aboutMachine,
      kind: 'repair',
      asRepair: { undoes: ['crash'] },
      description: 'Redémarre une machine arrêtée.',
      searchWords: RESTART,
      apply: onMachine(restart),
    },
    pause: {
      ...aboutMachine,
      kind: 'fault',
      description: 'Fige une machine.',
      searchWords: ['gel', 'bloqu', 'suspend', 'paus'],
      apply: onMachine((topology, machine, name) => changePause(topology, machine, name, true)),
    },
    resume: {
      ...aboutMachine,
      kind: 'repair',
      asRepair: { undoes: ['pause'] },
      description: 'Relance une machine figée.',
      searchWords: RESTART,
      apply: onMachine((topology, machine, name) => changePause(topology, machine, name, false)),
    },
    isolate: {
      ...aboutMachine,
      kind: 'fault',
      description: 'Coupe une machine des autres ; ses clients la joignent encore.',
      searchWords: [...DISCONNECT, 'isol'],
      apply: onMachine((topology, machine) => setIsolated(topology, machine, true)),
    },
    rejoin: {
      ...aboutMachine,
      kind: 'repair',
      asRepair: { undoes: ['isolate'] },
      description: 'Annule `isolate`.',
      apply: onMachine((topology, machine) => setIsolated(topology, machine, false)),
    },
  } as const
  const siteAndLinkActions = defineActions<State>()({
    'lose-site': {
      ...LOSE_SITE,
      fields: { site: nameSchema },
      apply: (state, kernel, { site }) => changeSite(topologyOf(state, kernel), site, true),
    },
    'restore-site': {
      ...RESTORE_SITE,
      fields: { site: nameSchema },
      apply: (state, kernel, { site }) => changeSite(topologyOf(state, kernel), site, false),
    },
    'cut': {
      ...CUT,
      fields: linkFields,
      apply: (state, kernel, link) => changeLink(topologyOf(state, kernel), link, true),
    },
    'heal': {
      ...HEAL,
      fields: linkFields,
      apply: (state, kernel, link) => changeLink(topologyOf(state, kernel), link, false),
    },
    'delay': {
      fields: delayFields,
      subject: ['from', 'to'],
      kind: (delay, { network }) => (isWorseThanNormal(network, delay) ? 'fault' : 'repair'),
      asRepair: { undoes: ['delay'], isTuning: true },
      description: 'Change la latence d’un lien.',
      searchWords: slowDownWords,
      apply: (state, kernel, delay) => setDelay(topologyOf(state, kernel), delay),
    },
  })
  return { ...machineActions, ...siteAndLinkActions }
}

/** A machine's index, or -1. Endpoints past the last process are clients. */
const findMachine = ({ kernel, network }: Topology, name: string) =>
  network.endpoints.findIndex((e, i) => i < kernel.processes.length && e.name === name)

const isDown = ({ kernel }: Topology, machine: number) => kernel.processes[machine].status === ProcessStatus.Down

function crash(topology: Topology, machine: number, name: string): Refusal | null {
  if (isDown(topology, machine)) return refuse('already-down', name)
  topology.stop(machine, false)
  return null
}

function restart(topology: Topology, machine: number, name: string): Refusal | null {
  return isDown(topology, machine) ? topology.start(machine) : refuse('already-up', name)
}

function changePause(topology: Topology, machine: number, name: string, pause: boolean): Refusal | null {
  if (isDown(topology, machine)) return refuse('already-down', name)
  const isPaused = topology.kernel.processes[machine].status === ProcessStatus.Paused
  if (isPaused === pause) return refuse(pause ? 'already-paused' : 'not-paused', name)
  const worldHook = pause ? topology.freeze : topology.thaw
  if (worldHook) worldHook(machine)
  else setPaused(topology, machine, pause)
  return null
}

function setPaused({ kernel, codes, firstId }: Topology, machine: number, pause: boolean): void {
  kernel.processes[machine].status = pause ? ProcessStatus.Paused : ProcessStatus.Up
  recordEvent(kernel, pause ? codes.Paused : codes.Resumed, machine + firstId)
  if (!pause) releaseWaiting(kernel, machine)
}

function changeSite(topology: Topology, name: string, lose: boolean): Refusal | null {
  const { kernel, network, isDestroyed, stop, start } = topology
  const site = network.sites.indexOf(name)
  if (site < 0) return refuse('unknown-site', name)
  const unchanged = refuse(lose ? 'site-already-lost' : 'site-already-up', name)
  const machines = [...kernel.processes.keys()].filter(i => network.endpoints[i].site === site)
  if (machines.length === 0) return topology.setClientsStopped(site, lose) ? null : unchanged
  const targets = machines.filter(i => !isDestroyed?.(i))
  if (targets.length === 0) return lose ? unchanged : refuse('destroyed', name)
  const changed = targets.filter(i => isDown(topology, i) !== lose)
  if (changed.length === 0) return lose && topology.cutSitePower(site) ? null : unchanged
  for (const machine of changed) {
    if (lose) stop(machine, true)
    else start(machine)
  }
  return null
}

function changeLink(topology: Topology, { from, to, oneWay }: Link, cut: boolean): Refusal | null {
  const { sites, endpoints } = topology.network
  if (from === to) return refuse('same-place', from)
  const areSites = sites.includes(from) && sites.includes(to)
  const [fromIndex, toIndex] = [from, to].map(name =>
    areSites
      ? sites.indexOf(name)
      : topology.cutsClients
        ? endpoints.findIndex(e => e.name === name)
        : findMachine(topology, name),
  )
  if (fromIndex < 0 || toIndex < 0) return refuse('unknown-link', `${from}–${to}`)
  const isWidened = oneWay && topology.needsBothWays?.([from, to])
  const pairs = oneWay && !isWidened ? [[fromIndex, toIndex] as const] : bothWays(fromIndex, toIndex)
  const hasChanged = (areSites ? cutSites : cutEndpoints)(topology, pairs, cut)
  // A story may name each direction in turn, and would stop if the second were refused.
  return hasChanged || isWidened ? null : refuse(cut ? 'already-cut' : 'not-cut', `${from}–${to}`)
}

type SiteTopology = Pick<Topology, 'kernel' | 'network'> & {
  readonly codes: Pick<Topology['codes'], 'SitesCut' | 'SitesHealed'>
}

/** Cuts or heals links between sites. Returns false if nothing changed. Usable without a full `Topology`. */
export function cutSites(
  { kernel, network, codes }: SiteTopology,
  pairs: readonly DirectedPair[],
  cut: boolean,
): boolean {
  const changed = pairs.filter(([from, to]) => (network.siteCuts[from * network.sites.length + to] === 1) !== cut)
  for (const [from, to] of changed) {
    setSiteCut(network, kernel.now, from, to, cut)
    recordEvent(kernel, cut ? codes.SitesCut : codes.SitesHealed, from, to)
  }
  return changed.length > 0
}

function setIsolated(topology: Topology, machine: number, cut: boolean): Refusal | null {
  const others = [...topology.kernel.processes.keys()].filter(other => other !== machine)
  const pairs = others.flatMap(other => bothWays(machine, other))
  return cutEndpoints(topology, pairs, cut)
    ? null
    : refuse(cut ? 'already-isolated' : 'not-isolated', topology.network.endpoints[machine].name)
}

/** Cuts or heals links between endpoints. Returns false if nothing changed. */
function cutEndpoints(
  { kernel, network, codes, firstId }: Topology,
  pairs: readonly DirectedPair[],
  cut: boolean,
): boolean {
  const changed = pairs.filter(
    ([from, to]) => (network.endpointCuts[from * network.endpoints.length + to] === 1) !== cut,
  )
  for (const [from, to] of changed) {
    setEndpointCut(network, kernel.now, from, to, cut)
    recordEvent(kernel, cut ? codes.LinkCut : codes.LinkHealed, from + firstId, to + firstId)
  }
  return changed.length > 0
}

/** Compares with the link in the scenario's description. */
function isWorseThanNormal(
  { sites, endpoints, links }: Network,
  { from, to, latency, jitter = 0, loss = 0 }: Delay,
): boolean {
  const [fromSite, toSite] = [from, to].map(name =>
    sites.includes(name) ? sites.indexOf(name) : (endpoints.find(e => e.name === name)?.site ?? 0),
  )
  const normal = links[fromSite * sites.length + toSite]
  return latency > normal.latency || jitter > normal.jitter || loss > normal.loss
}

function setDelay(topology: Topology, { from, to, latency, jitter, loss, oneWay }: Delay): Refusal | null {
  const { network, delayDefaults = { jitter: 0, loss: 0 } } = topology
  const { sites, endpoints } = network
  if (from === to && !sites.includes(from)) return refuse('same-place', from)
  // A site stands for all its endpoints.
  const endpointsOf = (name: string) => {
    const site = sites.indexOf(name)
    return site < 0 && topology.delaysMachines
      ? [findMachine(topology, name)].filter(i => i >= 0)
      : [...endpoints.keys()].filter(i => endpoints[i].site === site)
  }
  const targets = endpointsOf(to)
  const pairs = endpointsOf(from).flatMap(source =>
    targets.flatMap((target): DirectedPair[] => (source === target ? [] : [[source, target]])),
  )
  if (pairs.length === 0) return refuse('unknown-link', `${from}–${to}`)
  const reversePairs = oneWay ? [] : pairs.map(([source, target]): DirectedPair => [target, source])
  const overrides = {
    ...delayDefaults,
    latency,
    ...(jitter === undefined ? {} : { jitter }),
    ...(loss === undefined ? {} : { loss }),
  }
  for (const [source, target] of [...pairs, ...reversePairs])
    setLinkOverride(network, source, target, { ...settingsOf(network, source, target), ...overrides })
  topology.recordDelay(
    [pairs, reversePairs].flatMap(directionPairs => directionPairs.slice(0, 1)),
    latency,
    settingsOf(network, ...pairs[0]).jitter,
  )
  return null
}
