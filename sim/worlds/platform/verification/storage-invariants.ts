/** Invariants of disks, their copies, and volumes. */
import { SECOND } from '../../../kernel/time.ts'
import { findPod, type Pod } from '../kubernetes/api-objects.ts'
import { VmPhase, type DiskCopy, type DiskContents, type PlatformState, type Recovery } from '../state.ts'
import { createEventReader, defineInvariant } from './invariant-helpers.ts'

interface DiskRecord {
  readonly data: DiskContents
  readonly site: number
}

interface CopyRecord extends DiskRecord, Pick<DiskCopy, 'kind' | 'takenAt'> {
  /** A control plane's API objects, as JSON. */
  readonly objects: string | null
}

/** A VM started from a copy has exactly what was copied, and everything written since is reported as lost. */
const rpoAsReplicated = defineInvariant('rpo-as-replicated', () => {
  let [recoveryCount, lostRequests] = [0, 0]
  // By VM index: every copy seen so far, and the disk as it was before the current event.
  const copies: CopyRecord[][] = []
  const disks: DiskRecord[] = []
  return state => {
    const violation = state.recoveries
      .slice(recoveryCount)
      .map(recovery =>
        checkRecovery(
          state,
          recovery,
          copies[recovery.vm],
          disks[recovery.vm],
          state.traffic.lostRequests - lostRequests,
        ),
      )
      .find(message => message !== null)
    recoveryCount = state.recoveries.length
    lostRequests = state.traffic.lostRequests
    for (const vm of state.vms) {
      const { site } = state.hosts[vm.host]
      disks[vm.index] = { data: vm.data, site: vm.phase === VmPhase.Running ? site : disks[vm.index].site }
      const recordedCopies = (copies[vm.index] ??= [])
      for (const { kind, takenAt, data, objects } of vm.copies) {
        if (recordedCopies.some(copy => copy.takenAt === takenAt && copy.kind === kind)) continue
        if (data.writtenRequests > vm.data.writtenRequests) return `a copy of ${vm.name} holds more than the VM had`
        recordedCopies.push({ kind, takenAt, site, data, objects: objects === null ? null : JSON.stringify(objects) })
      }
    }
    return violation ?? null
  }
})

/**
 * Checks one VM that has just booted. `before` is its disk before the boot, and `reportedLost` the number of requests
 * that the model counted as lost in this event.
 */
function checkRecovery(
  state: PlatformState,
  { vm, kind, rpo }: Recovery,
  copies: readonly CopyRecord[],
  before: DiskRecord,
  reportedLost: number,
): string | null {
  const { data, name, disk, host } = state.vms[vm]
  const isReadable = ({ site }: DiskRecord) => disk === 'stretched' || state.hosts[host].site === site
  if (kind === 'restart')
    return data === before.data && isReadable(before) ? null : `${name} restarted with a disk other than its own`
  const sources = copies.filter(
    copy =>
      copy.kind === kind &&
      (kind !== 'snapshot' || isReadable(copy)) &&
      copy.data.writtenRequests === data.writtenRequests &&
      copy.data.writtenAt === data.writtenAt,
  )
  if (sources.length === 0) return `${name} has data that was never copied`
  const actualRpo = Math.max(0, before.data.writtenAt - Math.max(...sources.map(copy => copy.takenAt)))
  if (rpo < actualRpo) return `${name} reports ${rpo / SECOND} s of lost writes instead of ${actualRpo / SECOND} s`
  if (reportedLost < before.data.writtenRequests - data.writtenRequests)
    return `requests that ${name} had written are not counted as lost`
  const objects = JSON.stringify(state.objects)
  return sources.some(copy => copy.objects === null || copy.objects === objects)
    ? null
    : `${name} was restored, but the API objects differ from those of its copy`
}

type Claimant = Pick<Pod, 'workload' | 'ordinal'>

/** A unique number for the pod's volume claim: one per StatefulSet ordinal, or one for any other workload. */
const claimId = ({ workloads }: PlatformState, { workload, ordinal }: Claimant) =>
  (workloads[workload].kind === 'statefulset' ? ordinal : 0) * workloads.length + workload

/** A pod with a zonal volume is bound, and runs, only on the site where that volume was first used. */
const volumeStaysInZone = defineInvariant('bound-volume-bound-zone', () => {
  const readBindings = createEventReader('pod-bound')
  const volumeSites = new Map<number, number>()
  return (state, kernel) => {
    const isOnWrongSite = (pod: Claimant, host: number) => {
      if (state.workloads[pod.workload].volume !== 'zone') return false
      const [claim, { site }] = [claimId(state, pod), state.hosts[host]]
      if (!volumeSites.has(claim)) volumeSites.set(claim, site)
      return volumeSites.get(claim) !== site
    }
    for (const { containers, host, name } of state.vms) {
      const misplacedContainer = containers.find(container => isOnWrongSite(container, host))
      if (misplacedContainer)
        return `${state.podNames[misplacedContainer.pod]} runs on ${name}, outside the zone of its volume`
    }
    for (const event of readBindings(kernel)) {
      const pod = findPod(state.objects, event.pod)
      if (pod && isOnWrongSite(pod, state.vms[state.nodes[event.node]].host))
        return `${state.podNames[pod.id]} is bound outside the zone of its volume`
    }
    return null
  }
})

/** A volume is force-detached only after no pod on its node has used it for six minutes (kubernetes#65392). */
const noEarlyForceDetach = defineInvariant('volume-kept', () => {
  const readDetachments = createEventReader('volume-detached')
  const lastUsedAt = new Map<number, number>()
  return (state, kernel) => {
    const attachmentId = (pod: Claimant & { node: number }) => claimId(state, pod) * state.nodes.length + pod.node
    for (const event of readDetachments(kernel)) {
      const unusedSeconds = (kernel.now - (lastUsedAt.get(attachmentId(event)) ?? 0)) / SECOND
      if (event.forced === 1 && unusedSeconds < 360)
        return `a volume of ${state.workloads[event.workload].name} was force-detached after only ${unusedSeconds} s`
    }
    for (const pod of state.objects.pods)
      if (pod.node >= 0 && state.workloads[pod.workload].volume) lastUsedAt.set(attachmentId(pod), kernel.now)
    return null
  }
})

/** Stretched storage is used only on a site that reaches another, and never on both sides of a cut. */
const stretchedNeedsTwo = defineInvariant('stretched-needs-two', () => state => {
  const { vms, hosts, sites, isSiteLost, linkCuts } = state
  const areConnected = (a: number, b: number) =>
    !isSiteLost[a] && !isSiteLost[b] && linkCuts[a * sites.length + b] === 0
  const sitesInUse = new Set<number>()
  for (const vm of vms) {
    if (vm.disk !== 'stretched' || vm.phase !== VmPhase.Running) continue
    const { site } = hosts[vm.host]
    sitesInUse.add(site)
    if (!sites.some((_, other) => other !== site && areConnected(site, other)))
      return `${vm.name} runs on an isolated site`
  }
  const [a, b] = sitesInUse
  return b !== undefined && !areConnected(a, b) ? 'stretched storage is used on both sides of a cut' : null
})

export const storageInvariants = [rpoAsReplicated, volumeStaysInZone, noEarlyForceDetach, stretchedNeedsTwo]
