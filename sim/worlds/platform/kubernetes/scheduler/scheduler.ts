/** Binds each Pending pod to the best node that passes the filters, or reports why none does. */
import { NOBODY } from '../../../../kernel/queue.ts'
import { recordLong } from '../../../../kernel/trace.ts'
import { recordEvent, type Kernel } from '../../../../kernel/world.ts'
import { Code } from '../../events/index.ts'
import type { PlatformState } from '../../state.ts'
import { isBound, PendingReason, type Pod } from '../api-objects.ts'
import { OUT_OF_SERVICE_TAINT, UNREACHABLE_TAINT } from '../node-spec.ts'
import type { TopologyTerm } from '../pod-spec.ts'
import { bindPod } from '../pods.ts'
import { claimIndex, volumeOf } from '../volumes.ts'
import { enqueuePod } from '../work-queue.ts'
import { filterNodes, type PodToSchedule } from './filters.ts'
import { formatFitError, type Rejection, type RejectionCounts } from './rejections.ts'
import { pickBestNode } from './scoring.ts'
import { createSnapshot, type Snapshot } from './snapshot.ts'
import { ScheduledKind, schedule } from '../../scheduled.ts'

interface Failure {
  readonly rejections: RejectionCounts
  readonly message: string
}

export function schedulePods(state: PlatformState, kernel: Kernel, changedWorkloads: ReadonlySet<number>): void {
  const hasChanged = (term: TopologyTerm) => term.workloads.some(workload => changedWorkloads.has(workload))
  const pendingPods = state.objects.unboundPods.filter(({ workload }) => {
    const { spread, podAffinity } = state.podSpecs[workload]
    return changedWorkloads.has(workload) || spread.some(hasChanged) || podAffinity.some(hasChanged)
  })
  if (pendingPods.length === 0) return
  const snapshot = createSnapshot(state)
  // Identical pods fail identically until some pod is bound.
  const failures = new Map<string, Failure>()
  for (const pod of pendingPods) {
    const podKey = `${pod.workload}/${pod.ordinal}`
    const known = failures.get(podKey)
    const rejections = known?.rejections ?? tryToBind(state, snapshot, pod)
    if (rejections === null) {
      failures.clear()
      recordEvent(kernel, Code.PodBound, pod.id, pod.workload, pod.node)
      enqueuePod(state, kernel, pod)
    } else {
      const message = known?.message ?? formatFitError(rejections, snapshot.nodes.length, state.settings.minor)
      failures.set(podKey, { rejections, message })
      reportUnschedulable(state, kernel, pod, { rejections, message }, snapshot.nodes.length)
    }
  }
  // A binding can change why other pods are Pending, but the scheduler only notices when it retries them on a timer.
  if (pendingPods.some(isBound) && state.objects.unboundPods.length > 0)
    schedule(kernel, state.settings.pendingPodRetryDelay, ScheduledKind.Resync, NOBODY, null)
}

/** Binds the pod and returns null, or returns why every node was rejected. */
export function tryToBind(state: PlatformState, snapshot: Snapshot, pod: Pod): RejectionCounts | null {
  const candidate = toPodToSchedule(state, pod)
  const { feasible, rejections } = filterNodes(snapshot, candidate)
  if (feasible.length === 0) return rejections
  bindPod(state, pod, pickBestNode(snapshot, candidate, feasible).index)
  return null
}

function toPodToSchedule(state: PlatformState, pod: Pod): PodToSchedule {
  const { kind, persistentVolumes, prefer } = state.workloads[pod.workload]
  return {
    workload: pod.workload,
    revision: kind === 'deployment' ? pod.generation : undefined,
    spec: state.podSpecs[pod.workload],
    targetNode: kind === 'daemonset' ? state.nodeSpecs[pod.ordinal].name : undefined,
    // `prefer` replays a real scheduler's choices: it gives the node of each successive binding.
    preferredNode: prefer?.[state.bindingCounts[pod.workload]],
    volumeSite: volumeOf(state, pod)?.site ?? -1,
    volumeAffinity: persistentVolumes?.[claimIndex(state, pod)]?.nodeAffinity?.required,
  }
}

function reportUnschedulable(
  state: PlatformState,
  kernel: Kernel,
  pod: Pod,
  { rejections, message }: Failure,
  nodeCount: number,
): void {
  if (message === pod.schedulingError) return
  pod.schedulingError = message
  pod.pendingReason = mainPendingReason(state, pod, rejections)
  // The 'pod-pending' event counts the nodes rejected for each of these reasons, then all others together.
  const itemizedRejections: Rejection[] = [
    UNREACHABLE_TAINT,
    OUT_OF_SERVICE_TAINT,
    'node-affinity',
    'volume',
    'spread-label',
    'spread',
  ]
  const counts = itemizedRejections.map(rejection => rejections.get(rejection) ?? 0)
  const [unreachable, outOfService, affinity, volume, label, spread] = counts
  const other = counts.reduce((rest, count) => rest - count, nodeCount)
  recordLong(
    kernel.trace,
    kernel.now,
    Code.PodPending,
    pod.id,
    pod.workload,
    pod.pendingReason,
    unreachable,
    outOfService,
    affinity,
    volume,
    label,
    spread,
    other,
  )
}

/** The one reason that the UI shows: what stopped the nodes that came closest to fitting. */
function mainPendingReason(state: PlatformState, pod: Pod, rejections: RejectionCounts): number {
  const wasRejectedFor = (...reasons: Rejection[]) => reasons.some(reason => rejections.has(reason))
  if (wasRejectedFor('pod-anti-affinity', 'existing-anti-affinity')) return PendingReason.PodAntiAffinity
  if (wasRejectedFor('pod-affinity')) return PendingReason.PodAffinity
  if (wasRejectedFor('spread')) return PendingReason.Spread
  if (wasRejectedFor('spread-label')) return PendingReason.NoLabel
  if (wasRejectedFor('volume')) return PendingReason.VolumeZone
  if (wasRejectedFor('cpu', 'memory', 'pods', 'scalar', 'ports')) return PendingReason.Resources
  if (state.workloads[pod.workload].pinned !== undefined) return PendingReason.Hardware
  return wasRejectedFor('node-affinity') ? PendingReason.NodeAffinity : PendingReason.NoNode
}
