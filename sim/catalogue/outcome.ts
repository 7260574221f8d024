/** What a failure does to an architecture. Cards, tables, causes and cures all take their words from it. */
import type { Micros } from '../kernel/time.ts'
import type { RequestPathView } from '../worlds/platform/view.ts'

/** By ending, the chances that fall the other way. See `endings.ts`. */
export const REVERSED_CHANCES = {
  usual: [],
  router: ['router'],
  operator: ['operator'],
  both: ['router', 'operator'],
  connection: ['connection'],
  routerAndConnection: ['router', 'connection'],
  operatorAndConnection: ['operator', 'connection'],
  all: ['router', 'operator', 'connection'],
} as const
export type Ending = keyof typeof REVERSED_CHANCES
export const ENDINGS = Object.keys(REVERSED_CHANCES) as readonly Ending[]

/** What the API, the customers and the control planes are like, from a time after the failure until the next phase. */
export interface Phase {
  readonly from: Micros
  readonly api: 'up' | 'slow' | 'down'
  readonly served: 'all' | 'some' | 'none'
  /** Running control planes on each site. */
  readonly voters: readonly number[]
}

/** What a person finds, before any repair. */
export interface LastingOutage extends Omit<Phase, 'from'> {
  /** The most running control planes that one of them reaches, itself included. */
  readonly reachableVotes: number
  readonly quorum: number
  readonly isStorageStopped: boolean
  readonly areWorkersReady: boolean
  /** The sites that hold the customers' VIP, or the one that their DNS record names. */
  readonly holders: readonly string[]
  readonly failingPaths: readonly RequestPathView[]
  /** Of the instance that was last made primary. */
  readonly primarySite: string
  /** `exited` is on a node that still runs. */
  readonly primary: 'running' | 'exited' | 'off'
  /** Once the failure is repaired, the operator may promote the stale replica before that primary has restarted. */
  readonly isRepairRisky: boolean
}

/** Times run from the failure, to the second. Null means that the run ended first. */
export interface Outcome {
  /** Until an API answers without delay, and its controllers run. */
  readonly api: Micros | null
  /** Until every customer is served. */
  readonly shop: Micros | null
  /** How far back that API's data went. */
  readonly lost: Micros
  /** The recovery starts from a surviving member, so it also loses that member's lag, which no run can predict. */
  readonly losesLag: boolean
  /**
   * What the shop's database loses: nothing, the lag of an asynchronous replica, or also the writes that a replaced
   * primary went on confirming.
   */
  readonly databaseLoss: 'none' | 'lag' | 'writes'
  /** Absent if the database loses nothing. */
  readonly databaseLossAt?: Micros
  /** A person acts, or would have to. */
  readonly manual: boolean
  /** Absent if nobody is needed, and with one cluster per site. */
  readonly outage?: LastingOutage
  /** The first starts at the failure, and the last never ends. */
  readonly phases: readonly Phase[]
  /** The other fields describe the usual ending. These are the endings that differ from it, if any. */
  readonly otherEndings?: Readonly<Partial<Record<Ending, Outcome>>>
}
