/** The simulation of Kubernetes with etcd, plus the invariants of each and of both together, for tests and fuzzing. */
import { nestedKernel } from '../../kernel/nest.ts'
import type { BrokenInvariant, Invariant, Verification } from '../../kernel/world.ts'
import { etcd } from '../etcd/verification/verification.ts'
import { VmPhase } from '../platform/state.ts'
import { invariants } from '../platform/verification/invariants.ts'
import { storeViewOf } from './store.ts'
import type { PlatformEtcdState } from './sync.ts'
import { platformEtcd as world } from './world.ts'

/** Returns a message for a violation, or null if the invariant holds. A stopped member has the role ''. */
type CrossCheck = (state: PlatformEtcdState, store: ReturnType<typeof storeViewOf>) => string | null

const CROSS_CHECKS: Readonly<Record<string, CrossCheck>> = {
  /** The API is up only while the store has a leader and a running majority. */
  'api-needs-leader': ({ platform: { apiUp } }, { leader, members, quorum }) => {
    if (!apiUp) return null
    if (leader === '') return 'the API answers though nobody leads the store'
    return members.filter(m => m.role !== '').length < quorum
      ? 'the API answers though no majority of the store runs'
      : null
  },
  /** A member runs exactly when its VM does, unless it has panicked. */
  'members-on-machines': ({ platform: { vms } }, { members }) => {
    const machines = vms.filter(vm => vm.role === 'control-plane')
    const invalid = members.findIndex(
      ({ role, panicked }, i) => (machines[i].phase === VmPhase.Running) !== (role !== '' || panicked),
    )
    return invalid < 0
      ? null
      : `${members[invalid].name} ${members[invalid].role === '' ? 'does not run though its machine does' : 'runs without its machine'}`
  },
}

export const platformEtcd = { ...world, ...createVerification() }
export default platformEtcd

function createVerification(): Verification<PlatformEtcdState> {
  type CombinedInvariant = Invariant<PlatformEtcdState>
  const crossInvariants = Object.keys(CROSS_CHECKS).map((id): CombinedInvariant => ({
    id,
    start: () => state => CROSS_CHECKS[id](state, storeViewOf(state.store, state.platform)),
  }))
  const platformInvariants = invariants.map((invariant): CombinedInvariant => ({
    id: invariant.id,
    start: () => {
      const check = invariant.start()
      return (state, kernel) => check(state.platform, kernel)
    },
  }))
  const storeInvariants = etcd.invariants.map((invariant): CombinedInvariant => ({
    id: invariant.id,
    start: () => {
      const check = invariant.start()
      return (state, kernel) => check(state.store, nestedKernel(kernel, state.storeOffsets))
    },
  }))
  return {
    invariants: [...crossInvariants, ...platformInvariants, ...storeInvariants],
    // One checker for all the selected invariants, so that the store's view is built once per event.
    combineChecks: selected => {
      const crossChecks = crossInvariants.filter(invariant => selected.includes(invariant))
      const platformChecks = invariants
        .filter((_, i) => selected.includes(platformInvariants[i]))
        .map(({ id, start }) => ({ invariant: id, check: start() }))
      const selectedStoreInvariants = etcd.invariants.filter((_, i) => selected.includes(storeInvariants[i]))
      const checkStore = selectedStoreInvariants.length > 0 ? etcd.combineChecks(selectedStoreInvariants) : undefined
      let lastChangeCount = -1
      return (state, kernel) => {
        const violations: BrokenInvariant[] = []
        const report = (invariant: string, message: string | null) => {
          if (message !== null) violations.push({ invariant, sentence: message })
        }
        if (crossChecks.length > 0) {
          const view = storeViewOf(state.store, state.platform)
          for (const { id } of crossChecks) report(id, CROSS_CHECKS[id](state, view))
        }
        // Events internal to the store do not change the platform.
        if (state.platformChangeCount !== lastChangeCount)
          for (const { invariant, check } of platformChecks) report(invariant, check(state.platform, kernel))
        lastChangeCount = state.platformChangeCount
        return checkStore === undefined
          ? violations
          : [...violations, ...checkStore(state.store, nestedKernel(kernel, state.storeOffsets))]
      }
    },
  }
}
