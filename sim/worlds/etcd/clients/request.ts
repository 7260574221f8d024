/**
 * Requests and responses of etcd's store, shaped like the KV and Lease services of api/etcdserverpb/rpc.proto.
 * Revisions, versions and lease ids are integers; lease 0 means no lease; TTLs are in seconds.
 */

/** mvccpb.KeyValue. Immutable, so members can share instances. */
export interface KeyValue {
  readonly key: string
  readonly value: string
  readonly createRevision: number
  readonly modRevision: number
  /** Writes since it was created, from 1. */
  readonly version: number
  readonly lease: number
}

/** The half-open range [key, end). A missing or empty `end` selects one key; `'\0'` selects all keys from `key` on. */
export interface KeyRange {
  readonly key: string
  readonly end?: string
}

export interface PutRequest {
  readonly kind: 'put'
  readonly key: string
  readonly value: string
  readonly lease?: number
  readonly prevKv?: boolean
}

export interface DeleteRequest extends KeyRange {
  readonly kind: 'delete'
  readonly prevKv?: boolean
}

export interface RangeRequest extends KeyRange {
  readonly kind: 'range'
  /** Read as of this revision; 0 or left out: the latest. */
  readonly revision?: number
  readonly limit?: number
  /** Served from the member's local store, without contacting the leader. */
  readonly serializable?: boolean
}

/**
 * One condition of a transaction. A key that does not exist has version, revisions and lease 0; a
 * condition on its value never holds (applyCompare, server/etcdserver/txn/txn.go).
 */
export interface Compare {
  readonly key: string
  readonly target: 'version' | 'create' | 'mod' | 'lease' | 'value'
  readonly result: '=' | '!=' | '<' | '>'
  readonly operand: string | number
}

export type Operation = PutRequest | DeleteRequest | RangeRequest

/** Runs `success` if all conditions hold, otherwise `failure`, in a single revision. */
export interface TxnRequest {
  readonly kind: 'txn'
  readonly compare: readonly Compare[]
  readonly success: readonly Operation[]
  readonly failure: readonly Operation[]
}

interface CompactRequest {
  readonly kind: 'compact'
  readonly revision: number
}

interface LeaseGrantRequest {
  readonly kind: 'lease-grant'
  /** Chosen by the caller, or 0: the member that proposes chooses. */
  readonly id: number
  readonly ttl: number
}

interface LeaseRevokeRequest {
  readonly kind: 'lease-revoke'
  readonly id: number
}

/** Requests that are replicated through the Raft log. A range is only replicated as part of a transaction. */
export type StoreRequest =
  PutRequest | DeleteRequest | TxnRequest | CompactRequest | LeaseGrantRequest | LeaseRevokeRequest

/** `revision` is the store's revision after the request. */
export type StoreResponse =
  | { readonly kind: 'put'; readonly revision: number; readonly prevKv: KeyValue | null }
  | {
      readonly kind: 'delete'
      readonly revision: number
      readonly deleted: number
      readonly prevKvs: readonly KeyValue[]
    }
  | {
      readonly kind: 'range'
      readonly revision: number
      readonly kvs: readonly KeyValue[]
      readonly count: number
      readonly more: boolean
    }
  | {
      readonly kind: 'txn'
      readonly revision: number
      readonly succeeded: boolean
      readonly responses: readonly StoreResponse[]
    }
  | { readonly kind: 'compact'; readonly revision: number }
  | { readonly kind: 'lease-grant'; readonly revision: number; readonly id: number; readonly ttl: number }
  | { readonly kind: 'lease-revoke'; readonly revision: number }
  /** The store rejected the request and is unchanged. `error` is etcd's message. */
  | { readonly kind: 'error'; readonly revision: number; readonly error: string }

/** What a watch receives: all events of one revision together, in the order they were made. */
export interface WatchEvent {
  readonly type: 'put' | 'delete'
  /** For a delete: the key, its modRevision, everything else empty or 0. */
  readonly kv: KeyValue
  /** The pair just before this revision; null when there was none, or when it has been compacted. */
  readonly prevKv: KeyValue | null
}
