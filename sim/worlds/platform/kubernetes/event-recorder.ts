/**
 * Turns trace rows into Kubernetes Events, with the real components' messages (`kubectl get events`). Events are API
 * objects: none is recorded while the API is down, and restoring a control plane rolls them back.
 */
import { readFields } from '../../../kernel/event-table.ts'
import type { EventFields } from '../../../kernel/event-table.ts'
import { codeAt, firstKept, rowAt } from '../../../kernel/trace.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { EVENTS } from '../events/index.ts'
import { canReachApi, controlPlanesWithQuorum, siteOf } from '../reachability.ts'
import type { PlatformState } from '../state.ts'
import { ContainerStatus, findPod, PendingReason } from './api-objects.ts'
import type { KubeEvent, Pod } from './api-objects.ts'
import { volumeOf } from './volumes.ts'

type NewEvent = Pick<KubeEvent, 'type' | 'reason' | 'object' | 'message'>
type EventName = keyof typeof EVENTS
type Translator<Field extends string> = (event: EventFields<Field>, state: PlatformState) => readonly NewEvent[]

/** --event-ttl, µs. */
const EVENT_TTL = 3_600_000_000
/** Frames show only the latest events, so older ones are dropped to bound the cost of recording. */
const MAX_EVENTS = 100

const normal = (reason: string, object: string, message: string): NewEvent => ({
  type: 'Normal',
  reason,
  object,
  message,
})
const warning = (reason: string, object: string, message: string): NewEvent => ({
  type: 'Warning',
  reason,
  object,
  message,
})
const podRef = (state: PlatformState, pod: number) => `pod/${state.podNames[pod]}`
const qualifiedName = (state: PlatformState, { pod, workload }: EventFields<'pod' | 'workload'>) =>
  `${state.podSpecs[workload].namespace}/${state.podNames[pod]}`
const nodeStatus = (name: string, status: string) =>
  normal(status, `node/${name}`, `Node ${name} status is now: ${status}`)

const evicted: Translator<'pod' | 'workload'> = (event, state) => [
  normal('TaintManagerEviction', podRef(state, event.pod), `Marking for deletion Pod ${qualifiedName(state, event)}`),
]
const started: Translator<'pod' | 'workload'> = ({ pod, workload }, state) => [
  normal('Started', podRef(state, pod), `Started container ${state.workloads[workload].name}`),
]

const TRANSLATORS: { readonly [Name in EventName]?: Translator<(typeof EVENTS)[Name]['fields'][number][0]> } = {
  'node-not-ready': ({ node }, state) => [
    nodeStatus(state.nodeSpecs[node].name, 'NodeNotReady'),
    ...state.objects.pods
      .filter(pod => pod.node === node && pod.containerStatus === ContainerStatus.Ready && pod.deletedAt < 0)
      .map(pod => warning('NodeNotReady', podRef(state, pod.id), 'Node is not ready')),
  ],
  'node-ready': ({ node }, state) => [nodeStatus(state.nodeSpecs[node].name, 'NodeReady')],
  'pod-evicted': evicted,
  'taint-not-tolerated': evicted,
  'pod-created': ({ pod, workload }, state) => {
    const { kind, name } = state.workloads[workload]
    const message = `create Pod ${state.podNames[pod]} in StatefulSet ${name} successful`
    return kind === 'statefulset' ? [normal('SuccessfulCreate', `statefulset/${name}`, message)] : []
  },
  'pod-bound': (event, state) => {
    const message = `Successfully assigned ${qualifiedName(state, event)} to ${state.nodeSpecs[event.node].name}`
    return [normal('Scheduled', podRef(state, event.pod), message)]
  },
  'pod-pending': (event, state) => {
    const pod = findPod(state.objects, event.pod)
    if (pod?.pendingReason === PendingReason.VolumeAttached)
      return [warning('FailedAttachVolume', podRef(state, pod.id), multiAttachError(state, pod))]
    return pod?.schedulingError ? [warning('FailedScheduling', podRef(state, pod.id), pod.schedulingError)] : []
  },
  'container-started': started,
  'container-crashed': (event, state) =>
    canReachApi(state, siteOf(state, state.vms[state.nodes[event.node]])) ? started(event, state) : [],
  'container-stopped': ({ pod, workload }, state) => [
    normal('Killing', podRef(state, pod), `Stopping container ${state.workloads[workload].name}`),
  ],
}

const EVENT_NAMES = Object.keys(EVENTS) as EventName[]

/** Records the Events for the rows added to the simulator's event log (`trace`) since the last call. */
export function recordKubeEvents(state: PlatformState, { now, trace }: Kernel): void {
  for (let row = Math.max(state.nextEventRow, firstKept(trace)); row < trace.count; row++) {
    const name = EVENT_NAMES[codeAt(trace, row)]
    const translate = TRANSLATORS[name]
    if (translate === undefined || controlPlanesWithQuorum(state).length === 0) continue
    const fields = readFields<(typeof EVENTS)[EventName]['fields']>(EVENTS[name], rowAt(trace, row).fields)
    for (const event of translate(fields, state)) state.objects.events = append(state.objects.events, event, now)
  }
  state.nextEventRow = trace.count
}

function multiAttachError(state: PlatformState, waiting: Pod): string {
  const volume = volumeOf(state, waiting)
  const users = state.objects.pods.filter(pod => pod.node === volume?.attachedNode && volumeOf(state, pod) === volume)
  const detail =
    users.length > 0
      ? `Volume is already used by pod(s) ${users.map(pod => state.podNames[pod.id]).join(', ')}`
      : "Volume is already exclusively attached to one node and can't be attached to another"
  return `Multi-Attach error for volume "${state.workloads[waiting.workload].name}" ${detail}`
}

/** A repeated event moves to the end of the list with a higher count. */
function append(events: readonly KubeEvent[], { type, reason, object, message }: NewEvent, now: number): KubeEvent[] {
  const recent = events.filter(event => now - event.lastAt < EVENT_TTL)
  const previous = recent.find(event => event.reason === reason && event.object === object && event.message === message)
  if (previous) recent.splice(recent.indexOf(previous), 1)
  recent.push({
    type,
    reason,
    object,
    message,
    count: (previous?.count ?? 0) + 1,
    firstAt: previous?.firstAt ?? now,
    lastAt: now,
  })
  return recent.slice(-MAX_EVENTS)
}
