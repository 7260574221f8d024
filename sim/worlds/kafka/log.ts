/**
 * Log divergence detection (KIP-101, KIP-279, KIP-595). A fetch carries the epoch of the replica's last record, and the
 * leader answers with the offset at which that epoch ends in its own log.
 */

export const lastEpochOf = (records: readonly LogRecord[], end = records.length) =>
  end > 0 ? records[end - 1].epoch : -1

/** Offset after the last record whose epoch is at most `epoch`. */
function endOfEpoch(records: readonly LogRecord[], epoch: number): number {
  let end = records.length
  while (end > 0 && records[end - 1].epoch > epoch) end--
  return end
}

export interface Divergence {
  /** Latest epoch that both logs may share, or -1. `endOffset` is where it ends on the leader. */
  readonly epoch: number
  readonly endOffset: number
}

/** Where a log ending at `offset` in `lastEpoch` diverges from the leader's, or null if it is a prefix. */
export function findDivergence(leaderLog: readonly LogRecord[], offset: number, lastEpoch: number): Divergence | null {
  if (offset === 0 || lastEpoch < 0) return null
  const endOffset = endOfEpoch(leaderLog, lastEpoch)
  const epoch = lastEpochOf(leaderLog, endOffset)
  return epoch === lastEpoch && endOffset >= offset ? null : { epoch, endOffset }
}

/** Offset to which a follower truncates. Several fetches may be needed to remove all divergent records. */
export const truncationOffset = (followerLog: readonly LogRecord[], { epoch, endOffset }: Divergence) =>
  Math.min(endOffset, endOfEpoch(followerLog, epoch))

export interface LogRecord {
  readonly messageId: number
  /** Leader epoch under which it was appended. */
  readonly epoch: number
  readonly sizeBytes: number
  /** When this replica wrote it, µs. */
  readonly writtenAt: number
}
