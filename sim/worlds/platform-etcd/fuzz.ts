/**
 * Runs a fuzz case against the invariants of Kubernetes and of etcd, then repairs everything. If a majority of etcd
 * members have kept their disks, the API must accept writes again.
 */
import { playChecked, type CheckedRunner, type FuzzFailure } from '../../kernel/fuzz.ts'
import { createEngine, type Engine } from '../../kernel/world.ts'
import { majorityOf } from '../../raft/index.ts'
import { repairsOf } from '../platform/verification/fuzz.ts'
import type { FuzzCase } from './fuzz-case.ts'
import { platformEtcd } from './world.ts'
import type { PlatformEtcdState } from './sync.ts'

export { generateFuzzCase } from './fuzz-case.ts'

/** Covers failure detection, a boot, an election and a Lease renewal with a margin, µs. */
const RECOVERY_TIME = 45_000_000

/** Returns the first failure, or null. */
export function fuzz(
  seed: number,
  { description, actions, until }: FuzzCase,
  advanceAndCheck: CheckedRunner,
): FuzzFailure | null {
  const engine = createEngine(platformEtcd, description, { seed })
  const restoredVms = new Set<string>()
  const failure = playChecked(engine, actions, until, advanceAndCheck, action => {
    if (action.type === 'fail-over' || action.type === 'restore-backup' || action.type === 'revert-snapshot')
      restoredVms.add(action.vm)
  })
  if (failure) return failure
  for (const action of repairsOf(engine.state.platform)) platformEtcd.act(engine.state, engine.kernel, action)
  return advanceAndCheck(engine, until + RECOVERY_TIME) ?? checkRecovery(engine, restoredVms.size)
}

/** @param restoredCount number of members started from an old disk, which may have panicked */
function checkRecovery({ state, kernel }: Engine<PlatformEtcdState>, restoredCount: number): FuzzFailure | null {
  const failure = (property: string, message: string): FuzzFailure => ({ at: kernel.now, property, sentence: message })
  const { members, requests } = state.store
  if (members.length - restoredCount < majorityOf(members.length)) return null
  if (!state.platform.apiUp) return failure('api-returns', 'the API does not answer though all is repaired')
  const latestRevision = Math.max(...members.map(m => m.store.revision))
  return requests.length > 0 && latestRevision <= 1
    ? failure('writes-return', `${requests.length} writes were asked for, none is stored`)
    : null
}
