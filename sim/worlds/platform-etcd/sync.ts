/**
 * Keeps etcd and the platform in step. Each member stops, starts and moves with its control-plane VM, and link cuts
 * apply to both. API writes go to etcd, and the API is up only where etcd would acknowledge a write.
 */
import { nestedKernel, runNested, type Nest } from '../../kernel/nest.ts'
import { setSiteCut } from '../../kernel/network.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { canAcknowledgeWritesVia } from '../etcd/clients/availability.ts'
import { imageOf, type DiskImage } from '../etcd/member/datadir.ts'
import type { EtcdState } from '../etcd/state.ts'
import { cloneObjects } from '../platform/disk-copies.ts'
import { Code } from '../platform/events/index.ts'
import type { ApiObjects } from '../platform/kubernetes/api-objects.ts'
import { enqueueAll } from '../platform/kubernetes/work-queue.ts'
import { isRunning, siteOf } from '../platform/reachability.ts'
import { VmPhase, type DiskCopy, type DiskContents, type PlatformState } from '../platform/state.ts'
import { accumulateTraffic } from '../platform/traffic.ts'
import { refreshAvailability } from '../platform/world.ts'
import { leaderRevisionOf, moveControlPlane, startControlPlane, stopControlPlane, writeThrough } from './store.ts'

/** What a backup or replica (`DiskCopy`) of a control plane holds: its member's disk, and the API objects then. */
interface ControlPlaneImage {
  readonly disk: DiskImage
  readonly objects: ApiObjects
  readonly revision: number
}

interface SyncedVm {
  running: boolean
  site: number
  /** Replaced on each API write, so comparing it detects one. */
  data: DiskContents
  copies: readonly DiskCopy[]
  /** One image for each of `copies`. */
  images: readonly ControlPlaneImage[]
  /** The image being booted; null for the VM's own disk. */
  bootImage: ControlPlaneImage | null
}

export interface PlatformEtcdState {
  readonly platform: PlatformState
  readonly store: EtcdState
  /** Offsets that keep the store's timer kinds, process ids and event codes apart from the platform's. */
  readonly storeOffsets: Nest
  readonly syncedVms: SyncedVm[]
  /** The platform's `linkCuts` as last passed to the store. */
  syncedLinkCuts: readonly number[]
  /** Counts the events that may have changed the platform, so that invariants can skip the others. */
  platformChangeCount: number
  revision: number
  /** Revisions lost in all rollbacks. */
  lostWrites: number
  restoredImages: readonly ControlPlaneImage[]
}

export function syncStore(state: PlatformEtcdState, kernel: Kernel): void {
  state.platformChangeCount++
  runNested(kernel, state.storeOffsets, storeKernel => {
    syncLinks(state, storeKernel)
    for (const memberIndex of state.syncedVms.keys()) syncVm(state, storeKernel, memberIndex)
    syncWrites(state, storeKernel)
  })
  refreshServing(state, kernel)
}

function syncLinks(state: PlatformEtcdState, kernel: Kernel): void {
  const {
    platform: { linkCuts, sites },
  } = state
  if (linkCuts.every((cut, i) => cut === state.syncedLinkCuts[i])) return
  for (const [i, cut] of linkCuts.entries()) {
    if (cut !== state.syncedLinkCuts[i])
      setSiteCut(state.store.network, kernel.now, Math.floor(i / sites.length), i % sites.length, cut === 1)
  }
  state.syncedLinkCuts = linkCuts.slice()
  state.store.availability.stale = true
}

export const captureImage = (
  platformState: PlatformState,
  storeState: EtcdState,
  memberIndex: number,
): ControlPlaneImage => ({
  disk: imageOf(storeState.members[memberIndex]),
  objects: cloneObjects(platformState.objects),
  revision: storeState.members[memberIndex].store.revision,
})

/**
 * Mirrors one VM in the store: captures the member's disk for each new backup or replica, then stops, moves or starts
 * the member. A VM booted from a copy starts its member from the disk captured for that copy.
 */
function syncVm(state: PlatformEtcdState, kernel: Kernel, memberIndex: number): void {
  const { platform: platformState, store: storeState, syncedVms } = state
  const synced = syncedVms[memberIndex]
  const vm = platformState.vms[platformState.controlPlanes[memberIndex]]
  if (vm.copies !== synced.copies) {
    synced.images = vm.copies.map(
      copy => synced.images[synced.copies.indexOf(copy)] ?? captureImage(platformState, storeState, memberIndex),
    )
    synced.copies = vm.copies
  }
  if (synced.running && !isRunning(vm)) stopControlPlane(storeState, kernel, memberIndex)
  if (siteOf(platformState, vm) !== synced.site)
    moveControlPlane(storeState, memberIndex, (synced.site = siteOf(platformState, vm)))
  // The copy may have left `vm.copies` since the boot began, in which case the image found earlier is kept.
  if (vm.phase === VmPhase.Booting)
    synced.bootImage =
      vm.bootCopy === null ? null : (synced.images[synced.copies.indexOf(vm.bootCopy)] ?? synced.bootImage)
  if (!synced.running && isRunning(vm)) {
    startControlPlane(storeState, kernel, memberIndex, synced.bootImage?.disk ?? null)
    if (synced.bootImage !== null) state.restoredImages = [...state.restoredImages, synced.bootImage]
  }
  synced.running = isRunning(vm)
}

function syncWrites(
  { platform: platformState, store: storeState, syncedVms }: PlatformEtcdState,
  kernel: Kernel,
): void {
  let writerIndex = -1
  for (let i = 0; i < syncedVms.length; i++) {
    const { data } = platformState.vms[platformState.controlPlanes[i]]
    if (writerIndex < 0 && data !== syncedVms[i].data && data.writtenAt === kernel.now) writerIndex = i
    syncedVms[i].data = data
  }
  if (writerIndex >= 0) writeThrough(storeState, kernel, writerIndex)
}

/**
 * If a majority of restored disks elects a leader, the store's revision goes back. The API objects then roll back to
 * the newest restored image that is not ahead of that revision.
 */
function detectRollback(state: PlatformEtcdState, kernel: Kernel): void {
  const { platform: platformState, store: storeState, restoredImages, syncedVms } = state
  let revision = -1
  for (let i = 0; i < syncedVms.length; i++) revision = Math.max(revision, leaderRevisionOf(storeState.members[i]))
  // -1: no member is an up-to-date leader.
  if (revision < 0 || revision === state.revision) return
  const before = state.revision
  state.revision = revision
  if (revision > before) return
  const lostRevisionCount = before - revision
  state.lostWrites += lostRevisionCount
  const [oldest, ...others] = restoredImages.toSorted((a, b) => a.revision - b.revision)
  if (oldest === undefined) return
  const restored = others.findLast(image => image.revision <= revision) ?? oldest
  platformState.objects = cloneObjects(restored.objects)
  state.platformChangeCount++
  recordEvent(kernel, Code.WentBack, lostRevisionCount)
  enqueueAll(platformState, kernel)
}

export function refreshServing(state: PlatformEtcdState, kernel: Kernel): void {
  const { platform: platformState, store: storeState, storeOffsets, syncedVms } = state
  if (!storeState.hasChanged && !storeState.availability.stale) return
  storeState.hasChanged = false
  const storeKernel = nestedKernel(kernel, storeOffsets)
  const { serving: before, knowsLeader } = platformState.store!
  detectRollback(state, kernel)
  let serving = before
  for (let i = 0; i < syncedVms.length; i++) {
    const member = storeState.members[i]
    knowsLeader[i] = (member.node?.lead ?? 0) !== 0
    if (canAcknowledgeWritesVia(storeState, storeKernel, member) !== before[i]) serving = serving.with(i, !before[i])
  }
  if (serving === before) return
  state.platformChangeCount++
  accumulateTraffic(platformState, kernel)

  platformState.store = { serving, knowsLeader }
  platformState.needsRefresh = true
  if (serving.some((serves, i) => serves && !before[i])) enqueueAll(platformState, kernel)
  refreshAvailability(platformState, kernel)
}
