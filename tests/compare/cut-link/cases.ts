/** The failures that the check plays. */
import { LAYOUTS, type Site } from './layout.ts'
import type { Variant } from './settings.ts'

export interface Case {
  readonly name: string
  readonly failure: 'link' | 'a-cut-off' | 'a-off' | 'a-restarts' | 'b-off' | 'database-down'
  readonly variant: Variant
  /** The site of etcd's leader, and of the active controller-manager. */
  readonly leader: Site
  /** The site of the operator's leader. */
  readonly operator: Site
  /** The API server to which the primary is connected before the failure. */
  readonly primaryApi: Site
  /** The same, for the operator and the replicas. */
  readonly otherApi: Site
  readonly seconds: number
  /** Seconds after which A’s links come back. By default, a cut lasts for the whole case. */
  readonly repairedAfter?: number
  /** CloudNativePG's minor version, where it is not the usual one for the variant. */
  readonly version?: string
  /** The votes of each site when the cluster is created. By default, each of three zones has one. */
  readonly layout?: '2/1'
  /** The site on which the primary is created, if not A. */
  readonly primary?: 'B'
  /**
   * Steps that come before the failure. `conversion` is the file's steps for an existing database. `recovery` is the
   * loss of A and the whole recovery guide, after which every vote is on B.
   */
  readonly before?: 'conversion' | 'recovery'
}

type Start = Pick<Case, 'leader' | 'operator' | 'primaryApi' | 'otherApi'>

/** In `a-restarts`, A has power again after the time that the talk allows a VM to start. */
export const RESTART_SECONDS = 120
/** Nodes go NotReady within 90 s. */
const NODE_SECONDS = 100
/** A primary that steps down is back, or replaced, within 100 s. The last 30 s give the final state. */
const STEP_DOWN_SECONDS = 130
/** Longer than a failover. */
const FAILOVER_SECONDS = 180
/** With the defaults of 1.30, a primary that fails its probe takes 210 s to stop. */
const SHUTDOWN_SECONDS = 280
/** Pods are evicted 300 s after their Node goes NotReady, and a failover may follow. */
const EVICTION_SECONDS = 480

/** Losing A then takes the longest to repair. */
const ALL_ON_A: Start = { leader: 'A', operator: 'A', primaryApi: 'A', otherApi: 'A' }
/** The operator then notices the loss of A as early as it can. */
const ALL_ON_B: Start = { leader: 'B', operator: 'B', primaryApi: 'B', otherApi: 'B' }
/** Losing B then takes the primary's API server and a replica at once. */
const CONNECTED_TO_B: Start = { ...ALL_ON_A, primaryApi: 'B' }
/** The operator keeps the API and loses sight of the primary, so it replaces one that is no longer Ready. */
const acrossLink = (leader: Site, primaryApi: Site): Start => ({ leader, operator: 'B', primaryApi, otherApi: 'C' })

function createCase(failure: Case['failure'], variant: Variant, start: Start, seconds: number): Case {
  const subject = failure === 'link' ? `link-leader-${start.leader.toLowerCase()}` : failure
  return { name: `${subject}-${variant}`, failure, variant, ...start, seconds }
}

const repairedCut = (repairedAfter: number): Case => ({
  ...createCase('a-cut-off', 'defaults', ALL_ON_B, SHUTDOWN_SECONDS),
  name: `a-cut-off-${repairedAfter}s-defaults`,
  repairedAfter,
})

/** Losing B or the link then takes every leader from A, and the primary's API server. */
const onTwoSites = (subject: string, failure: Case['failure'], changes?: Partial<Case>): Case => ({
  ...createCase(failure, 'two-sites', ALL_ON_B, STEP_DOWN_SECONDS),
  name: `${subject}-two-sites`,
  layout: '2/1',
  ...changes,
})

const onExistingDatabase = (plan: Case): Case => ({
  ...plan,
  name: `${plan.failure}-existing-${plan.variant}`,
  before: 'conversion',
})

const onVersion = (version: string, plan: Case): Case => ({ ...plan, name: `${plan.name}-${version}`, version })

/** Our files are for 1.31. The talk tells what happens without them on 1.30. */
export const operatorVersionOf = ({ version, variant }: Case) => version ?? (variant === 'defaults' ? '1.30' : '1.31')

export const firstLayoutOf = ({ layout }: Case) => LAYOUTS[layout ?? '1/1/1']
export const layoutAtFailureOf = (plan: Case) => (plan.before === 'recovery' ? LAYOUTS['0/3'] : firstLayoutOf(plan))

export const CASES: readonly Case[] = [
  createCase('a-off', 'files', ALL_ON_A, FAILOVER_SECONDS),
  createCase('a-cut-off', 'files', ALL_ON_A, FAILOVER_SECONDS),
  // A's API server loses etcd's leader, which silences it for longer than a cut does.
  createCase('link', 'files', acrossLink('B', 'A'), FAILOVER_SECONDS),
  createCase('a-restarts', 'vm', ALL_ON_B, RESTART_SECONDS + NODE_SECONDS),
  createCase('a-restarts', 'defaults', ALL_ON_B, RESTART_SECONDS + NODE_SECONDS),
  createCase('link', 'defaults', acrossLink('C', 'B'), SHUTDOWN_SECONDS),
  createCase('b-off', 'defaults', CONNECTED_TO_B, SHUTDOWN_SECONDS),
  createCase('b-off', 'files', CONNECTED_TO_B, STEP_DOWN_SECONDS),
  createCase('b-off', 'vm', CONNECTED_TO_B, NODE_SECONDS),
  createCase('link', 'files', acrossLink('A', 'B'), FAILOVER_SECONDS),
  createCase('link', 'defaults', acrossLink('A', 'C'), FAILOVER_SECONDS),
  createCase('database-down', 'files', ALL_ON_A, NODE_SECONDS),
  createCase('database-down', 'one-vip', ALL_ON_A, NODE_SECONDS),
  createCase('a-cut-off', 'defaults', ALL_ON_A, SHUTDOWN_SECONDS),
  // The links return while the primary shuts down: before its failover, then after it.
  repairedCut(36),
  repairedCut(100),
  createCase('a-off', 'one-operator', ALL_ON_A, EVICTION_SECONDS),
  onVersion('1.31', createCase('a-cut-off', 'defaults', ALL_ON_A, FAILOVER_SECONDS)),
  onVersion('1.30', createCase('link', 'files', acrossLink('A', 'B'), FAILOVER_SECONDS)),
  onExistingDatabase(createCase('a-off', 'files', ALL_ON_A, FAILOVER_SECONDS)),
  onTwoSites('link', 'link'),
  onTwoSites('b-off', 'b-off'),
  // The mistake that the file's rule prevents: the primary is on the side that has one vote.
  onTwoSites('link-primary-on-b', 'link', { primary: 'B', seconds: FAILOVER_SECONDS }),
  onExistingDatabase(onTwoSites('b-off', 'b-off')),
  onTwoSites('link-after-recovery', 'link', { before: 'recovery' }),
]
