/**
 * Invariants of a Kubernetes platform whose backing store (etcd) is simulated too: those of the platform, those of the
 * store, and those that relate the two.
 */
import { nestedKernel } from '../../../kernel/nest.ts'
import type { BrokenInvariant, InvariantChecker, Invariant, Verification } from '../../../kernel/world.ts'
import { invariants } from './invariants.ts'
import { VmPhase } from '../state.ts'
import type { StateWithStore } from '../with-store.ts'
import type { ControlPlaneStore, StoreView } from '../store.ts'

/** Returns a message for a violation, or null if the invariant holds. A stopped member has the role ''. */
type CrossCheck = (state: StateWithStore<unknown, unknown>, store: StoreView) => string | null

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

export function createStoreVerification<StoreState, StoreDisk>(
  store: ControlPlaneStore<StoreState, StoreDisk>,
  verification: Verification<StoreState>,
): Verification<StateWithStore<StoreState, StoreDisk>> {
  type CombinedInvariant = Invariant<StateWithStore<StoreState, StoreDisk>>
  // `nestedKernel` presents the shared simulator with the store's own process numbers.
  const storeView = (state: StateWithStore<StoreState, StoreDisk>, kernel: Parameters<InvariantChecker<unknown>>[1]) =>
    store.view(state.store, nestedKernel(kernel, state.storeOffsets))
  const crossInvariants = new Map(
    Object.entries(CROSS_CHECKS).map(([id, findViolation]): [CombinedInvariant, CrossCheck] => [
      { id, start: () => (state, kernel) => findViolation(state, storeView(state, kernel)) },
      findViolation,
    ]),
  )
  const platformInvariants = new Map(
    invariants.map((invariant): [CombinedInvariant, typeof invariant] => [
      {
        id: invariant.id,
        start: () => {
          const check = invariant.start()
          return (state, kernel) => check(state.platform, kernel)
        },
      },
      invariant,
    ]),
  )
  const storeInvariants = new Map(
    verification.invariants.map((invariant): [CombinedInvariant, typeof invariant] => [
      {
        id: invariant.id,
        start: () => {
          const check = invariant.start()
          return (state, kernel) => check(state.store, nestedKernel(kernel, state.storeOffsets))
        },
      },
      invariant,
    ]),
  )
  return {
    invariants: [...crossInvariants.keys(), ...platformInvariants.keys(), ...storeInvariants.keys()],
    // One checker for all the selected invariants, so that the store's view is built once per event.
    combineChecks: selected => {
      const crossChecks = selected.flatMap(candidate =>
        crossInvariants.has(candidate)
          ? [{ invariant: candidate.id, findViolation: crossInvariants.get(candidate) as CrossCheck }]
          : [],
      )
      const platformChecks = selected
        .flatMap(candidate => platformInvariants.get(candidate) ?? [])
        .map(({ id, start }) => ({ invariant: id, check: start() }))
      const selectedStoreInvariants = selected.flatMap(candidate => storeInvariants.get(candidate) ?? [])
      const checkStore =
        selectedStoreInvariants.length > 0 ? verification.combineChecks?.(selectedStoreInvariants) : undefined
      let lastChangeCount = -1
      return (state, kernel) => {
        const violations: BrokenInvariant[] = []
        const report = (invariant: string, message: string | null) => {
          if (message !== null) violations.push({ invariant, sentence: message })
        }
        if (crossChecks.length > 0) {
          const view = storeView(state, kernel)
          for (const { invariant, findViolation } of crossChecks) report(invariant, findViolation(state, view))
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
