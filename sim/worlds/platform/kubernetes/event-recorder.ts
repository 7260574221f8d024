/**
 * Turns the rows of the simulator's log (`trace`) into Kubernetes Events, with the real components' messages. Events
 * are API objects: none is recorded while the API is down, and restoring a control plane rolls them back.
 */
import { readFields, type EventFields } from '../../../kernel/event-table.ts'
import { codeAt, firstRetainedRow, rowAt } from '../../../kernel/trace.ts'
import type { Kernel } from '../../../kernel/world.ts'
import { EVENTS } from '../events/index.ts'
import { canKubeletReachApi, controlPlanesWithQuorum, vmOfNode } from '../reachability.ts'
import type { PlatformState } from '../state.ts'
import { ContainerStatus, findPod, isTerminating, PendingReason, type KubeEvent, type Pod } from './api-objects.ts'
import { volumeOf } from './volumes.ts'

type NewEvent = Pick<KubeEvent, 'type' | 'reason' | 'object' | 'message'>
type EventName = keyof typeof EVENTS
type Translator<Field extends string> = (event: EventFields<Field>, state: PlatformState) => readonly NewEvent[]

/** --event-ttl, µs. */
const EVENT_TTL = 3_600_000_000
/** The UI shows only the latest events, so older ones are dropped to bound the cost of recording. */
const MAX_EVENTS = 100

const eventOfType =
  (type: NewEvent['type']) =>
  (reason: string, object: string, message: string): NewEvent => ({ type, reason, object, message })
const normalEvent = eventOfType('Normal')
const warningEvent = eventOfType('Warning')
const podRef = (state: PlatformState, pod: number) => `pod/${state.podNames[pod]}`
const qualifiedName = (state: PlatformState, { pod, workload }: EventFields<'pod' | 'workload'>) =>
  `${state.podSpecs[workload].namespace}/${state.podNames[pod]}`
const nodeStatusEvent = (name: string, status: string) =>
  normalEvent(status, `node/${name}`, `Node ${name} status is now: ${status}`)

const translateEviction: Translator<'pod' | 'workload'> = (event, state) => [
  normalEvent(
    'TaintManagerEviction',
    podRef(state, event.pod),
    `Marking for deletion Pod ${qualifiedName(state, event)}`,
  ),
]
const translateContainerStart: Translator<'pod' | 'workload'> = ({ pod, workload }, state) => [
  normalEvent('Started', podRef(state, pod), `Started container ${state.workloads[workload].name}`),
]

const TRANSLATORS: { readonly [Name in EventName]?: Translator<(typeof EVENTS)[Name]['fields'][number][0]> } = {
  'node-not-ready': ({ node }, state) => [
    nodeStatusEvent(state.nodeSpecs[node].name, 'NodeNotReady'),
    ...state.objects.podsByNode[node]
      .filter(pod => pod.containerStatus === ContainerStatus.Ready && !isTerminating(pod))
      .map(pod => warningEvent('NodeNotReady', podRef(state, pod.id), 'Node is not ready')),
  ],
  'node-ready': ({ node }, state) => [nodeStatusEvent(state.nodeSpecs[node].name, 'NodeReady')],
  'pod-evicted': translateEviction,
  'taint-not-tolerated': translateEviction,
  'pod-created': ({ pod, workload }, state) => {
    const { kind, name } = state.workloads[workload]
    const message = `create Pod ${state.podNames[pod]} in StatefulSet ${name} successful`
    return kind === 'statefulset' ? [normalEvent('SuccessfulCreate', `statefulset/${name}`, message)] : []
  },
  'pod-bound': (event, state) => {
    const message = `Successfully assigned ${qualifiedName(state, event)} to ${state.nodeSpecs[event.node].name}`
    return [normalEvent('Scheduled', podRef(state, event.pod), message)]
  },
  'pod-pending': (event, state) => {
    const pod = findPod(state.objects, event.pod)
    if (pod?.pendingReason === PendingReason.VolumeAttached)
      return [warningEvent('FailedAttachVolume', podRef(state, pod.id), multiAttachError(state, pod))]
    return pod?.schedulingError ? [warningEvent('FailedScheduling', podRef(state, pod.id), pod.schedulingError)] : []
  },
  'container-started': translateContainerStart,
  'container-crashed': (event, state) =>
    canKubeletReachApi(state, vmOfNode(state, event.node)) ? translateContainerStart(event, state) : [],
  'container-stopped': ({ pod, workload }, state) => [
    normalEvent('Killing', podRef(state, pod), `Stopping container ${state.workloads[workload].name}`),
  ],
}

const EVENT_NAMES = Object.keys(EVENTS) as EventName[]

/** Records the Events for the rows added to the trace since the last call. */
export function recordKubeEvents(state: PlatformState, { now, trace }: Kernel): void {
  for (let row = Math.max(state.nextEventRow, firstRetainedRow(trace)); row < trace.count; row++) {
    const name = EVENT_NAMES[codeAt(trace, row)]
    const translate = TRANSLATORS[name]
    if (translate === undefined || controlPlanesWithQuorum(state).length === 0) continue
    const fields = readFields<(typeof EVENTS)[EventName]['fields']>(EVENTS[name], rowAt(trace, row).fields)
    for (const event of translate(fields, state)) state.objects.events = appendEvent(state.objects.events, event, now)
  }
  state.nextEventRow = Math.max(state.nextEventRow, trace.count)
}

function multiAttachError(state: PlatformState, waitingPod: Pod): string {
  const volume = volumeOf(state, waitingPod)
  const podsUsingVolume = state.objects.pods.filter(
    pod => pod.node === volume?.attachedNode && volumeOf(state, pod) === volume,
  )
  const detail =
    podsUsingVolume.length > 0
      ? `Volume is already used by pod(s) ${podsUsingVolume.map(pod => state.podNames[pod.id]).join(', ')}`
      : "Volume is already exclusively attached to one node and can't be attached to another"
  return `Multi-Attach error for volume "${state.workloads[waitingPod.workload].name}" ${detail}`
}

/** A repeated event moves to the end of the list with a higher count. */
function appendEvent(
  events: readonly KubeEvent[],
  { type, reason, object, message }: NewEvent,
  now: number,
): KubeEvent[] {
  const unexpiredEvents = events.filter(event => now - event.lastAt < EVENT_TTL)
  const previous = unexpiredEvents.find(
    event => event.reason === reason && event.object === object && event.message === message,
  )
  if (previous) unexpiredEvents.splice(unexpiredEvents.indexOf(previous), 1)
  unexpiredEvents.push({
    type,
    reason,
    object,
    message,
    count: (previous?.count ?? 0) + 1,
    firstAt: previous?.firstAt ?? now,
    lastAt: now,
  })
  return unexpiredEvents.slice(-MAX_EVENTS)
}
