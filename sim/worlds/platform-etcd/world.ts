/**
 * Combines two simulations that do not import each other: Kubernetes on VMs (the platform), and etcd as its store. They
 * share one kernel (clock, timers and trace); `runNested` calls etcd with its own numbering of timers and events.
 */
import { readFields } from '../../kernel/event-table.ts'
import { buildNested, createNest, toNestedEntry, runNested } from '../../kernel/nest.ts'
import type { Scheduled } from '../../kernel/queue.ts'
import type { Kernel, Landmark, Refusal, World } from '../../kernel/world.ts'
import { Code as EtcdCode } from '../etcd/events/index.ts'
import { embeddedEtcd as etcd } from '../etcd/embedded.ts'
import type { PlatformAction } from '../platform/actions.ts'
import { healthView } from '../platform/build-view.ts'
import { COMMIT_ANIMATION } from '../platform/constants.ts'
import type { PlatformDescription } from '../platform/description.ts'
import { BootSource } from '../platform/enums.ts'
import { Code, EVENTS } from '../platform/events/index.ts'
import { modelLimitsWith, narrateMemberRecovery } from '../platform/french.ts'
import { controlPlanes, siteOf } from '../platform/reachability.ts'
import { RequestOutcome, type PlatformState } from '../platform/state.ts'
import type { HealthView, PlatformView, StoreView } from '../platform/view.ts'
import { platform } from '../platform/world.ts'
import { electionSlowMotionOf, electionViewOf } from './election.ts'
import { buildStore, forceNewCluster, storeViewOf } from './store.ts'
import { captureImage, refreshServing, syncStore, type PlatformEtcdState } from './sync.ts'

/** etcd recommends at most seven; two more are allowed for experiments. */
const MAX_MEMBERS = 9
/** etcd's event codes follow the platform's. */
const PLATFORM_EVENT_COUNT = platform.eventTypes.length
const FIELD_PREFIX = 'etcd:'

/** The on-screen event log shows etcd's elections and restarts, not its messages. */
const NARRATED_EVENTS = new Set([
  EtcdCode.RoleChanged,
  EtcdCode.VoteGranted,
  EtcdCode.VoteRefused,
  EtcdCode.Panicked,
  EtcdCode.DataChanged,
  EtcdCode.Started,
])
/** The only etcd faults marked on the timeline; the platform already marks lost VMs and links. */
const MEMBER_STOP_EVENTS = new Set([EtcdCode.Stopped, EtcdCode.Panicked])

const isPlatformEvent = (code: number) => code < PLATFORM_EVENT_COUNT
const etcdCodeOf = (code: number) => code - PLATFORM_EVENT_COUNT

export const platformEtcd: World<PlatformDescription, PlatformEtcdState, PlatformAction, PlatformView> = {
  id: 'platform-etcd',
  messageSentEvent: 'etcd-message-sent',
  eventTypes: [
    ...platform.eventTypes,
    ...etcd.eventTypes.map(({ name, fields }) => ({
      name: `etcd-${name}`,
      fields: fields.map(([field, kind]) => [field, FIELD_PREFIX + kind] as const),
    })),
  ],
  valueLabels: (state, kind) =>
    kind.startsWith(FIELD_PREFIX)
      ? etcd.valueLabels(state.store, kind.slice(FIELD_PREFIX.length))
      : platform.valueLabels(state.platform, kind),
  validateDescription: description =>
    platform.validateDescription(description) ?? validateControlPlanes(description as PlatformDescription),
  validateAction: platform.validateAction,
  schemas: platform.schemas,
  build,
  act,
  classifyAction: (state, action) => platform.classifyAction(state.platform, action),
  asRepair: (state, action) => platform.asRepair!(state.platform, action),
  handle,
  view: viewOf,
  healthView: (state, kernel) =>
    withVoters(healthView(state.platform, kernel), storeViewOf(state.store, state.platform)),
  slowMotionOf(code, fields) {
    if (code === Code.RequestEnded && readFields(EVENTS['request-ended'], fields).outcome === RequestOutcome.Ok)
      return { ...platform.slowMotionOf(code, fields)!, leadIn: COMMIT_ANIMATION, isEssential: true }
    if (isPlatformEvent(code)) return platform.slowMotionOf(code, fields)
    const etcdCode = etcdCodeOf(code)
    return etcdCode === EtcdCode.Panicked ? etcd.slowMotionOf(etcdCode, fields) : electionSlowMotionOf(etcdCode, fields)
  },
  importance(code, fields) {
    if (isPlatformEvent(code)) return platform.importance(code, fields)
    // Even a hurried click shows the vote that leads to a crown.
    if (electionSlowMotionOf(etcdCodeOf(code), fields)) return 3
    return NARRATED_EVENTS.has(etcdCodeOf(code)) ? etcd.importance(etcdCodeOf(code), fields) : 0
  },
  narrate(state, code, fields) {
    if (code === Code.Recovered) return narrateRecovery(state.platform, fields)
    if (isPlatformEvent(code)) return platform.narrate(state.platform, code, fields)
    return NARRATED_EVENTS.has(etcdCodeOf(code)) ? etcd.narrate(state.store, etcdCodeOf(code), fields) : null
  },
  landmark,
  inspect: (state, kernel, subject) => platform.inspect?.(state.platform, kernel, subject) ?? null,
  groups: [...(platform.groups ?? []), { id: 'etcd', title: 'etcd' }],
  group: (code, fields) => (isPlatformEvent(code) ? (platform.group?.(code, fields) ?? '') : 'etcd'),
  modelLimits: modelLimitsWith(
    'etcd (un membre par control plane : votes, élections, réplication, disques remis)',
    'le contenu des objets dans etcd, le kubelet qui relance un etcd arrêté en panique, la latence de l’API',
  ),
  explainRefusal: platform.explainRefusal,
  // Shorter than the platform's own: an hour with etcd takes about a second to simulate.
  stepTimeout: 3_600_000_000,
  immutableProperties: [
    ...new Set([
      ...platform.immutableProperties,
      ...etcd.immutableProperties,
      'copies',
      'images',
      'bootImage',
      'restoredImages',
    ]),
  ],
}
export default platformEtcd

/** The timeline's bars show etcd's leader, not the controller manager. Its repairs and requests get no mark. */
function landmark(state: PlatformEtcdState, code: number, fields: ArrayLike<number>): Landmark | null {
  if (isPlatformEvent(code)) {
    const mark = platform.landmark(state.platform, code, fields)
    return mark?.kind === 'leadership-started' || mark?.kind === 'leadership-ended' ? null : mark
  }
  const mark = etcd.landmark(state.store, etcdCodeOf(code), fields)
  if (mark === null || ['repair', 'asked', 'ended'].includes(mark.kind)) return null
  return mark.kind === 'fault' && !MEMBER_STOP_EVENTS.has(etcdCodeOf(code)) ? null : mark
}

function viewOf(state: PlatformEtcdState, kernel: Kernel): PlatformView {
  const store = storeViewOf(state.store, state.platform)
  const isSplit = store.members.some(m => m.role === 'leader' && !m.votes)
  return {
    ...withVoters(platform.view(state.platform, kernel), store),
    store: { ...store, ...electionViewOf(state, kernel), isSplit, lostWrites: state.lostWrites },
  }
}

/** A control plane counts only if its etcd member votes, and as up only if that member runs. */
function withVoters<View extends HealthView>(view: View, store: Pick<StoreView, 'members' | 'quorum'>): View {
  const voters = store.members.filter(m => m.votes)
  // A stopped member has no role.
  const up = voters.filter(m => m.role !== '').length
  return { ...view, controlPlane: { ...view.controlPlane, members: voters.length, up, quorum: store.quorum } }
}

/** Restoring one control plane out of several loses no data by itself, so it is narrated differently. */
function narrateRecovery(platformState: PlatformState, fields: ArrayLike<number>): string | null {
  const event = readFields(EVENTS.recovered, fields)
  const { name, role } = platformState.vms[event.vm]
  if (role !== 'control-plane' || event.from === BootSource.Disk || controlPlanes(platformState).length === 1)
    return platform.narrate(platformState, Code.Recovered, fields)
  return narrateMemberRecovery(name, event)
}

function validateControlPlanes({ vms }: PlatformDescription): string | null {
  const controlPlaneCount = vms.filter(vm => vm.role === 'control-plane').length
  if (controlPlaneCount === 0) return '« vms » n’a pas de control plane'
  return controlPlaneCount > MAX_MEMBERS ? `« vms » compte plus de ${MAX_MEMBERS} control planes` : null
}

/** The platform starts in a steady state, but the store's members first have to elect a leader. */
function build(description: PlatformDescription, kernel: Kernel): PlatformEtcdState {
  const platformState = platform.build(description, kernel)
  const nest = createNest(kernel, PLATFORM_EVENT_COUNT)
  const controlPlaneVms = controlPlanes(platformState)
  const storeState = buildNested(kernel, nest, storeKernel => buildStore(platformState, storeKernel))
  platformState.store = { serving: controlPlaneVms.map(() => false), knowsLeader: [] }
  platformState.apiUp = false
  return {
    platform: platformState,
    store: storeState,
    storeOffsets: nest,
    syncedLinkCuts: platformState.linkCuts.slice(),
    platformChangeCount: 0,
    revision: 0,
    lostWrites: 0,
    restoredImages: [],
    syncedVms: controlPlaneVms.map((vm, i) => ({
      running: true,
      site: siteOf(platformState, vm),
      data: vm.data,
      copies: vm.copies,
      images: vm.copies.map(() => captureImage(platformState, storeState, i)),
      bootImage: null,
    })),
  }
}

function act(state: PlatformEtcdState, kernel: Kernel, action: PlatformAction): Refusal | null {
  const refusal = platform.act(state.platform, kernel, action)
  if (refusal !== null) return refusal
  if (action.type === 'force-new-cluster') {
    const memberIndex = controlPlanes(state.platform).findIndex(vm => vm.name === action.vm)
    runNested(kernel, state.storeOffsets, storeKernel => forceNewCluster(state.store, storeKernel, memberIndex))
  }
  syncStore(state, kernel)
  return null
}

function handle(state: PlatformEtcdState, kernel: Kernel, timer: Scheduled): void {
  const storeTimer = toNestedEntry(state.storeOffsets, timer)
  if (storeTimer !== null) {
    const hasReadEveryRow = state.platform.nextEventRow === kernel.trace.count
    runNested(kernel, state.storeOffsets, storeKernel => etcd.handle(state.store, storeKernel, storeTimer))
    // No Kubernetes Event comes from etcd's rows, so the platform need not read them.
    if (hasReadEveryRow) state.platform.nextEventRow = kernel.trace.count
    refreshServing(state, kernel)
  } else {
    platform.handle(state.platform, kernel, timer)
    syncStore(state, kernel)
  }
}
