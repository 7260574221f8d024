/**
 * The RPCs that a client can send to a member, and their replies (api/etcdserverpb/rpc.proto). Members are identified
 * by name, where real etcd uses hexadecimal ids.
 */
import type { KeyRange, RangeRequest, StoreRequest, StoreResponse } from './request.ts'

export interface WatchCall extends KeyRange {
  readonly kind: 'watch'
  /** First revision to send; 0 or left out: from now on. */
  readonly revision?: number
  /** `clientv3.WithRequireLeader`, which `etcdctl watch` sets. */
  readonly requireLeader?: boolean
}

export type OperatorCall =
  | { readonly kind: 'member-list'; readonly serializable?: boolean }
  | ({ readonly kind: 'member-add'; readonly name: string; readonly learner?: boolean } & PeerUrls)
  /** `to`: host name of the new peer URL. */
  | ({
      readonly kind: 'member-update'
      readonly name: string
      readonly raftId?: number
      readonly to: string
    } & PeerUrls)
  /** `raftId` picks the member when several were added for the same machine. */
  | { readonly kind: 'member-promote'; readonly name: string; readonly raftId?: number }
  | { readonly kind: 'member-remove'; readonly name: string; readonly raftId?: number }
  | { readonly kind: 'move-leader'; readonly name: string }
  | {
      readonly kind:
        'status' | 'health' | 'hash' | 'alarm-list' | 'alarm-disarm' | 'snapshot-save' | 'defrag' | 'lease-list'
    }

export type LeaseCall =
  | { readonly kind: 'lease-keep-alive'; readonly id: number }
  | { readonly kind: 'lease-time-to-live'; readonly id: number }

export type Call = StoreRequest | RangeRequest | WatchCall | OperatorCall | LeaseCall

export interface MemberStatus {
  readonly name: string
  readonly leader: boolean
  readonly learner: boolean
  /** Term of the last entry applied, not of an election under way (server.go setTerm). */
  readonly raftTerm: number
  readonly raftIndex: number
  readonly raftAppliedIndex: number
  readonly revision: number
  /** Size of the database file and of its used pages, bytes. */
  readonly dbSize: number
  readonly dbSizeInUse: number
  /** `etcdserver: no leader`, alarms; empty when all is well. */
  readonly errors: readonly string[]
}

export interface ListedMember {
  readonly id: number
  readonly name: string
  readonly started: boolean
  /** The member has a name although it never ran; etcdctl then lists it as started. */
  readonly named?: boolean
  readonly learner: boolean
  /** The registered peer URL, when it is not the one that the machine listens on. */
  readonly address?: string
}

export interface Backup {
  readonly at: number
  readonly member: string
  readonly revision: number
  readonly hash: number
  readonly keys: number
  /** Bytes. */
  readonly size: number
}

export type Reply =
  | StoreResponse
  | { readonly kind: 'member-list'; readonly members: readonly ListedMember[] }
  | { readonly kind: 'status'; readonly status: MemberStatus }
  | { readonly kind: 'hash'; readonly revision: number; readonly hash: number }
  | { readonly kind: 'alarm-list'; readonly alarms: readonly string[] }
  | {
      readonly kind: 'lease'
      readonly id: number
      /** Seconds left; -1 if the lease does not exist. */
      readonly ttl: number
      /** The TTL that it was granted with, seconds. */
      readonly granted: number
      readonly keys: readonly string[]
    }
  | { readonly kind: 'lease-list'; readonly ids: readonly number[] }
  /** `backup`: index of the saved file in `EtcdState.backups`. */
  | { readonly kind: 'snapshot-save'; readonly backup: number }
  | { readonly kind: 'done' }

const READ_CALLS: readonly Call['kind'][] = [
  'range',
  'member-list',
  'status',
  'health',
  'hash',
  'alarm-list',
  'lease-list',
  'lease-time-to-live',
  'watch',
]

/** Reads are tried again elsewhere when they fail (clientv3's retry policy, repeatable); writes are not. */
export const isRepeatable = ({ kind }: Call) => READ_CALLS.includes(kind)

const ADMINISTRATION_CALLS: readonly Call['kind'][] = [
  'member-add',
  'member-update',
  'member-promote',
  'member-remove',
  'move-leader',
  'compact',
  'defrag',
  'alarm-disarm',
  'snapshot-save',
]

/** Whether a call administers the cluster. The others use its data or only look at it. */
export const isAdministration = ({ kind }: Pick<Call, 'kind'>) => ADMINISTRATION_CALLS.includes(kind)

export const rangeOf = ({ key, end }: WatchCall): KeyRange => ({ key, ...(end !== undefined && { end }) })

export function labelOf(call: Call): string {
  switch (call.kind) {
    case 'put':
      return `${call.key}=${call.value}`
    case 'delete':
      return `−${call.key}`
    case 'range':
      return `${call.key} ?`
    case 'watch':
      return `${call.key} …`
    case 'txn':
      return 'txn'
    case 'compact':
      return `⊣${call.revision}`
    case 'lease-grant':
    case 'lease-revoke':
    case 'lease-keep-alive':
    case 'lease-time-to-live':
      return `bail ${call.id || ''}`.trim()
    case 'member-add':
      return `+${call.name}`
    case 'member-remove':
      return `−${call.name}`
    case 'member-update':
      return `→${call.name}`
    case 'member-promote':
      return `↑${call.name}`
    default:
      return call.kind
  }
}

/** `peerUrls` are as typed at a console. `address` is set if the host listens elsewhere, e.g. "http://m4:2381". */
type PeerUrls = Readonly<Partial<Record<'address' | 'peerUrls', string>>>
