/** Invariants of the API, leader election and the controllers. */
import { SECOND } from '../../../kernel/time.ts'
import type { ApiObjects } from '../kubernetes/api-objects.ts'
import { OUT_OF_SERVICE_TAINT, UNREACHABLE_TAINT } from '../kubernetes/node-spec.ts'
import { findToleration } from '../kubernetes/selectors.ts'
import type { PlatformState } from '../state.ts'
import { RemovalCause } from '../enums.ts'
import { createEventReader, defineInvariant, hasQuorum, sitesWithQuorum } from './invariant-helpers.ts'

/** A StatefulSet ordinal has at most one container, unless its pod was force-deleted. */
const onePerOrdinal = defineInvariant('one-per-ordinal', () => state => {
  const running = new Set<string>()
  for (const vm of state.vms) {
    for (const { pod, workload } of vm.containers) {
      if (state.workloads[workload].kind !== 'statefulset') continue
      const name = state.podNames[pod]
      if (running.has(name) && !state.forceDeletedPodNames.has(name)) return `two containers of ${name} run`
      running.add(name)
    }
  }
  return null
})

/** An ownerless pod is never replaced, and a DaemonSet never has two pods for one node. */
const noExtraPod = defineInvariant('no-extra-pod', () => {
  const readCreations = createEventReader('pod-created')
  return (state, kernel) => {
    for (const { workload } of readCreations(kernel)) {
      const { kind, name } = state.workloads[workload]
      if (kind === 'pod') return `${name} has no owner but was recreated`
      const targets = state.objects.pods.filter(pod => pod.workload === workload).map(pod => pod.ordinal)
      if (kind === 'daemonset' && new Set(targets).size < targets.length) return `${name} has two pods for one node`
    }
    return null
  }
})

/** API objects change only if there is a quorum before or after the event. */
const nothingWithoutApi = defineInvariant('nothing-without-api', () => {
  let hashWithoutQuorum: number | null = null
  return state => {
    const previous = hashWithoutQuorum
    hashWithoutQuorum = hasQuorum(state) ? null : fingerprint(state.objects)
    return previous !== null && hashWithoutQuorum !== null && hashWithoutQuorum !== previous
      ? 'API objects changed without a quorum'
      : null
  }
})

function fingerprint({ endpoints, primaryPod, replicas, pods, nodes }: ApiObjects): number {
  let hash = primaryPod | 0
  const mix = (value: number) => {
    hash = Math.imul(hash ^ value, 0x85ebca6b) ^ (hash >>> 15)
  }
  endpoints.forEach(mix)
  replicas.forEach(mix)
  for (const node of nodes) mix(2 * Number(node.registered) + Number(node.ready))
  for (const pod of pods) {
    mix(pod.id)
    mix(2 * pod.node + Number(pod.ready))
    mix(pod.deletedAt | 0)
  }
  return hash
}

/** A site learns new endpoints only while it can reach the API. */
const routesNeedApi = defineInvariant('routes-need-api', () => {
  let previous: PlatformState['routes'] = []
  return state => {
    const { routes, sites, linkCuts } = state
    const changedSite = previous.findIndex(
      (route, site) => route.servicePods !== routes[site].servicePods || route.databasePod !== routes[site].databasePod,
    )
    previous = [...routes]
    if (
      changedSite < 0 ||
      sitesWithQuorum(state).some(site => site === changedSite || linkCuts[site * sites.length + changedSite] === 0)
    )
      return null
    return `site ${sites[changedSite]} learned new endpoints without reaching the API`
  }
})

/** A new leader waits for a full lease duration, counted from the last renewal and from its own boot. */
const leaderWaitsForLease = defineInvariant('leader-waits-for-lease', () => {
  const readers = [createEventReader('controller-elected'), createEventReader('scheduler-elected')]
  const renewedAt = [0, 0]
  return (state, kernel) => {
    for (const [component, readElections] of readers.entries()) {
      const lease = state.leaderLeases[component]
      for (const { vm } of readElections(kernel)) {
        const waitDuration = kernel.now - Math.max(renewedAt[component], state.vms[vm].phaseStartedAt)
        if (lease.renewedAt > 0 && waitDuration < state.settings.leaderElectLeaseDuration)
          return `${state.vms[vm].name} became leader after only ${waitDuration / SECOND} s`
      }
      renewedAt[component] = lease.renewedAt
    }
    return null
  }
})

/** A pod gets its whole toleration, counted from the end of the grace period and from the last change of leader. */
const evictionNotEarly = defineInvariant('eviction-not-early', () => {
  const readEvictions = createEventReader('pod-evicted')
  return (state, kernel) => {
    for (const { pod, workload, node } of readEvictions(kernel)) {
      const { tolerations } = state.podSpecs[workload]
      // Another NoExecute taint may have started the pod's timer earlier.
      const otherTaints = [...state.nodeSpecs[node].taints, OUT_OF_SERVICE_TAINT]
      if (otherTaints.some(taint => findToleration(tolerations, taint)?.tolerationSeconds)) continue
      const toleration = findToleration(tolerations, { ...UNREACHABLE_TAINT, effect: 'NoExecute' })
      const toleratedSeconds = toleration ? (toleration.tolerationSeconds ?? Infinity) : 0
      const notReadyAt = state.objects.nodes[node].leaseRenewedAt + state.settings.nodeMonitorGracePeriod
      const waitDuration = (kernel.now - Math.max(notReadyAt, state.controllerManager.startedAt)) / SECOND
      if (waitDuration < toleratedSeconds)
        return `${state.podNames[pod]} tolerates ${toleratedSeconds} s but was evicted after ${waitDuration} s`
    }
    return null
  }
})

/** One leader taints a zone's nodes no faster than the eviction rate: one per 100 s in a large, partly down zone. */
const evictionRate = defineInvariant('eviction-rate', () => {
  const readTaints = createEventReader('node-tainted')
  const lastTaints = new Map<string, { at: number; wasSlowed: boolean }>()
  return (state, kernel) => {
    for (const { node } of readTaints(kernel)) {
      const { zone } = state.nodeSpecs[node]
      const lastTaint = lastTaints.get(zone)
      const isSlowed = isLargeAndPartlyDown(state, zone)
      lastTaints.set(zone, { at: kernel.now, wasSlowed: isSlowed })
      if (lastTaint === undefined || lastTaint.at < state.controllerManager.startedAt) continue
      const minInterval =
        lastTaint.wasSlowed && isSlowed ? 100 * SECOND : Math.floor(SECOND / state.settings.nodeEvictionRate)
      if (kernel.now - lastTaint.at < minInterval)
        return `two nodes of one zone tainted within ${(kernel.now - lastTaint.at) / SECOND} s`
    }
    return null
  }
})

function isLargeAndPartlyDown({ objects, nodeSpecs }: PlatformState, zone: string): boolean {
  const nodes = objects.nodes.filter(
    (node, i) =>
      node.registered &&
      nodeSpecs[i].zone === zone &&
      !nodeSpecs[i].labels.has('node.kubernetes.io/exclude-disruption'),
  )
  const notReady = nodes.filter(node => !node.ready).length
  return nodes.length > 50 && notReady < nodes.length && notReady * 100 >= nodes.length * 55
}

/** The pods of a deleted Node are removed no sooner than 40 s after the deletion. */
const orphansQuarantined = defineInvariant('orphans-quarantined', () => {
  const [readDeletions, readRemovals] = [createEventReader('node-deleted'), createEventReader('pod-gone')]
  const orphanedAt = new Map<number, number>()
  return (state, kernel) => {
    for (const { node } of readDeletions(kernel))
      for (const pod of state.objects.pods)
        if (pod.node === node && !orphanedAt.has(pod.id)) orphanedAt.set(pod.id, kernel.now)
    const earlyRemoval = readRemovals(kernel).find(
      ({ pod, how: cause }) =>
        cause === RemovalCause.NodeDeleted && kernel.now - (orphanedAt.get(pod) ?? 0) < 40 * SECOND,
    )
    return earlyRemoval ? `${state.podNames[earlyRemoval.pod]} was removed less than 40 s after its Node` : null
  }
})

export const controllerInvariants = [
  onePerOrdinal,
  noExtraPod,
  nothingWithoutApi,
  routesNeedApi,
  leaderWaitsForLease,
  evictionNotEarly,
  evictionRate,
  orphansQuarantined,
]
