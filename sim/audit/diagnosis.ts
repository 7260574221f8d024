/**
 * Inspects a simulated cluster after a site loss: why each workload lacks pods, and which results are
 * uncertain because pods compete for nodes. In the model, node indexes and timestamps are -1 when unset.
 */
import {
  groupPods,
  isBound,
  isTerminating,
  PENDING_REASON_NAMES,
  PendingReason,
  type Pod,
} from '../worlds/platform/kubernetes/api-objects.ts'
import { matchesNodeAffinity } from '../worlds/platform/kubernetes/pod-spec.ts'
import { filterNodes } from '../worlds/platform/kubernetes/scheduler/filters.ts'
import { createSnapshot } from '../worlds/platform/kubernetes/scheduler/snapshot.ts'
import { findUntoleratedTaint, matchesNodeSelector } from '../worlds/platform/kubernetes/selectors.ts'
import { isRunning, vmOfNode } from '../worlds/platform/reachability.ts'
import type { PlatformState } from '../worlds/platform/state.ts'
import type { Cause } from './causes.ts'
import { caveatsWhere, type Caveat } from './caveats.ts'
import {
  simulateFencing,
  simulateLoss,
  startSimulation,
  type Loss,
  type Order,
  type ServingPodStats,
  type SiteLossSimulation,
} from './site-loss.ts'
import type { Setup, Workload } from './types.ts'

/** One workload in one simulation. The loss is simulated several times, with different eviction orders. */
export interface SimulationResult extends ServingPodStats {
  /** What keeps pods from returning, if anything does. */
  readonly obstacle?: Cause
  /** After an operator has tainted the lost nodes out-of-service. */
  readonly servingAfterFencing: number
  readonly obstacleAfterFencing?: Cause
  /** Set if no running node could take any of its pods, whatever else happened. */
  readonly placementObstacle?: Cause
  /** Its storage stops with the site, then returns. */
  readonly waitsForStorage?: boolean
  readonly caveats: readonly Caveat[]
}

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

/** Plays one order, then the out-of-service taint. Returns one result per workload. */
export function simulateOrder(setup: Setup, loss: Loss, order: Order, isSearchCutShort: boolean) {
  const simulation = startSimulation(setup, loss, order)
  const { state } = simulation.engine
  const podStats = simulateLoss(simulation)
  const obstacles = findObstacles(simulation)
  const caveats = findContentionCaveats(simulation, setup.cluster.workloads, podStats, isSearchCutShort)
  const isBack = podStats.every(stats => stats.servingAtEnd >= Math.max(1, stats.servingBefore))
  const servingAfterFencing = isBack ? podStats.map(stats => stats.servingAtEnd) : simulateFencing(simulation)
  const obstaclesAfterFencing = findObstacles(simulation)
  const results = podStats.map((stats, i): SimulationResult => ({
    ...stats,
    obstacle: obstacles[i],
    servingAfterFencing: servingAfterFencing[i],
    obstacleAfterFencing: obstaclesAfterFencing[i],
    placementObstacle:
      servingAfterFencing[i] === 0 ? findPlacementObstacle(state, simulation.workloadIndexes[i]) : undefined,
    caveats: caveats[i],
  }))
  return { order, state, workloadIndexes: simulation.workloadIndexes, results }
}

/** The running nodes whose labels and taints suit a workload of the model, with or without an API. */
export function listSuitableNodes(state: PlatformState, workload: number) {
  const spec = state.podSpecs[workload]
  return state.nodeSpecs.filter(
    (node, i) =>
      isRunning(vmOfNode(state, i)) &&
      node.allocatable.pods > 0 &&
      matchesNodeAffinity(spec, node) &&
      !findUntoleratedTaint(node.taints, spec.tolerations),
  )
}

function findPlacementObstacle(state: PlatformState, workload: number): Cause | undefined {
  const { persistentVolumes = [] } = state.workloads[workload]
  const nodes = listSuitableNodes(state, workload)
  const isStranded = ({ nodeAffinity }: (typeof persistentVolumes)[number]) =>
    nodeAffinity && !nodes.some(node => matchesNodeSelector(nodeAffinity.required, node))
  if (persistentVolumes.length > 0 && persistentVolumes.every(isStranded)) return 'volume-zone'
  return nodes.length === 0 ? 'no-node' : undefined
}

const podsByWorkload = ({ engine, workloadIndexes }: SiteLossSimulation) => [
  ...groupPods(engine.state.objects, 'workload', workloadIndexes).values(),
]

/** What keeps each workload's pods from returning, if anything does. */
function findObstacles(simulation: SiteLossSimulation): (Cause | undefined)[] {
  return podsByWorkload(simulation).map(pods => obstacleOf(simulation.engine.state, pods))
}

function obstacleOf(state: PlatformState, pods: readonly Pod[]): Cause | undefined {
  if (!state.apiUp) return 'api'
  const podsOnStoppedNodes = pods.filter(pod => isBound(pod) && !isRunning(vmOfNode(state, pod.node)))
  const unevictedPod = podsOnStoppedNodes.find(pod => !isTerminating(pod))
  if (unevictedPod) return state.objects.nodes[unevictedPod.node].taintedAt < 0 ? 'evictions-stopped' : 'toleration'
  if (pods.some(pod => pod.pendingReason === PendingReason.Resources && pod.schedulingError.includes('free ports')))
    return 'host-port'
  const pending = pods.map(pod => PENDING_CAUSES[PENDING_REASON_NAMES[pod.pendingReason]]).find(Boolean)
  return pending ?? (podsOnStoppedNodes.length > 0 ? 'fencing' : undefined)
}

/**
 * The caveats of each workload whose result depends on competition for nodes:
 * - `preemption`: a Pending pod could evict pods of lower priority, which the model does not simulate.
 * - `contention`: its replacements found room, but other pods could have been scheduled there first.
 * - `search`: only one order was played, and its replacements have rules about other pods, or few nodes to choose from.
 *
 * `i` and `competitor` are positions in `workloads`. The model has its own order, given by `workloadIndexes`.
 */
function findContentionCaveats(
  simulation: SiteLossSimulation,
  workloads: readonly Workload[],
  podStats: readonly ServingPodStats[],
  isSearchCutShort: boolean,
): Caveat[][] {
  const { state } = simulation.engine
  const podSpecs = simulation.workloadIndexes.map(index => state.podSpecs[index])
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
    const { spread, podAffinity, podAntiAffinity, existingAntiAffinity, hostPorts } = podSpecs[i]
    const samePorts = hostPorts.map(port => ({
      workloads: simulation.workloadIndexes.filter(index => state.podSpecs[index].hostPorts.includes(port)),
    }))
    return [...spread, ...podAffinity, ...podAntiAffinity, ...existingAntiAffinity, ...samePorts]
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
    for (const [i, { milliCpu, memoryBytes }] of podSpecs.entries())
      flagCompetitor(i, highestUnschedulablePriority, milliCpu + memoryBytes > 0)
  }
  if (rescheduledWorkloads.size <= 1 && highestUnschedulablePriority === -Infinity && !isSearchCutShort) return caveats
  const countNodesWithRoom = createRoomCounter(state)
  const runningNodeCount = state.vms.filter(isRunning).length
  for (const i of rescheduledWorkloads) {
    const { spread, podAffinity, podAntiAffinity } = podSpecs[i]
    const nodeCount = countNodesWithRoom(simulation.workloadIndexes[i])
    const isConstrained =
      spread.length + podAffinity.length + podAntiAffinity.length > 0 || nodeCount < runningNodeCount / 2
    caveats[i].push(
      ...caveatsWhere({
        // With no room left, its replacements might not fit if the others land elsewhere.
        contention: nodeCount === 0 && (rescheduledWorkloads.size > 1 || highestUnschedulablePriority > -Infinity),
        search: isSearchCutShort && isConstrained,
      }),
    )
  }
  return caveats
}

/** Counts the nodes that have room for one more pod of a workload. */
function createRoomCounter(state: PlatformState): (workload: number) => number {
  const snapshot = createSnapshot(state)
  // Many workloads of a large cluster have the same needs.
  const counts = new Map<string, number>()
  return workload => {
    // These rules are dropped, because its own pods would make them reject nodes that do have room.
    const spec = {
      ...state.podSpecs[workload],
      hostPorts: [],
      spread: [],
      podAntiAffinity: [],
      existingAntiAffinity: [],
    }
    const key = JSON.stringify(spec.podAffinity.length > 0 ? workload : { ...spec, namespace: '' })
    if (!counts.has(key)) counts.set(key, filterNodes(snapshot, { workload, spec, volumeSite: -1 }).feasible.length)
    return counts.get(key)!
  }
}
