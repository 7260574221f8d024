/**
 * Snapshots and log compaction (server.go snapshotIfNeededAndCompactRaftLog): on disk every `--snapshot-count` applied
 * entries, and since 3.6 in memory every 100. Recent entries are kept for slow followers.
 */
import { recordEvent, type Kernel } from '../../../kernel/world.ts'
import { compact, createSnapshot, firstIndex, type RaftNode } from '../../../raft/index.ts'
import { fileSizeOf } from './backend.ts'
import { Code } from '../events/index.ts'
import { snapshotOf } from '../store/snapshot.ts'
import type { EtcdState, Member, SnapshotData } from '../state.ts'
import { storeSnapshot } from './wal.ts'

export function snapshotData({ store, appliedRequests, membership, backend }: Member): SnapshotData {
  return { store: snapshotOf(store), appliedRequests, membership, size: fileSizeOf({ store, backend }) }
}

/** Call between two `Ready`s, when every applied entry has been written to the WAL. */
export function compactLog(state: EtcdState, kernel: Kernel, member: Member, node: RaftNode): void {
  const { settings, rules } = state
  // A snapshot from the leader is about to replace the applied state.
  if (node.log.pendingSnapshot !== null) return
  const shouldSaveToDisk = member.applied - member.snapshotIndex >= settings.snapshotCount
  const compactIndex = member.applied - settings.catchUpEntries
  const shouldCompactMemory =
    rules.memoryCompaction > 0 && compactIndex - firstIndex(node.log) + 1 >= rules.memoryCompaction
  if (shouldSaveToDisk || shouldCompactMemory) snapshotAndCompact(kernel, member, node, compactIndex, shouldSaveToDisk)
}

function snapshotAndCompact(
  kernel: Kernel,
  member: Member,
  node: RaftNode,
  compactIndex: number,
  shouldSaveToDisk: boolean,
): void {
  const snapshot = createSnapshot(node, member.applied, snapshotData(member))
  if (shouldSaveToDisk) {
    storeSnapshot(member.wal, snapshot)
    member.snapshotIndex = snapshot.index
    recordEvent(kernel, Code.SnapshotSaved, member.id, snapshot.index, snapshot.term)
  }
  if (compactIndex >= firstIndex(node.log)) compact(node, compactIndex)
}
