/** Parts of a member's state, and the identity of its cluster. */
import type { Snapshot } from '../../../raft/index.ts'
import type { Micros } from '../../../kernel/time.ts'
import type { Wal } from './wal.ts'

/** A cluster as it was created, from a static configuration or a backup. */
export interface Cluster {
  /** --initial-cluster-token. */
  readonly token: string
  /** Stands for etcd's cluster id: members with equal keys accept each other. See `clusterKey`. */
  readonly key: string
  /** Identifies the backup and restore options; empty for a cluster that started with no data. */
  readonly dataSource: string
  /** A new number for each bootstrap, restore or --force-new-cluster. Logs must agree only within a lineage. */
  readonly lineage: number
  readonly origin: Snapshot
}

export interface DataDir {
  readonly raftId: number
  /** Index of its cluster. */
  readonly cluster: number
  readonly lineage: number
  /** When it was bootstrapped or restored, µs; omitted if it holds the cluster's whole history. */
  readonly createdAt?: number
}

/** A data directory that its machine's member is not using. */
export interface Folder {
  readonly data: DataDir | null
  readonly wal: Wal
  readonly backend: Pick<Backend, 'applied' | 'size'>
  /** It comes from a backup, and no member has run on it. */
  readonly isJustRestored: boolean
}

export interface MemberEntry {
  readonly raftId: number
  /** 0 if the member was added for a host that does not exist. */
  readonly machineId: number
  /** Set when the peer URL is not where the machine listens: "http://m4:2381", or another machine's name. */
  readonly address?: string
  /** Its URLs as typed, sorted and joined by commas, unless they are its default. They give an initial member's id. */
  readonly peerUrls?: string
  /** When `address` was set, µs. Connections opened earlier stay open. */
  readonly movedAt?: number
  readonly started: boolean
  readonly learner: boolean
}

export type MemberLocation = Pick<MemberEntry, 'machineId' | 'address' | 'peerUrls'>

/** `applied`: index of the last entry in the file. `nextFlushAt`: time of the next flush, µs. */
export interface Backend {
  applied: number
  nextFlushAt: number
  /** File size before the last compaction, bytes; only defragmentation shrinks the file. */
  size: number
}

export interface PendingJoin {
  /** --initial-cluster, if it was given. */
  readonly initialCluster: readonly string[] | null
  readonly peerUrls: Readonly<Record<string, string>>
  /** Machine ids of the peers left to ask: for the member list while `data` is null, then for their version. */
  peersLeft: number[]
  /** When the first of `peersLeft` was asked, µs. */
  askedAt: number
  nextPollAt: number
  /** The identity found in a peer's member list; written to disk only at the end. */
  data: DataDir | null
  /** The `StartFailure` code to exit with if no identity is found. */
  failure: number
}

/** Selects the nth matching message in flight, in send order, or else the next matching message sent. */
export interface MessageSelector {
  /** Names of members or clients. Without `to`, any recipient matches. */
  readonly from: string
  readonly to?: string
  /** One of `MESSAGES`; by default anything but heartbeats, whose loss has little effect. */
  readonly message?: string
  readonly nth?: number
}

export type MessageAction = MessageSelector &
  (
    | { readonly type: 'lose-message' | 'double-message' }
    /** `by`: extra delay, µs. */
    | { readonly type: 'delay-message'; readonly by: Micros }
  )
