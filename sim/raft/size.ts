/**
 * Wire sizes, for the flow-control limits. Payloads are never encoded, so `payloadSize` estimates them. An entry's
 * other fields are counted as protobuf encodes them (raftpb/raft.proto, Entry).
 */
import type { Entry } from './types.ts'

/** Bytes assumed for a payload without a size: about one small write. */
const DEFAULT_PAYLOAD_SIZE = 64

/** raft.go payloadSize: 0 for null, the length of a string, or an object's `size` property. */
export function payloadSize(data: unknown): number {
  if (data === null || data === undefined) return 0
  if (typeof data === 'string') return data.length
  if (typeof data === 'object' && 'size' in data && typeof data.size === 'number') return data.size
  return DEFAULT_PAYLOAD_SIZE
}

export function payloadsSize(entries: readonly Pick<Entry, 'data'>[]): number {
  let size = 0
  for (let i = 0; i < entries.length; i++) size += payloadSize(entries[i].data)
  return size
}

/** The encoded size of an entry (pb.Entry.Size). */
export function entrySize(entry: Entry): number {
  const payloadBytes = payloadSize(entry.data)
  const dataFieldBytes = payloadBytes === 0 ? 0 : 1 + varintSize(payloadBytes) + payloadBytes
  // Each field has a one-byte tag. The fields are type (one byte), term, index and data.
  return 2 + 1 + varintSize(entry.term) + 1 + varintSize(entry.index) + dataFieldBytes
}

function varintSize(n: number): number {
  let bytes = 1
  for (let rest = n; rest >= 128; rest = Math.floor(rest / 128)) bytes++
  return bytes
}

/** The exclusive end of the entries in [from, to) that fit in `limit` bytes; one always fits (util.go limitSize). */
export function findEndWithinLimit(entries: readonly Entry[], from: number, to: number, limit: number): number {
  return limit === Infinity || to - from <= 1 ? to : scanToLimit(entries, from, to, limit)
}

function scanToLimit(entries: readonly Entry[], from: number, to: number, limit: number): number {
  let size = entrySize(entries[from])
  for (let i = from + 1; i < to; i++) {
    size += entrySize(entries[i])
    if (size > limit) return i
  }
  return to
}
