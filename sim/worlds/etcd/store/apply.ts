/**
 * Applies replicated requests to the store (server/etcdserver/txn/txn.go, storage/mvcc/kvstore_txn.go). Deterministic:
 * the same request on equal stores gives equal stores and responses. Only lease expiry times, which the leader alone
 * tracks, can differ.
 */
import type {
  Compare,
  DeleteRequest,
  KeyValue,
  Operation,
  PutRequest,
  StoreRequest,
  StoreResponse,
  TxnRequest,
  WatchEvent,
} from '../clients/request.ts'
import type { ErrorName } from '../errors.ts'
import type { Micros } from '../../../kernel/time.ts'
import { compactStore } from './compact.ts'
import { grantLease, revokeLease } from './lessor.ts'
import { keyValueOf, type KeyRecord } from './records.ts'
import { recordBytes } from './size.ts'
import { attachedKeys, existingRecordsIn, readRange, errorResponse, type Store } from './store.ts'
import { eventOf } from './watch.ts'

export interface ApplyResult {
  readonly response: StoreResponse
  readonly records: readonly KeyRecord[]
}

/** The watch events of an applied request, in order; empty if nothing changed. */
export function eventsOf({ records }: ApplyResult): readonly WatchEvent[] {
  return records.map(eventOf)
}

const EMPTY_LIST: readonly never[] = []

/**
 * Applies one request at `now` (µs, used for leases). A rejected request changes nothing and returns etcd's error. The
 * request must have passed `validateRequest`, and a lease grant must already have its id.
 */
export function applyToStore(store: Store, request: StoreRequest, now: Micros): ApplyResult {
  switch (request.kind) {
    case 'put':
      return applyPut(store, request)
    case 'delete':
    case 'txn':
      return applyWrites(store, request)
    case 'compact':
      return applyCompaction(store, request.revision)
    case 'lease-grant': {
      const lease = grantLease(store.lessor, request.id, request.ttl, now)
      if (typeof lease === 'string') return errorResult(store, lease)
      return unchangedResult({ kind: 'lease-grant', revision: store.revision, id: lease.id, ttl: lease.ttl })
    }
    case 'lease-revoke': {
      // Delete all keys in one revision and in sorted order, so that members agree (lessor.Revoke).
      const keys = attachedKeys(store, request.id)
      const error = revokeLease(store.lessor, request.id)
      if (error !== null) return errorResult(store, error)
      const txn = beginTxn(store)
      for (const key of keys) deleteRange(txn, { kind: 'delete', key })
      return commitTxn(txn, { kind: 'lease-revoke', revision: currentRevision(txn) })
    }
  }
}

/** Fast path for the most common request. */
function applyPut(store: Store, request: PutRequest): ApplyResult {
  const error = findOperationError(store, request)
  if (error !== null) return errorResult(store, error)
  const txn = beginTxn(store)
  return commitTxn(txn, put(txn, request))
}

function applyWrites(store: Store, request: DeleteRequest | TxnRequest): ApplyResult {
  const operations =
    request.kind !== 'txn' ? [request] : allComparesPass(store, request.compare) ? request.success : request.failure
  for (const operation of operations) {
    const error = findOperationError(store, operation)
    if (error !== null) return errorResult(store, error)
  }
  const txn = beginTxn(store)
  const responses = operations.map(operation => execute(txn, operation))
  if (request.kind !== 'txn') return commitTxn(txn, responses[0])
  return commitTxn(txn, {
    kind: 'txn',
    revision: currentRevision(txn),
    succeeded: operations === request.success,
    responses,
  })
}

/** Finds errors before anything is written (checkTxn). */
function findOperationError({ lessor, revision, compacted }: Store, operation: Operation): ErrorName | null {
  if (operation.kind === 'put') return operation.lease && !lessor.leases.has(operation.lease) ? 'leaseNotFound' : null
  if (operation.kind === 'delete' || !operation.revision) return null
  // Against the revision before the transaction, even if it makes a new one.
  return operation.revision > revision ? 'futureRevision' : operation.revision < compacted ? 'compacted' : null
}

function allComparesPass(store: Store, compares: readonly Compare[]): boolean {
  return compares.every(({ key, target, result, operand }) => {
    const [record] = existingRecordsIn(store, { key }, store.revision)
    // A missing value is not an empty one (applyCompare).
    if (target === 'value') return record !== undefined && compare(record.value, String(operand), result)
    const field = { version: 'version', create: 'createRevision', mod: 'modRevision', lease: 'lease' } as const
    return compare(record === undefined ? 0 : record[field[target]], Number(operand), result)
  })
}

function compare<T extends string | number>(a: T, b: T, result: Compare['result']): boolean {
  switch (result) {
    case '=':
      return a === b
    case '!=':
      return a !== b
    case '<':
      return a < b
    case '>':
      return a > b
  }
}

function applyCompaction(store: Store, revision: number): ApplyResult {
  if (revision <= store.compacted) return errorResult(store, 'compacted')
  if (revision > store.revision) return errorResult(store, 'futureRevision')
  compactStore(store, revision)
  return unchangedResult({ kind: 'compact', revision: store.revision })
}

/** A write transaction. Its changes share one main revision and have increasing sub revisions. */
interface WriteTxn {
  readonly store: Store
  records: KeyRecord[]
}

function beginTxn(store: Store): WriteTxn {
  return { store, records: [] }
}

/** The transaction's current revision, which increases at its first change only. */
function currentRevision({ store, records }: WriteTxn): number {
  return records.length > 0 ? store.revision + 1 : store.revision
}

function commitTxn(txn: WriteTxn, response: StoreResponse): ApplyResult {
  txn.store.revision = currentRevision(txn)
  return { response, records: txn.records }
}

function execute(txn: WriteTxn, operation: Operation): StoreResponse {
  if (operation.kind === 'range') return readRange(txn.store, operation, currentRevision(txn))
  if (operation.kind === 'delete') return deleteRange(txn, operation)
  return put(txn, operation)
}

function put(txn: WriteTxn, { key, value, lease = 0, prevKv }: PutRequest): StoreResponse {
  const newest = txn.store.newest.get(key) ?? null
  const replaced = newest === null || newest.deleted ? null : newest
  appendRecord(txn, {
    key,
    value,
    createRevision: replaced === null ? txn.store.revision + 1 : replaced.createRevision,
    version: replaced === null ? 1 : replaced.version + 1,
    lease,
    deleted: false,
    previous: newest,
  })
  return {
    kind: 'put',
    revision: currentRevision(txn),
    prevKv: prevKv && replaced !== null ? keyValueOf(replaced) : null,
  }
}

function deleteRange(txn: WriteTxn, request: DeleteRequest): StoreResponse {
  const existingRecords = existingRecordsIn(txn.store, request, currentRevision(txn))
  for (const previous of existingRecords) {
    appendRecord(txn, {
      key: previous.key,
      value: '',
      createRevision: 0,
      version: 0,
      lease: 0,
      deleted: true,
      previous,
    })
  }
  const prevKvs: readonly KeyValue[] = request.prevKv ? existingRecords.map(keyValueOf) : EMPTY_LIST
  return { kind: 'delete', revision: currentRevision(txn), deleted: existingRecords.length, prevKvs }
}

function appendRecord(
  txn: WriteTxn,
  { key, value, createRevision, version, lease, deleted, previous }: Omit<KeyRecord, 'modRevision' | 'subRevision'>,
): void {
  const { store, records } = txn
  // No object spread: it uses 50 % more memory, and a run keeps tens of thousands of records.
  const record: KeyRecord = {
    key,
    value,
    createRevision,
    modRevision: store.revision + 1,
    version,
    lease,
    subRevision: records.length,
    deleted,
    previous,
  }
  // Most requests create one record, and `push` would allocate spare capacity.
  if (records.length === 0) txn.records = [record]
  else records.push(record)
  store.newest.set(record.key, record)
  store.recordBytes += recordBytes(record)
}

function errorResult(store: Store, error: ErrorName): ApplyResult {
  return unchangedResult(errorResponse(store, error))
}

function unchangedResult(response: StoreResponse): ApplyResult {
  return { response, records: EMPTY_LIST }
}
