/**
 * Inspects a simulated cluster after a site loss: why each workload lacks pods, and which results are
 * uncertain because pods compete for nodes. In the model, node indexes and timestamps are -1 when unset.
 */
import { groupPods, isBound, isTerminating, PENDING_REASON_NAMES } from '../worlds/platform/kubernetes/api-objects.ts'
import type { Pod } from '../worlds/platform/kubernetes/api-objects.ts'
import { filterNodes } from '../worlds/platform/kubernetes/scheduler/filters.ts'
import { createSnapshot } from '../worlds/platform/kubernetes/scheduler/snapshot.ts'
import { isRunning, vmOfNode } from '../worlds/platform/reachability.ts'
import type { PlatformState } from '../worlds/platform/state.ts'
import type { Cause } from './causes.ts'
import { caveatsWhere } from './caveats.ts'
import type { Caveat } from './caveats.ts'
import type { ServingPodStats, SiteLossSimulation } from './site-loss.ts'
import type { Workload } from './types.ts'

const PENDING_CAUSES: Record<(typeof PENDING_REASON_NAMES)[number], Cause | undefined> = {
  'none': undefined,
  'no-node': 'no-node',
  'hardware': 'no-node',
  'no-label': 'no-node',
  'node-affinity': 'no-node',
  'volume-zone': 'volume-zone',
  'volume-attached': 'fencing',
  'spread': 'spread',
  'resources': 'resources',
  'pod-affinity': 'affinity',
  'pod-anti-affinity': 'affinity',
}

const podsByWorkload = ({ engine, workloadIndexes }: SiteLossSimulation) => [
  ...groupPods(engine.state.objects, 'workload', workloadIndexes).values(),
]

/** What keeps each workload's pods from returning, if anything does. */
export function findObstacles(simulation: SiteLossSimulation): (Cause | undefined)[] {
  return podsByWorkload(simulation).map(pods => obstacleOf(simulation.engine.state, pods))
}

function obstacleOf(state: PlatformState, pods: readonly Pod[]): Cause | undefined {
  if (!state.apiUp) return 'api'
  const podsOnStoppedNodes = pods.filter(pod => isBound(pod) && !isRunning(vmOfNode(state, pod.node)))
  const unevictedPod = podsOnStoppedNodes.find(pod => !isTerminating(pod))
  if (unevictedPod) return state.objects.nodes[unevictedPod.node].taintedAt < 0 ? 'evictions-stopped' : 'toleration'
  const pending = pods.map(pod => PENDING_CAUSES[PENDING_REASON_NAMES[pod.pendingReason]]).find(Boolean)
  return pending ?? (podsOnStoppedNodes.length > 0 ? 'fencing' : undefined)
}

/**
 * The caveats of each workload whose result depends on competition for nodes:
 * - `preemption`: a Pending pod could evict pods of lower priority, which the model does not simulate.
 * - `contention`: its replacements found room, but other pods could have been scheduled there first.
 *
 * `i` and `competitor` are positions in `workloads`. The model has its own order, given by `workloadIndexes`.
 */
export function findContentionCaveats(
  simulation: SiteLossSimulation,
  workloads: readonly Workload[],
  podStats: readonly ServingPodStats[],
): Caveat[][] {
  const { state } = simulation.engine
  const caveats = workloads.map((): Caveat[] => [])
  const positionByModelIndex = new Map(simulation.workloadIndexes.map((index, i) => [index, i]))
  const lowestPriority = Math.min(...workloads.map(workload => workload.priority))
  const rescheduledWorkloads = new Set(
    [...workloads.keys()].filter(i => podStats[i].servingAtEnd > podStats[i].servingAfterLoss),
  )
  const flagCompetitor = (competitor: number, priority: number, isCompeting: boolean) =>
    caveats[competitor].push(
      ...caveatsWhere({
        preemption: workloads[competitor].priority < priority,
        contention: isCompeting && rescheduledWorkloads.has(competitor),
      }),
    )
  /** The other workloads whose pods count in this one's placement rules. */
  function competitorsOf(i: number): number[] {
    const { spread, podAffinity, podAntiAffinity, existingAntiAffinity } = state.podSpecs[simulation.workloadIndexes[i]]
    return [...spread, ...podAffinity, ...podAntiAffinity, ...existingAntiAffinity]
      .flatMap(term => term.workloads.flatMap(index => positionByModelIndex.get(index) ?? []))
      .filter(competitor => competitor !== i)
  }
  let highestUnschedulablePriority = -Infinity
  for (const [i, pods] of podsByWorkload(simulation).entries()) {
    const pending = pods.filter(pod => !isBound(pod))
    // Only workloads that lost pods with the site, and that have Pending ones, wait for room.
    if (!state.apiUp || pending.length === 0 || podStats[i].servingAfterLoss === podStats[i].servingBefore) continue
    const { priority } = workloads[i]
    if (pending.some(pod => /Insufficient|Too many pods/.test(pod.schedulingError))) {
      highestUnschedulablePriority = Math.max(highestUnschedulablePriority, priority)
      if (priority > lowestPriority) caveats[i].push('preemption')
    }
    for (const competitor of competitorsOf(i)) flagCompetitor(competitor, priority, true)
  }
  for (const i of rescheduledWorkloads)
    if (competitorsOf(i).some(competitor => rescheduledWorkloads.has(competitor))) caveats[i].push('contention')
  // Some pod is Pending for lack of resources, so it competes with every workload that requests CPU or memory.
  if (highestUnschedulablePriority > -Infinity) {
    for (const [i, index] of simulation.workloadIndexes.entries())
      flagCompetitor(
        i,
        highestUnschedulablePriority,
        state.podSpecs[index].milliCpu + state.podSpecs[index].memoryBytes > 0,
      )
  }
  if (rescheduledWorkloads.size > 1 || highestUnschedulablePriority > -Infinity)
    for (const i of findWorkloadsWithoutSpareRoom(simulation, [...rescheduledWorkloads])) caveats[i].push('contention')
  return caveats
}

/** The workloads for which no node has room left: their replacements might not fit if the others land elsewhere. */
function findWorkloadsWithoutSpareRoom(
  { engine: { state }, workloadIndexes }: SiteLossSimulation,
  candidates: readonly number[],
): number[] {
  const snapshot = createSnapshot(state)
  return candidates.filter(i => {
    // Spread and anti-affinity are dropped, because they would reject nodes that do have room.
    const spec = { ...state.podSpecs[workloadIndexes[i]], spread: [], podAntiAffinity: [], existingAntiAffinity: [] }
    return filterNodes(snapshot, { workload: workloadIndexes[i], spec, volumeSite: -1 }).feasible.length === 0
  })
}
