/**
 * Fault and repair actions on machines, sites and links, shared by the simulated systems ("worlds", such as etcd). An
 * action that cannot be applied returns a `Refusal` with the reason. Each world supplies a `Topology` that says how its
 * machines stop and start, and adds its own actions.
 */
import * as v from 'valibot'
import { micros, fraction, optionalBoolean } from '../kernel/schema.ts'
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
import { releaseWaiting, recordEvent, type Kernel, type Refusal } from '../kernel/world.ts'

type MachineActionType = 'crash' | 'restart' | 'pause' | 'resume' | 'isolate' | 'rejoin'

export type TopologyAction<K extends string> =
  /** `isolate` cuts a machine off from all other machines until `rejoin`. Clients can still reach it. */
  | ({ readonly type: MachineActionType } & Readonly<Record<K, string>>)
  | { readonly type: 'lose-site' | 'restore-site'; readonly site: string }
  | (Link & { readonly type: 'cut' | 'heal' })
  /** One-way delay from now on, µs, between two sites or inside one; both directions unless `oneWay`. */
  | (Link & { readonly type: 'delay'; readonly latency: number; readonly jitter?: number; readonly loss?: number })

interface Link {
  readonly from: string
  readonly to: string
  readonly oneWay?: boolean
}

export function topologyActionFields(
  machineField: string,
  nameSchema: v.GenericSchema,
): Readonly<Record<TopologyAction<string>['type'], v.ObjectEntries>> {
  const [machineFields, site, link] = [
    { [machineField]: nameSchema },
    { site: nameSchema },
    { from: nameSchema, to: nameSchema, oneWay: optionalBoolean },
  ]
  return {
    'crash': machineFields,
    'restart': machineFields,
    'pause': machineFields,
    'resume': machineFields,
    'isolate': machineFields,
    'rejoin': machineFields,
    'lose-site': site,
    'restore-site': site,
    'cut': link,
    'heal': link,
    'delay': { ...link, latency: micros(), jitter: v.optional(micros()), loss: v.optional(fraction()) },
  }
}

/** A world's hooks for these actions. A machine's index is both its kernel process and its network endpoint. */
export interface Topology<K extends string> {
  readonly kernel: Kernel
  readonly network: Network
  readonly machine: K
  readonly codes: Readonly<Record<'LinkCut' | 'LinkHealed' | 'SitesCut' | 'SitesHealed' | 'Paused' | 'Resumed', number>>
  /** Added to a machine's index to get its id in recorded events: 1 in worlds where id 0 means none. */
  readonly firstId: 0 | 1
  readonly stop: (machine: number, siteLost: boolean) => void
  /** Called only for a machine that is down. */
  readonly start: (machine: number) => Refusal | null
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
}

type DirectedPair = readonly [from: number, to: number]

const bothWays = (a: number, b: number): DirectedPair[] => [
  [a, b],
  [b, a],
]

export function applyTopologyAction<K extends string>(
  topology: Topology<K>,
  action: TopologyAction<K>,
): Refusal | null {
  switch (action.type) {
    case 'cut':
    case 'heal':
      return changeLink(topology, action, action.type === 'cut')
    case 'delay':
      return setDelay(topology, action)
    case 'lose-site':
    case 'restore-site':
      return changeSite(topology, action.site, action.type === 'lose-site')
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'isolate':
    case 'rejoin':
      return changeMachine(topology, action.type, (action as Record<K, string>)[topology.machine])
    default:
      return refuse('unknown-action', (action as { type: string }).type)
  }
}

type AnyTopology = Topology<string>

/** A machine's index, or -1. Endpoints past the last process are clients. */
const findMachine = ({ kernel, network }: AnyTopology, name: string) =>
  network.endpoints.findIndex((e, i) => i < kernel.processes.length && e.name === name)

function changeMachine(topology: AnyTopology, type: MachineActionType, name: string): Refusal | null {
  const { kernel } = topology
  const machine = findMachine(topology, name)
  if (machine < 0) return refuse(`unknown-${topology.machine}`, name)
  const { status } = kernel.processes[machine]
  const isDown = status === ProcessStatus.Down
  switch (type) {
    case 'isolate':
    case 'rejoin':
      return setIsolated(topology, machine, type === 'isolate')
    case 'restart':
      return isDown ? topology.start(machine) : refuse('already-up', name)
    case 'crash':
      if (isDown) return refuse('already-down', name)
      topology.stop(machine, false)
      return null
    default: {
      const pause = type === 'pause'
      if (isDown) return refuse('already-down', name)
      if ((status === ProcessStatus.Paused) === pause) return refuse(pause ? 'already-paused' : 'not-paused', name)
      // Call the world's own hook if it has one, otherwise the default.
      ;((pause ? topology.freeze : topology.thaw) ?? (m => setPaused(topology, m, pause)))(machine)
      return null
    }
  }
}

function setPaused({ kernel, codes, firstId }: AnyTopology, machine: number, pause: boolean): void {
  kernel.processes[machine].status = pause ? ProcessStatus.Paused : ProcessStatus.Up
  recordEvent(kernel, pause ? codes.Paused : codes.Resumed, machine + firstId)
  if (!pause) releaseWaiting(kernel, machine)
}

function changeSite(
  { kernel, network, isDestroyed, stop, start }: AnyTopology,
  name: string,
  lose: boolean,
): Refusal | null {
  const site = network.sites.indexOf(name)
  if (site < 0) return refuse('unknown-site', name)
  const targets = [...kernel.processes.keys()].filter(i => network.endpoints[i].site === site && !isDestroyed?.(i))
  if (isDestroyed && targets.length === 0) return refuse(lose ? 'site-already-lost' : 'destroyed', name)
  const changed = targets.filter(i => (kernel.processes[i].status !== ProcessStatus.Down) === lose)
  if (changed.length === 0) return refuse(lose ? 'site-already-lost' : 'site-already-up', name)
  for (const machine of changed) {
    if (lose) stop(machine, true)
    else start(machine)
  }
  return null
}

function changeLink(topology: AnyTopology, { from, to, oneWay }: Link, cut: boolean): Refusal | null {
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
  const pairs = oneWay ? [[fromIndex, toIndex] as const] : bothWays(fromIndex, toIndex)
  return (areSites ? cutSites : cutEndpoints)(topology, pairs, cut)
    ? null
    : refuse(cut ? 'already-cut' : 'not-cut', `${from}–${to}`)
}

type SiteTopology = Pick<AnyTopology, 'kernel' | 'network'> & {
  readonly codes: Pick<AnyTopology['codes'], 'SitesCut' | 'SitesHealed'>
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

function setIsolated(topology: AnyTopology, machine: number, cut: boolean): Refusal | null {
  const others = [...topology.kernel.processes.keys()].filter(other => other !== machine)
  const pairs = others.flatMap(other => bothWays(machine, other))
  return cutEndpoints(topology, pairs, cut)
    ? null
    : refuse(cut ? 'already-isolated' : 'not-isolated', topology.network.endpoints[machine].name)
}

/** Cuts or heals links between endpoints. Returns false if nothing changed. */
function cutEndpoints(
  { kernel, network, codes, firstId }: AnyTopology,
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

function setDelay(
  topology: AnyTopology,
  { from, to, latency, jitter, loss, oneWay }: Extract<TopologyAction<string>, { type: 'delay' }>,
): Refusal | null {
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
