/**
 * The Deployment, StatefulSet and DaemonSet controllers. A Deployment replaces a Terminating pod at once. The other
 * two wait until its object is gone, because its container may still be running. Nothing replaces an ownerless pod.
 */
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { Code } from '../events/index.ts'
import type { PlatformState } from '../state.ts'
import { isBound, isTerminating, type Pod } from './api-objects.ts'
import { currentTaints } from './node-spec.ts'
import { matchesNodeAffinity } from './pod-spec.ts'
import { createPod, deletePod } from './pods.ts'
import { findUntoleratedTaint, toleratedSeconds } from './selectors.ts'
import { enqueuePod } from './work-queue.ts'

export function syncWorkloads(state: PlatformState, kernel: Kernel, workloads: readonly number[]): void {
  for (const workload of workloads) {
    const pods = [...state.objects.podsByWorkload[workload]]
    const { kind } = state.workloads[workload]
    if (kind === 'deployment') syncDeployment(state, kernel, workload, pods)
    else if (kind === 'statefulset') syncStatefulSet(state, kernel, workload, pods)
    else if (kind === 'daemonset') syncDaemonSet(state, kernel, workload, pods)
  }
}

export function daemonNodes({ objects, nodeSpecs, podSpecs }: PlatformState, workload: number): number[] {
  const spec = podSpecs[workload]
  return [...nodeSpecs.keys()].filter(
    node =>
      objects.nodes[node].registered &&
      matchesNodeAffinity(spec, nodeSpecs[node]) &&
      !findUntoleratedTaint(currentTaints(nodeSpecs[node], objects.nodes[node]), spec.tolerations),
  )
}

/** Rolls out with maxSurge 1 and maxUnavailable 0: an old pod is deleted only once the new ones are ready. */
function syncDeployment(state: PlatformState, kernel: Kernel, workload: number, pods: readonly Pod[]): void {
  const { replicas, generations } = state.objects
  const isOutdated = (pod: Pod) => pod.generation !== generations[workload]
  const activePods = pods.filter(pod => !isTerminating(pod))
  const outdatedPods = activePods.filter(isOutdated)
  const missingCount = replicas[workload] + (outdatedPods.length > 0 ? 1 : 0) - activePods.length
  if (missingCount > 0) {
    // Half of the missing pods per pass: like the real controller's batches, n pods take about log2(n) rounds.
    for (let i = 0; i < missingCount / 2; i++) addPod(state, kernel, workload, 0)
  } else if (missingCount < 0) {
    for (const pod of inDeletionOrder(activePods, activePods).slice(0, -missingCount)) deletePod(state, kernel, pod)
  } else if (outdatedPods.length > 0 && activePods.every(pod => pod.ready || isOutdated(pod))) {
    deletePod(state, kernel, inDeletionOrder(outdatedPods, activePods)[0])
  }
}

/**
 * Unscheduled pods first, then unready ones, then those with the most replicas on their node, then the newest
 * (ActivePodsWithRanks). Zones play no part, and ranks are computed once, so a scale-down can empty a zone.
 */
function inDeletionOrder(pods: readonly Pod[], replicas: readonly Pod[]): Pod[] {
  const rank = (pod: Pod) => (!isBound(pod) ? 0 : pod.ready ? 2 : 1)
  const countOnNode = ({ node }: Pod) => replicas.filter(replica => replica.node === node).length
  return pods.toSorted((a, b) => rank(a) - rank(b) || countOnNode(b) - countOnNode(a) || b.id - a.id)
}

/**
 * Under OrderedReady, an ordinal is created only when all lower ordinals are ready. A database's operator creates its
 * pods itself, in any order.
 */
function syncStatefulSet(state: PlatformState, kernel: Kernel, workload: number, pods: readonly Pod[]): void {
  const replicas = state.objects.replicas[workload]
  const isOrdered =
    state.workloads[workload].podManagementPolicy !== 'Parallel' && workload !== state.database?.workload
  const byOrdinal = new Map(pods.map(pod => [pod.ordinal, pod]))
  const ordinals = Array.from({ length: replicas }, (_, ordinal) => ordinal)
  // The database's operator scales down by removing replicas, never the primary.
  if (workload === state.database?.workload && replicas > 0 && state.objects.primaryOrdinal >= replicas)
    ordinals[replicas - 1] = state.objects.primaryOrdinal
  for (const ordinal of ordinals) {
    const pod = byOrdinal.get(ordinal)
    if (pod === undefined) addPod(state, kernel, workload, ordinal)
    if (isOrdered && !pod?.ready) return
  }
  // Nor does it remove any during a failover, which could leave the old primary without a successor.
  if (workload === state.database?.workload && state.objects.isFailingOver) return
  const surplusPods = pods.filter(pod => !ordinals.includes(pod.ordinal)).toSorted((a, b) => b.ordinal - a.ordinal)
  for (const pod of isOrdered ? surplusPods.slice(0, 1) : surplusPods)
    if (!isTerminating(pod)) deletePod(state, kernel, pod)
}

/** The `ordinal` of a DaemonSet pod is the index of the node that it was created for. */
function syncDaemonSet(state: PlatformState, kernel: Kernel, workload: number, pods: readonly Pod[]): void {
  const nodes = daemonNodes(state, workload)
  const nodesWithPod = new Set(pods.map(pod => pod.ordinal))
  state.objects.replicas[workload] = nodes.length
  for (const node of nodes) if (!nodesWithPod.has(node)) addPod(state, kernel, workload, node)
  for (const pod of pods) if (!isTerminating(pod) && !mayKeepDaemonPod(state, pod)) deletePod(state, kernel, pod)
}

/** A NoSchedule taint only prevents new pods. A pod bound to a deleted Node is left to the garbage collector. */
function mayKeepDaemonPod({ objects, nodeSpecs, podSpecs }: PlatformState, pod: Pod): boolean {
  const [object, nodeSpec, spec] = [objects.nodes[pod.ordinal], nodeSpecs[pod.ordinal], podSpecs[pod.workload]]
  if (!object.registered) return isBound(pod)
  return matchesNodeAffinity(spec, nodeSpec) && toleratedSeconds(currentTaints(nodeSpec, object), spec.tolerations) > 0
}

function addPod(state: PlatformState, kernel: Kernel, workload: number, ordinal: number): void {
  const pod = createPod(state, workload, ordinal)
  recordEvent(kernel, Code.PodCreated, pod.id, workload)
  enqueuePod(state, kernel, pod)
}
