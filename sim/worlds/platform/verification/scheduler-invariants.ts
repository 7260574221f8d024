/**
 * Checks the scheduler against a naive restatement of its filters, which scans every pod and uses neither the snapshot
 * nor the work queue. The two share only label and taint matching.
 */
import { findPod, type Pod } from '../kubernetes/api-objects.ts'
import { ElectedComponent } from '../kubernetes/controller-state.ts'
import { currentTaints } from '../kubernetes/node-spec.ts'
import { matchesNodeAffinity, type PodSpec, type TopologyTerm } from '../kubernetes/pod-spec.ts'
import { findUntoleratedTaint, matchesNodeSelector } from '../kubernetes/selectors.ts'
import { claimIndex, volumeOf } from '../kubernetes/volumes.ts'
import { activeLeader, siteOf } from '../reachability.ts'
import type { PlatformState } from '../state.ts'
import { createEventReader, defineInvariant } from './invariant-helpers.ts'

/** A pod considered for a node, given the pods that are already bound. */
interface Binding {
  readonly state: PlatformState
  readonly pod: Pod
  readonly spec: PodSpec
  readonly node: number
  readonly others: readonly Pod[]
}

const bindingPassesFilters = defineInvariant('binding-passes-filters', () => {
  const [readBindings, readRemovals] = [createEventReader('pod-bound'), createEventReader('pod-gone')]
  return (state, kernel) => {
    const bound = readBindings(kernel).flatMap(({ pod }) => findPod(state.objects, pod) ?? [])
    // A pod that satisfied an affinity may have been removed later in the same pass.
    const somePodWasRemoved = readRemovals(kernel).length > 0
    for (const [i, pod] of bound.entries()) {
      const violatedRule = findBrokenRule(
        state,
        pod,
        pod.node,
        // The pods that were bound before this one: it and the later bindings of this pass are left out.
        boundPods(state).filter(other => !bound.includes(other, i)),
      )
      if (violatedRule === undefined || (violatedRule === 'pod affinity' && somePodWasRemoved)) continue
      return `binding ${state.podNames[pod.id]} to ${state.nodeSpecs[pod.node].name} violates ${violatedRule}`
    }
    return null
  }
})

/** Once the control loops are idle, no Pending pod fits any node. */
const pendingFitsNowhere = defineInvariant('pending-fits-nowhere', () => {
  let wasBusy = false
  return state => {
    const becameIdle = wasBusy && state.workQueue === null
    wasBusy = state.workQueue !== null
    if (!becameIdle || activeLeader(state, ElectedComponent.Scheduler) === null) return null
    const otherPods = boundPods(state)
    for (const pod of state.objects.pods.filter(({ node }) => node < 0)) {
      const fittingNode = state.nodeSpecs.find((_, node) => findBrokenRule(state, pod, node, otherPods) === undefined)
      if (fittingNode) return `${state.podNames[pod.id]} is Pending although it fits ${fittingNode.name}`
    }
    return null
  }
})

export const schedulerInvariants = [bindingPassesFilters, pendingFitsNowhere]

const RULES: Readonly<Record<string, (binding: Binding) => boolean>> = {
  'node registration': ({ state, node }) => state.objects.nodes[node].registered,
  // The `ordinal` of a DaemonSet pod is the node that it was created for.
  'its DaemonSet target': ({ state, pod, node }) =>
    state.workloads[pod.workload].kind !== 'daemonset' || pod.ordinal === node,
  'a taint': toleratesTaints,
  'node affinity': ({ state, spec, node }) => matchesNodeAffinity(spec, state.nodeSpecs[node]),
  'node capacity': fitsResources,
  'volume affinity': reachesVolume,
  'topology spread': binding => binding.spec.spread.every(constraint => respectsSkew(binding, constraint)),
  'pod anti-affinity': respectsAntiAffinity,
  'pod affinity': respectsAffinity,
}

function findBrokenRule(state: PlatformState, pod: Pod, node: number, others: readonly Pod[]): string | undefined {
  const binding = { state, pod, spec: state.podSpecs[pod.workload], node, others }
  return Object.keys(RULES).find(name => !RULES[name](binding))
}

const boundPods = ({ objects }: PlatformState) =>
  objects.pods.filter(pod => pod.node >= 0 && objects.nodes[pod.node].registered)

const domainOf = (state: PlatformState, node: number, term: TopologyTerm) =>
  state.nodeSpecs[node].labels.get(term.topologyKey)

const shareDomain = (state: PlatformState, a: number, b: number, term: TopologyTerm) =>
  domainOf(state, a, term) !== undefined && domainOf(state, a, term) === domainOf(state, b, term)

function toleratesTaints({ state, spec, node }: Binding): boolean {
  return !findUntoleratedTaint(currentTaints(state.nodeSpecs[node], state.objects.nodes[node]), spec.tolerations)
}

function fitsResources({ state, spec, node, others }: Binding): boolean {
  const { allocatable } = state.nodeSpecs[node]
  const specs = [spec, ...others.filter(other => other.node === node).map(other => state.podSpecs[other.workload])]
  const fits = (resource: 'milliCpu' | 'memoryBytes') =>
    spec[resource] === 0 || specs.reduce((sum, podSpec) => sum + podSpec[resource], 0) <= allocatable[resource]
  return specs.length <= allocatable.pods && fits('milliCpu') && fits('memoryBytes')
}

function reachesVolume({ state, pod, node }: Binding): boolean {
  // -1: the volume can be mounted on any site.
  const site = volumeOf(state, pod)?.site ?? -1
  const affinity = state.workloads[pod.workload].persistentVolumes?.[claimIndex(state, pod)]?.nodeAffinity
  if (site >= 0 && site !== siteOf(state, state.vms[state.nodes[node]])) return false
  return affinity === undefined || matchesNodeSelector(affinity.required, state.nodeSpecs[node])
}

function respectsSkew(binding: Binding, constraint: PodSpec['spread'][number]): boolean {
  const { state, pod, spec, others } = binding
  const eligibleNodes = [...state.nodes.keys()].filter(
    node =>
      state.objects.nodes[node].registered &&
      spec.spread.every(term => domainOf(state, node, term) !== undefined) &&
      (constraint.nodeAffinityPolicy === 'Ignore' || matchesNodeAffinity(spec, state.nodeSpecs[node])) &&
      (constraint.nodeTaintsPolicy !== 'Honor' || toleratesTaints({ ...binding, node })),
  )
  if (!eligibleNodes.includes(binding.node)) return false
  const countedPods = others.filter(
    other => other.deletedAt < 0 && constraint.workloads.includes(other.workload) && eligibleNodes.includes(other.node),
  )
  const countAround = (node: number) =>
    countedPods.filter(other => shareDomain(state, node, other.node, constraint)).length
  const domainCount = new Set(eligibleNodes.map(node => domainOf(state, node, constraint))).size
  const minimum = domainCount < (constraint.minDomains ?? 1) ? 0 : Math.min(...eligibleNodes.map(countAround))
  return countAround(binding.node) + Number(constraint.workloads.includes(pod.workload)) - minimum <= constraint.maxSkew
}

function respectsAntiAffinity({ state, pod, node, others }: Binding): boolean {
  return others.every(other => {
    const hasAntiAffinity = (a: Pod, b: Pod) =>
      state.podSpecs[a.workload].podAntiAffinity.some(
        term => term.workloads.includes(b.workload) && shareDomain(state, node, other.node, term),
      )
    return !hasAntiAffinity(pod, other) && !hasAntiAffinity(other, pod)
  })
}

function respectsAffinity({ state, pod, spec: { podAffinity }, node, others }: Binding): boolean {
  const partners = (term: TopologyTerm) =>
    others.filter(other => term.workloads.includes(other.workload) && domainOf(state, other.node, term) !== undefined)
  const isFirstOfGroup = podAffinity.every(term => term.workloads.includes(pod.workload) && partners(term).length === 0)
  return podAffinity.every(term =>
    isFirstOfGroup
      ? domainOf(state, node, term) !== undefined
      : partners(term).some(other => shareDomain(state, node, other.node, term)),
  )
}
