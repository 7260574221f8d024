/**
 * A member's bbolt database file. Applied entries are flushed to it every 100 ms (server/storage/backend/backend.go
 * defaultBatchInterval), so after a crash it can be ahead of the WAL's commit index, which is not synced on its own.
 * Pages freed by compaction stay in the file until it is defragmented.
 */
import type { Member } from '../state.ts'
import { databaseSizeOf } from '../store/size.ts'

/** µs. */
export const BATCH_INTERVAL = 100_000

/** Size of the file, bytes: what the quota is compared with (backend.Size). */
export function fileSizeOf({ backend, store }: Pick<Member, 'backend' | 'store'>): number {
  return Math.max(backend.size, databaseSizeOf(store))
}

/** A power cut can lose Raft's commit index, but the entries in the file were committed. */
export const highestCommit = ({ backend }: Member, raftCommit: number) => Math.max(raftCommit, backend.applied)

/** Call before applying a compaction. Does nothing when the compaction is being replayed after a restart. */
export function retainFileSize(member: Member, index: number): void {
  if (index > member.backend.applied) member.backend.size = fileSizeOf(member)
}

/** `etcdctl defrag`: rewrites the file without its free pages. */
export function defragment({ backend }: Member): void {
  backend.size = 0
}

/** Accounts for the flushes due since the last call. Call before applying entries and when the process exits. */
export function commitBatches({ backend, startedAt, applied }: Member, now: number): void {
  if (now < backend.nextFlushAt) return
  if (applied > backend.applied) backend.applied = applied
  backend.nextFlushAt = now + BATCH_INTERVAL - ((now - startedAt) % BATCH_INTERVAL)
}
