/**
 * Database size and quota (server/storage/quota.go). The size approximates etcd's: the bytes of retained records, in
 * whole bbolt pages. The file size, which compaction does not reduce, is in `member/backend.ts`.
 */
import type { KeyRange, Operation, StoreRequest } from '../clients/request.ts'
import type { KeyRecord } from './records.ts'
import type { Store } from './store.ts'

/** Size of an empty database, bytes (recorded as "20 kB" on 3.4). */
const EMPTY_DATABASE_BYTES = 20_480
const PAGE_BYTES = 4_096

/**
 * Bytes of a record besides key and value: bucket key (17), bbolt's element header (16), tags and
 * whole numbers of mvccpb.KeyValue (about 12).
 */
const RECORD_OVERHEAD = 45

/** etcd's cost estimates for the quota check (kvOverhead, leaseOverhead), bytes. */
const PUT_OVERHEAD = 256
const LEASE_COST = 64

export function utf8Length(text: string): number {
  let bytes = text.length
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i)
    // A surrogate pair is two units and four bytes.
    if (unit >= 0x80) bytes += unit < 0x800 || (unit >= 0xd800 && unit < 0xe000) ? 1 : 2
  }
  return bytes
}

export function recordBytes({ key, value }: KeyRecord): number {
  return RECORD_OVERHEAD + utf8Length(key) + utf8Length(value)
}

/** Size of the store's database, bytes: whole pages. */
export function databaseSizeOf({ recordBytes: bytes }: Store): number {
  return EMPTY_DATABASE_BYTES + Math.floor(bytes / PAGE_BYTES) * PAGE_BYTES
}

/** A request's quota cost, bytes; 0 if it needs no space (BackendQuota.Cost). */
export function quotaCostOf(request: StoreRequest): number {
  if (request.kind === 'put') return PUT_OVERHEAD + utf8Length(request.key) + utf8Length(request.value)
  if (request.kind === 'lease-grant') return LEASE_COST
  if (request.kind !== 'txn') return 0
  const totalCostOf = (operations: readonly Operation[]) =>
    operations.reduce((sum, o) => sum + (o.kind === 'put' ? quotaCostOf(o) : 0), 0)
  return Math.max(totalCostOf(request.success), totalCostOf(request.failure))
}

/**
 * Whether a request exceeds the quota. The member then raises the NOSPACE alarm and fails it before any other check
 * (quotaKVServer). During the alarm all members reject requests with a nonzero cost (applierV3Capped).
 */
export function isOverQuota(fileSize: number, request: StoreRequest, quotaBytes: number): boolean {
  const cost = quotaCostOf(request)
  return cost > 0 && fileSize + cost >= quotaBytes
}

/** Length of a request as it is proposed, bytes: keys, values and a few for tags and numbers. */
export function requestBytes(request: StoreRequest | Operation): number {
  switch (request.kind) {
    case 'put':
      return textBytes(request.key) + textBytes(request.value) + 12
    case 'delete':
      return rangeBytes(request) + 4
    case 'range':
      return rangeBytes(request) + 16
    case 'txn': {
      const compares = request.compare.reduce(
        (sum, c) => sum + textBytes(c.key) + textBytes(typeof c.operand === 'string' ? c.operand : undefined) + 16,
        0,
      )
      return [...request.success, ...request.failure].reduce((sum, o) => sum + requestBytes(o) + 4, compares)
    }
    default:
      return 16
  }
}

const textBytes = (text: string | undefined) => (text === undefined ? 0 : utf8Length(text) + 4)
const rangeBytes = ({ key, end }: KeyRange) => textBytes(key) + textBytes(end)
