/**
 * The interface of the control plane's data store, with one member on each control-plane VM (stacked topology). It
 * keeps the platform independent of the etcd world; `with-store.ts` combines the two.
 */
import type { EventGroup, Kernel, World } from '../../kernel/world.ts'

export interface MemberView {
  readonly name: string
  /** Empty while the member is stopped. */
  readonly role: '' | 'leader' | 'follower' | 'candidate'
  readonly votes: boolean
  /** The process has crashed although its VM runs. */
  readonly panicked: boolean
}

export interface StoreView {
  readonly name: string
  /** Empty when there is no leader; `term` is then the highest known. */
  readonly leader: string
  readonly term: number
  readonly quorum: number
  /** By control plane. */
  readonly members: readonly MemberView[]
}

export interface MemberPlacement {
  readonly name: string
  readonly site: number
}

type WorldMethods<StoreState> = Pick<
  World<never, StoreState, never, unknown>,
  | 'eventTypes'
  | 'valueLabels'
  | 'handle'
  | 'slowMotionOf'
  | 'importance'
  | 'narrate'
  | 'landmark'
  | 'immutableProperties'
>

/**
 * Members are numbered like the control planes, from 0. Methods must use the kernel they are passed, which is a nested
 * one (`sim/kernel/nest.ts`).
 * @typeParam StoreState the store's state, plain data
 * @typeParam StoreDisk an immutable image of a member's disk
 */
export interface ControlPlaneStore<StoreState, StoreDisk> extends WorldMethods<StoreState> {
  readonly id: string
  readonly maxMembers: number
  readonly messageSentEvent: string
  readonly group: EventGroup
  /** French fragments to insert into the platform's note on model limits. */
  readonly modelLimits: { readonly modelled: string; readonly leftOut: string }
  build(sites: readonly string[], placements: readonly MemberPlacement[], kernel: Kernel): StoreState
  /** Called when the member's VM stops. `start` receives a restored disk image, or null for the member's own disk. */
  stop(state: StoreState, kernel: Kernel, memberIndex: number): void
  start(state: StoreState, kernel: Kernel, memberIndex: number, disk: StoreDisk | null): void
  /** Restarts the member, whose VM runs, as the only one of its cluster. */
  forceNewCluster(state: StoreState, kernel: Kernel, memberIndex: number): void
  move(state: StoreState, memberIndex: number, site: number): void
  setCut(state: StoreState, kernel: Kernel, fromSite: number, toSite: number, cut: boolean): void
  imageOf(state: StoreState, memberIndex: number): StoreDisk
  canAcknowledgeWrite(state: StoreState, kernel: Kernel, memberIndex: number): boolean
  /** Whether this member believes that there is a leader, which may be gone. */
  knowsLeader(state: StoreState, memberIndex: number): boolean
  /** The store's revision if this member leads and has applied all committed entries; otherwise -1. */
  leaderRevisionOf(state: StoreState, memberIndex: number): number
  appliedRevisionOf(state: StoreState, memberIndex: number): number
  /** Sends a write from the API server on this member's VM. */
  write(state: StoreState, kernel: Kernel, memberIndex: number): void
  view(state: StoreState, kernel: Kernel): StoreView
}
