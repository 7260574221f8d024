/**
 * A small reference model of etcd's store for the history checker, independent of the store under test. Each write or
 * transaction increments the revision; keys have create and mod revisions, a version and a lease; revoking a lease
 * deletes its keys (server/storage/mvcc/kvstore_txn.go, server/etcdserver/txn/txn.go).
 *
 * Lease existence and compaction are not modelled: they create no revision, so a history does not show when they took
 * effect.
 */
import type {
  Compare,
  KeyRange,
  KeyValue,
  Operation,
  RangeRequest,
  StoreRequest,
  StoreResponse,
  WatchEvent,
} from '../clients/request.ts'

export type AnyRequest = StoreRequest | RangeRequest

/** The reference store at one revision. Immutable, so that the linearizability search can backtrack. */
export interface StoreState {
  readonly revision: number
  readonly kvs: ReadonlyMap<string, KeyValue>
  /** Revisions needed by historical reads; `past` retains their states. */
  readonly historicalRevisions: ReadonlySet<number>
  readonly past: PastState | null
}

interface PastState {
  readonly revision: number
  readonly kvs: ReadonlyMap<string, KeyValue>
  readonly older: PastState | null
}

export interface RequestEffect {
  readonly state: StoreState
  /** Null when the store would refuse. */
  readonly response: StoreResponse | null
  readonly events: readonly WatchEvent[]
}

export function emptyStore(historicalRevisions: ReadonlySet<number> = new Set()): StoreState {
  return { revision: 1, kvs: new Map(), historicalRevisions, past: null }
}

export function applyRequest(state: StoreState, request: AnyRequest): RequestEffect {
  const draft: Draft = { state, kvs: null, events: [] }
  const response = applyOperation(draft, request)
  return { state: draft.kvs ? commit(state, draft.kvs) : state, response, events: draft.events }
}

export function matchesResponse(actual: StoreResponse, expected: StoreResponse | null): boolean {
  if (expected === null || actual.kind === 'error' || actual.revision !== expected.revision) return false
  return isSameBody(actual, expected)
}

export function isSameKeyValue(a: KeyValue | null, b: KeyValue | null): boolean {
  return (
    a === b ||
    (a !== null &&
      b !== null &&
      a.key === b.key &&
      a.value === b.value &&
      a.createRevision === b.createRevision &&
      a.modRevision === b.modRevision &&
      a.version === b.version &&
      a.lease === b.lease)
  )
}

export function isInRange(key: string, { key: from, end }: KeyRange): boolean {
  return end === undefined ? key === from : key >= from && (end === '\0' || key < end)
}

export function mayWrite(request: AnyRequest): boolean {
  if (request.kind === 'txn') return [...request.success, ...request.failure].some(mayWrite)
  return request.kind === 'put' || request.kind === 'delete' || request.kind === 'lease-revoke'
}

/**
 * Returns a function that gives indistinguishable states the same string key. `isValueIgnored` selects values that are
 * never observed. The function caches, so create one per search.
 */
export function createStateKeyFunction(
  isValueIgnored: (kv: KeyValue) => boolean = () => false,
): (state: StoreState) => string {
  const serializedKvs = new WeakMap<KeyValue, string>()
  const idByPastState = new WeakMap<PastState, number>()
  const idByStateKey = new Map<string, number>()
  const serializeKv = (kv: KeyValue): string => {
    let text = serializedKvs.get(kv)
    if (text === undefined) {
      text = JSON.stringify([
        kv.key,
        isValueIgnored(kv) ? null : kv.value,
        kv.createRevision,
        kv.modRevision,
        kv.version,
        kv.lease,
      ])
      serializedKvs.set(kv, text)
    }
    return text
  }
  const keyOf = (kvs: ReadonlyMap<string, KeyValue>, past: PastState | null): string =>
    `${past ? pastStateId(past) : ''}${[...kvs.values()].map(serializeKv).sort().join('')}`
  // Intern past states as numbers to keep keys short.
  const pastStateId = (past: PastState): number => {
    let id = idByPastState.get(past)
    if (id === undefined) {
      const key = `${past.revision};${keyOf(past.kvs, past.older)}`
      id = idByStateKey.get(key) ?? idByStateKey.size
      idByStateKey.set(key, id)
      idByPastState.set(past, id)
    }
    return id
  }
  return ({ revision, kvs, past }) => `${revision};${keyOf(kvs, past)}`
}

/** A request in progress. `kvs` is a copy made on the first change. */
interface Draft {
  readonly state: StoreState
  kvs: Map<string, KeyValue> | null
  readonly events: WatchEvent[]
}

const kvsOf = ({ state, kvs }: Draft) => kvs ?? state.kvs
const revisionOf = ({ state, kvs }: Draft) => (kvs ? state.revision + 1 : state.revision)

function commit(
  { revision, kvs, historicalRevisions, past }: StoreState,
  nextKvs: ReadonlyMap<string, KeyValue>,
): StoreState {
  return {
    revision: revision + 1,
    kvs: nextKvs,
    historicalRevisions,
    past: historicalRevisions.has(revision) ? { revision, kvs, older: past } : past,
  }
}

function applyOperation(draft: Draft, request: AnyRequest): StoreResponse | null {
  switch (request.kind) {
    case 'compact':
      return { kind: 'compact', revision: revisionOf(draft) }
    case 'lease-grant':
      return { kind: 'lease-grant', revision: revisionOf(draft), id: request.id, ttl: request.ttl }
    case 'range':
      return readRange(draft.state, kvsOf(draft), revisionOf(draft), request)
    case 'put': {
      const previous = kvsOf(draft).get(request.key) ?? null
      put(draft, previous, request.key, request.value, request.lease ?? 0)
      return { kind: 'put', revision: revisionOf(draft), prevKv: request.prevKv ? previous : null }
    }
    case 'delete': {
      const deletedKvs = kvsInRange(kvsOf(draft), request)
      for (const kv of deletedKvs) remove(draft, kv)
      return {
        kind: 'delete',
        revision: revisionOf(draft),
        deleted: deletedKvs.length,
        prevKvs: request.prevKv ? deletedKvs : [],
      }
    }
    case 'lease-revoke': {
      const attached = kvsInRange(kvsOf(draft), ALL_KEYS).filter(kv => request.id !== 0 && kv.lease === request.id)
      for (const kv of attached) remove(draft, kv)
      return { kind: 'lease-revoke', revision: revisionOf(draft) }
    }
    case 'txn': {
      const succeeded = request.compare.every(compare => evaluateCompare(kvsOf(draft).get(compare.key), compare))
      const responses: StoreResponse[] = []
      for (const operation of succeeded ? request.success : request.failure) {
        const response = applyOperation(draft, operation satisfies Operation)
        if (response === null) return null
        responses.push(response)
      }
      return { kind: 'txn', revision: revisionOf(draft), succeeded, responses }
    }
  }
}

const ALL_KEYS: KeyRange = { key: '', end: '\0' }

function put(draft: Draft, previous: KeyValue | null, key: string, value: string, lease: number): void {
  const modRevision = draft.state.revision + 1
  const kv: KeyValue = {
    key,
    value,
    lease,
    modRevision,
    createRevision: previous?.createRevision ?? modRevision,
    version: (previous?.version ?? 0) + 1,
  }
  draft.kvs ??= new Map(draft.state.kvs)
  draft.kvs.set(key, kv)
  draft.events.push({ type: 'put', kv, prevKv: previous })
}

function remove(draft: Draft, previous: KeyValue): void {
  draft.kvs ??= new Map(draft.state.kvs)
  draft.kvs.delete(previous.key)
  const kv: KeyValue = {
    key: previous.key,
    value: '',
    createRevision: 0,
    modRevision: draft.state.revision + 1,
    version: 0,
    lease: 0,
  }
  draft.events.push({ type: 'delete', kv, prevKv: previous })
}

function readRange(
  state: StoreState,
  currentKvs: ReadonlyMap<string, KeyValue>,
  revision: number,
  request: RangeRequest,
): StoreResponse | null {
  const kvs = kvsAtRevision(state, currentKvs, revision, request.revision ?? 0)
  if (kvs === null) return null
  const matches = kvsInRange(kvs, request)
  const limit = request.limit ?? 0
  const more = limit > 0 && matches.length > limit
  return { kind: 'range', revision, kvs: more ? matches.slice(0, limit) : matches, count: matches.length, more }
}

/** The keys as they were at a revision (0: now); null for one that has not come yet. */
function kvsAtRevision(
  state: StoreState,
  currentKvs: ReadonlyMap<string, KeyValue>,
  currentRevision: number,
  revision: number,
): ReadonlyMap<string, KeyValue> | null {
  if (revision === 0 || revision === currentRevision) return currentKvs
  if (revision > currentRevision) return null
  if (revision === state.revision) return state.kvs
  let past = state.past
  while (past && past.revision > revision) past = past.older
  if (past?.revision !== revision) throw new Error(`the state at revision ${revision} was not asked to be kept`)
  return past.kvs
}

function kvsInRange(kvs: ReadonlyMap<string, KeyValue>, range: KeyRange): readonly KeyValue[] {
  if (range.end === undefined) {
    const kv = kvs.get(range.key)
    return kv ? [kv] : []
  }
  return [...kvs.values()].filter(kv => isInRange(kv.key, range)).sort((a, b) => (a.key < b.key ? -1 : 1))
}

function evaluateCompare(kv: KeyValue | undefined, { target, result, operand }: Compare): boolean {
  // Any comparison with the value of a missing key is false (txn.go, applyCompare).
  if (kv === undefined && target === 'value') return false
  const actual =
    kv === undefined ? 0 : target === 'create' ? kv.createRevision : target === 'mod' ? kv.modRevision : kv[target]
  switch (result) {
    case '=':
      return actual === operand
    case '!=':
      return actual !== operand
    case '<':
      return actual < operand
    case '>':
      return actual > operand
  }
}

/** Compares responses without their revisions, which etcd does not guarantee inside a transaction. */
function isSameBody(actual: StoreResponse, expected: StoreResponse): boolean {
  switch (actual.kind) {
    case 'put':
      return expected.kind === 'put' && isSameKeyValue(actual.prevKv, expected.prevKv)
    case 'delete':
      return (
        expected.kind === 'delete' &&
        actual.deleted === expected.deleted &&
        isSameList(actual.prevKvs, expected.prevKvs)
      )
    case 'range':
      return (
        expected.kind === 'range' &&
        actual.count === expected.count &&
        actual.more === expected.more &&
        isSameList(actual.kvs, expected.kvs)
      )
    case 'txn':
      return (
        expected.kind === 'txn' &&
        actual.succeeded === expected.succeeded &&
        actual.responses.length === expected.responses.length &&
        actual.responses.every((response, i) => isSameBody(response, expected.responses[i]))
      )
    // The server may choose a lease's id and TTL, so only the kind is compared.
    case 'compact':
    case 'lease-grant':
    case 'lease-revoke':
      return expected.kind === actual.kind
    case 'error':
      return false
  }
}

function isSameList(a: readonly KeyValue[], b: readonly KeyValue[]): boolean {
  return a.length === b.length && a.every((kv, i) => isSameKeyValue(kv, b[i]))
}
