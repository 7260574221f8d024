/**
 * Combines the simulations of Kubernetes (the platform) and of its data store (etcd). Each store member stops, starts
 * and moves with its control-plane VM, and link cuts apply to both. API writes go to the store, and the API is up only
 * where the store would acknowledge a write, so it is down during an election.
 *
 * Both simulations share one kernel (clock, timers and trace); `runNested` calls the store with its own numbering of
 * timers and events. In the functions below, `store` is the store's implementation and `state.store` its data.
 */
import { readFields } from '../../kernel/event-table.ts'
import { buildNested, createNest, toNestedEntry, nestedKernel, runNested } from '../../kernel/nest.ts'
import type { Nest } from '../../kernel/nest.ts'
import type { Scheduled } from '../../kernel/queue.ts'
import { record } from '../../kernel/trace.ts'
import type { Kernel, Refusal, World } from '../../kernel/world.ts'
import type { PlatformAction } from './actions.ts'
import type { PlatformDescription } from './description.ts'
import { cloneObjects } from './disk-copies.ts'
import { Code, EVENTS } from './events/index.ts'
import type { ApiObjects } from './kubernetes/api-objects.ts'
import { modelLimitsWith, narrateMemberRecovery } from './french.ts'
import { enqueueAll } from './kubernetes/work-queue.ts'
import { controlPlanes, isRunning, siteOf } from './reachability.ts'
import { VmPhase } from './state.ts'
import type { DiskCopy, DiskContents, PlatformState } from './state.ts'
import type { ControlPlaneStore, StoreView } from './store.ts'
import { accumulateTraffic } from './traffic.ts'
import type { PlatformView } from './view.ts'
import { BootSource } from './enums.ts'
import { refreshAvailability, platform } from './world.ts'

/** What a backup or replica (`DiskCopy`) of a control plane holds: its member's disk, and the API objects then. */
export interface ControlPlaneImage<StoreDisk> {
  readonly disk: StoreDisk
  readonly objects: ApiObjects
  readonly revision: number
}

interface SyncedVm<StoreDisk> {
  running: boolean
  site: number
  /** Replaced on each API write, so comparing it detects one. */
  data: DiskContents
  copies: readonly DiskCopy[]
  /** One image for each of `copies`. */
  images: readonly ControlPlaneImage<StoreDisk>[]
  /** The image being booted; null for the VM's own disk. */
  bootImage: ControlPlaneImage<StoreDisk> | null
}

export interface StateWithStore<StoreState, StoreDisk> {
  readonly platform: PlatformState
  readonly store: StoreState
  readonly storeOffsets: Nest
  readonly syncedVms: SyncedVm<StoreDisk>[]
  /** The platform's `linkCuts` as last passed to the store. */
  syncedLinkCuts: readonly number[]
  /** Counts the events that may have changed the platform, so that invariants can skip the others. */
  platformChangeCount: number
  revision: number
  restoredImages: readonly ControlPlaneImage<StoreDisk>[]
}

type WorldWithStore<StoreState, StoreDisk> = World<
  PlatformDescription,
  StateWithStore<StoreState, StoreDisk>,
  PlatformAction,
  PlatformView
>

const PLATFORM_EVENT_COUNT = platform.eventTypes.length

export function withStore<StoreState, StoreDisk>(
  id: string,
  store: ControlPlaneStore<StoreState, StoreDisk>,
): WorldWithStore<StoreState, StoreDisk> {
  const prefix = `${store.id}:`
  const isPlatformEvent = (code: number) => code < PLATFORM_EVENT_COUNT
  return {
    id,
    messageSentEvent: `${store.id}-${store.messageSentEvent}`,
    eventTypes: [
      ...platform.eventTypes,
      ...store.eventTypes.map(({ name, fields }) => ({
        name: `${store.id}-${name}`,
        fields: fields.map(([field, kind]) => [field, prefix + kind] as const),
      })),
    ],
    valueLabels: (state, kind) =>
      kind.startsWith(prefix)
        ? store.valueLabels(state.store, kind.slice(prefix.length))
        : platform.valueLabels(state.platform, kind),
    validateDescription: description =>
      platform.validateDescription(description) ??
      validateControlPlanes(description as PlatformDescription, store.maxMembers),
    validateAction: platform.validateAction,
    schemas: platform.schemas,
    build: (description, kernel) => build(store, description, kernel),
    act: (state, kernel, action) => act(store, state, kernel, action),
    handle: (state, kernel, timer) => handle(store, state, kernel, timer),
    view: (state, kernel) =>
      viewOf(platform.view(state.platform, kernel), store.view(state.store, nestedKernel(kernel, state.storeOffsets))),
    slowMotionOf: (code, fields) =>
      isPlatformEvent(code)
        ? platform.slowMotionOf(code, fields)
        : store.slowMotionOf(code - PLATFORM_EVENT_COUNT, fields),
    importance: (code, fields) =>
      isPlatformEvent(code) ? platform.importance(code, fields) : store.importance(code - PLATFORM_EVENT_COUNT, fields),
    narrate: (state, code, fields) => {
      if (!isPlatformEvent(code)) return store.narrate(state.store, code - PLATFORM_EVENT_COUNT, fields)
      return code === Code.Recovered
        ? narrateRecovery(state.platform, fields)
        : platform.narrate(state.platform, code, fields)
    },
    landmark: (state, code, fields) => {
      if (!isPlatformEvent(code)) return store.landmark(state.store, code - PLATFORM_EVENT_COUNT, fields)
      // The timeline's bars show the store's leader, not the controller manager.
      const mark = platform.landmark(state.platform, code, fields)
      return mark?.kind === 'leadership-started' || mark?.kind === 'leadership-ended' ? null : mark
    },
    inspect: (state, kernel, subject) => platform.inspect?.(state.platform, kernel, subject) ?? null,
    groups: [...(platform.groups ?? []), store.group],
    group: (code, fields) => (isPlatformEvent(code) ? (platform.group?.(code, fields) ?? '') : store.group.id),
    modelLimits: modelLimitsWith(store.modelLimits.modelled, store.modelLimits.leftOut),
    explainRefusal: platform.explainRefusal,
    // Shorter than the platform's own: an hour with etcd takes about a second to simulate.
    stepTimeout: 3_600_000_000,
    immutableProperties: [
      ...new Set([
        ...platform.immutableProperties,
        ...store.immutableProperties,
        'copies',
        'images',
        'bootImage',
        'restoredImages',
      ]),
    ],
  }
}

/** A control plane counts as up only if its store member runs. */
function viewOf(view: PlatformView, store: StoreView): PlatformView {
  // A stopped member has no role.
  const up = store.members.filter(m => m.role !== '').length
  return { ...view, store, controlPlane: { ...view.controlPlane, up, quorum: store.quorum } }
}

/** Restoring one control plane out of several loses no data by itself, so it is narrated differently. */
function narrateRecovery(platformState: PlatformState, fields: ArrayLike<number>): string | null {
  const event = readFields(EVENTS.recovered, fields)
  const { name, role } = platformState.vms[event.vm]
  if (role !== 'control-plane' || event.from === BootSource.Disk || controlPlanes(platformState).length === 1)
    return platform.narrate(platformState, Code.Recovered, fields)
  return narrateMemberRecovery(name, event)
}

function validateControlPlanes({ vms }: PlatformDescription, maxMembers: number): string | null {
  const controlPlaneCount = vms.filter(vm => vm.role === 'control-plane').length
  if (controlPlaneCount === 0) return '« vms » n’a pas de control plane'
  return controlPlaneCount > maxMembers ? `« vms » compte plus de ${maxMembers} control planes` : null
}

/** The platform starts in a steady state, but the store's members first have to elect a leader. */
function build<StoreState, StoreDisk>(
  store: ControlPlaneStore<StoreState, StoreDisk>,
  description: PlatformDescription,
  kernel: Kernel,
): StateWithStore<StoreState, StoreDisk> {
  const platformState = platform.build(description, kernel)
  const nest = createNest(kernel, PLATFORM_EVENT_COUNT)
  const controlPlaneVms = controlPlanes(platformState)
  const storeState = buildNested(kernel, nest, storeKernel =>
    store.build(
      platformState.sites,
      controlPlaneVms.map(vm => ({ name: vm.name, site: siteOf(platformState, vm) })),
      storeKernel,
    ),
  )
  platformState.store = { serving: controlPlaneVms.map(() => false), knowsLeader: [] }
  platformState.apiUp = false
  return {
    platform: platformState,
    store: storeState,
    storeOffsets: nest,
    syncedLinkCuts: platformState.linkCuts.slice(),
    platformChangeCount: 0,
    revision: 0,
    restoredImages: [],
    syncedVms: controlPlaneVms.map((vm, i) => ({
      running: true,
      site: siteOf(platformState, vm),
      data: vm.data,
      copies: vm.copies,
      images: vm.copies.map(() => imageOf(store, platformState, storeState, i)),
      bootImage: null,
    })),
  }
}

function act<StoreState, StoreDisk>(
  store: ControlPlaneStore<StoreState, StoreDisk>,
  state: StateWithStore<StoreState, StoreDisk>,
  kernel: Kernel,
  action: PlatformAction,
): Refusal | null {
  const refusal = platform.act(state.platform, kernel, action)
  if (refusal !== null) return refusal
  if (action.type === 'force-new-cluster') {
    const memberIndex = controlPlanes(state.platform).findIndex(vm => vm.name === action.vm)
    runNested(kernel, state.storeOffsets, storeKernel => store.forceNewCluster(state.store, storeKernel, memberIndex))
  }
  syncStore(store, state, kernel)
  return null
}

function handle<StoreState, StoreDisk>(
  store: ControlPlaneStore<StoreState, StoreDisk>,
  state: StateWithStore<StoreState, StoreDisk>,
  kernel: Kernel,
  timer: Scheduled,
): void {
  const storeTimer = toNestedEntry(state.storeOffsets, timer)
  if (storeTimer !== null) {
    runNested(kernel, state.storeOffsets, storeKernel => store.handle(state.store, storeKernel, storeTimer))
    refreshServing(store, state, kernel)
  } else {
    platform.handle(state.platform, kernel, timer)
    syncStore(store, state, kernel)
  }
}

function syncStore<StoreState, StoreDisk>(
  store: ControlPlaneStore<StoreState, StoreDisk>,
  state: StateWithStore<StoreState, StoreDisk>,
  kernel: Kernel,
): void {
  state.platformChangeCount++
  runNested(kernel, state.storeOffsets, storeKernel => {
    syncLinks(store, state, storeKernel)
    for (const memberIndex of state.syncedVms.keys()) syncVm(store, state, storeKernel, memberIndex)
    syncWrites(store, state, storeKernel)
  })
  refreshServing(store, state, kernel)
}

function syncLinks<StoreState, StoreDisk>(
  store: ControlPlaneStore<StoreState, StoreDisk>,
  state: StateWithStore<StoreState, StoreDisk>,
  kernel: Kernel,
): void {
  const {
    platform: { linkCuts, sites },
  } = state
  if (linkCuts.every((cut, i) => cut === state.syncedLinkCuts[i])) return
  for (const [i, cut] of linkCuts.entries()) {
    if (cut !== state.syncedLinkCuts[i])
      store.setCut(state.store, kernel, Math.floor(i / sites.length), i % sites.length, cut === 1)
  }
  state.syncedLinkCuts = linkCuts.slice()
}

const imageOf = <StoreState, StoreDisk>(
  store: ControlPlaneStore<StoreState, StoreDisk>,
  platformState: PlatformState,
  storeState: StoreState,
  memberIndex: number,
): ControlPlaneImage<StoreDisk> => ({
  disk: store.imageOf(storeState, memberIndex),
  objects: cloneObjects(platformState.objects),
  revision: store.appliedRevisionOf(storeState, memberIndex),
})

/**
 * Mirrors one VM in the store: captures the member's disk for each new backup or replica, then stops, moves or starts
 * the member. A VM booted from a copy starts its member from the disk captured for that copy.
 */
function syncVm<StoreState, StoreDisk>(
  store: ControlPlaneStore<StoreState, StoreDisk>,
  state: StateWithStore<StoreState, StoreDisk>,
  kernel: Kernel,
  memberIndex: number,
): void {
  const { platform: platformState, store: storeState, syncedVms } = state
  const synced = syncedVms[memberIndex]
  const vm = controlPlanes(platformState)[memberIndex]
  if (vm.copies !== synced.copies) {
    synced.images = vm.copies.map(
      copy => synced.images[synced.copies.indexOf(copy)] ?? imageOf(store, platformState, storeState, memberIndex),
    )
    synced.copies = vm.copies
  }
  if (synced.running && !isRunning(vm)) store.stop(storeState, kernel, memberIndex)
  if (siteOf(platformState, vm) !== synced.site)
    store.move(storeState, memberIndex, (synced.site = siteOf(platformState, vm)))
  // The copy may have left `vm.copies` since the boot began, in which case the image found earlier is kept.
  if (vm.phase === VmPhase.Booting)
    synced.bootImage =
      vm.bootCopy === null ? null : (synced.images[synced.copies.indexOf(vm.bootCopy)] ?? synced.bootImage)
  if (!synced.running && isRunning(vm)) {
    store.start(storeState, kernel, memberIndex, synced.bootImage?.disk ?? null)
    if (synced.bootImage !== null) state.restoredImages = [...state.restoredImages, synced.bootImage]
  }
  synced.running = isRunning(vm)
}

function syncWrites<StoreState, StoreDisk>(
  store: ControlPlaneStore<StoreState, StoreDisk>,
  { platform: platformState, store: storeState, syncedVms }: StateWithStore<StoreState, StoreDisk>,
  kernel: Kernel,
): void {
  const controlPlaneVms = controlPlanes(platformState)
  const writerIndex = controlPlaneVms.findIndex(
    (vm, i) => vm.data !== syncedVms[i].data && vm.data.writtenAt === kernel.now,
  )
  for (const [i, synced] of syncedVms.entries()) synced.data = controlPlaneVms[i].data
  if (writerIndex >= 0) store.write(storeState, kernel, writerIndex)
}

/**
 * If a majority of restored disks elects a leader, the store's revision goes back. The API objects then roll back to
 * the newest restored image that is not ahead of that revision.
 */
function detectRollback<StoreState, StoreDisk>(
  store: ControlPlaneStore<StoreState, StoreDisk>,
  state: StateWithStore<StoreState, StoreDisk>,
  kernel: Kernel,
): void {
  const { platform: platformState, store: storeState, restoredImages, syncedVms } = state
  let revision = -1
  for (let i = 0; i < syncedVms.length; i++) revision = Math.max(revision, store.leaderRevisionOf(storeState, i))
  // -1: no member is an up-to-date leader.
  if (revision < 0 || revision === state.revision) return
  const before = state.revision
  state.revision = revision
  if (revision > before) return
  const [oldest, ...others] = restoredImages.toSorted((a, b) => a.revision - b.revision)
  if (oldest === undefined) return
  const restored = others.findLast(image => image.revision <= revision) ?? oldest
  platformState.objects = cloneObjects(restored.objects)
  state.platformChangeCount++
  const lostRevisionCount = before - revision
  record(kernel.trace, kernel.now, Code.WentBack, lostRevisionCount)
  enqueueAll(platformState, kernel)
}

function refreshServing<StoreState, StoreDisk>(
  store: ControlPlaneStore<StoreState, StoreDisk>,
  state: StateWithStore<StoreState, StoreDisk>,
  kernel: Kernel,
): void {
  const { platform: platformState, store: storeState, storeOffsets, syncedVms } = state
  const storeKernel = nestedKernel(kernel, storeOffsets)
  const { serving: before, knowsLeader } = platformState.store!
  detectRollback(store, state, kernel)
  for (let i = 0; i < syncedVms.length; i++) knowsLeader[i] = store.knowsLeader(storeState, i)
  const serving = syncedVms.map((_, i) => store.canAcknowledgeWrite(storeState, storeKernel, i))
  if (serving.every((isServing, i) => isServing === before[i])) return
  state.platformChangeCount++
  accumulateTraffic(platformState, kernel)

  platformState.store = { serving, knowsLeader }
  platformState.needsRefresh = true
  if (serving.some((serves, i) => serves && !before[i])) enqueueAll(platformState, kernel)
  refreshAvailability(platformState, kernel)
}
