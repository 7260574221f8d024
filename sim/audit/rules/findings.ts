/** What the rules can find about an application, and the one function that turns findings into a verdict. */
import type { WorkloadFacts } from '../facts/facts.ts'
import type { Weight } from '../facts/tolerance.ts'
import type { Cause, Caveat } from '../model/codes.ts'
import { isSafe, isStopped, rankOf } from '../model/outcomes.ts'
import type { Essential, Product } from '../model/product.ts'
import type { Restriction } from '../model/restriction.ts'
import type {
  Outcome,
  ReadyPod,
  ReplicationSetting,
  Verdict,
  Workload,
  WorkloadId,
  ZoneReport,
} from '../model/types.ts'

/** What a link does to the application at its start. */
export interface Effect {
  /**
   * `replicas`: the link leads to replicas only, and none is left. `stale`: a share of the calls goes to lost pods.
   * `unread`: an object that the dump lacks may name the provider.
   */
  readonly kind: 'provider' | 'replicas' | 'stale' | 'unread'
  readonly provider: Application
  /** What a certain link would pass on. */
  readonly outcome: Outcome
  readonly outageSeconds: number
  readonly isProbable?: boolean
  /** Set if the only doubt is that this store, which may be the provider, comes back without its data. */
  readonly emptied?: WorkloadId
  /** A probable link lies between the provider and that store. */
  readonly isEmptiedProbable?: boolean
}

export interface Votes {
  readonly left: number
  readonly total: number
  /** The installation that has the votes, if it is another one. */
  readonly holder?: WorkloadId
}

/** The first finding of an application that is no known product. */
export type WorkloadFinding =
  | { kind: 'not-evaluated'; blockers: readonly Caveat[] }
  | { kind: 'idle-controller' | 'preempts' | 'has-all-pods' }
  | { kind: 'lacks-pods'; obstacle: Cause }

/** The first finding of a known product. `unless` is what the dump does not show, and that could lift a stop. */
export type ProductFinding = { unless?: 'outside-voter' | 'replica-elsewhere' } & (
  | { kind: 'not-evaluated'; blockers: readonly Caveat[] }
  | { kind: 'holds' | 'restarts' | 'storage-down' | 'had-no-quorum' | 'read-only' | 'isolated-primary' }
  | { kind: 'few-copies'; left: number; total: number }
  | { kind: 'no-essential'; essential: Essential }
  | { kind: 'no-quorum' | 'needs-outside-voter' | 'cannot-promote'; votes: Votes }
  | { kind: 'no-copy' | 'no-failover' | 'primary-restart' }
  | { kind: 'failover'; awaitsOperator: boolean }
)

/** Each of these comes on top of the findings before it. */
export type LaterFinding =
  | { kind: 'leader-service'; relabelling: Relabelling; operator?: string }
  | { kind: 'wait'; provider: WorkloadId; isHeld: boolean }
  | { kind: 'lost-tiebreaker' | 'storage-provider' | 'witness' }
  | { kind: 'unread-settings'; provider: WorkloadId }
  | { kind: Restriction['kind']; sources: readonly string[] }
  | { kind: 'shared-votes'; votes: Votes }
  | { kind: 'dependency' | 'stale-call'; effect: Effect }

/** What moves the label by which a Service selects a leader, or why nothing does. */
export type Relabelling = 'no-control-plane' | 'members' | 'unknown' | 'no-operator' | 'operator' | 'late' | 'bypassed'

export type ApiFinding =
  | { kind: 'api-witness' | 'api-quorum' | 'api-load-balancer' | 'api-servers' | 'api-unplaced' }
  | { kind: 'api-controllers' | 'api-managed' | 'api-holds' | 'api-returns' }

/** What any finding does to the verdict. */
export interface Impact extends Partial<Verdict> {
  /** Null if it is unknown. */
  readonly outageSeconds?: number | null
  readonly dependsOn?: readonly WorkloadId[]
  /** The caveat that the usual setting would lift. */
  readonly assumed?: Caveat
}

export type Finding<Kind = WorkloadFinding | ProductFinding | LaterFinding | ApiFinding> = Readonly<Kind> & Impact

export interface Conclusion extends Verdict, Pick<Impact, 'assumed'> {
  /** Time with no pod serving; null if it does not end or is unknown. */
  readonly outageSeconds: number | null
  readonly dependsOn: readonly WorkloadId[]
}

export interface Judged {
  readonly findings: readonly Finding[]
  readonly verdict: Conclusion
}

export interface JudgedWorkload extends Judged {
  readonly workload: Workload
  readonly facts: WorkloadFacts
  /** Where the simulation cannot be trusted, no lost pod is assumed to return. */
  readonly counts: PodCounts
}

export type Members = readonly JudgedWorkload[]

/** Serving pods. */
export type PodCounts = Readonly<Record<'desired' | 'before' | 'afterLoss' | 'atEnd' | 'afterFencing', number>>

export interface SiteFacts {
  /** The lost one. */
  readonly site: string
  readonly siteOfPod: (pod: ReadyPod) => string
  /** Whether the user said that the storage system of this member survives. */
  readonly isVouchedFor: (member: Workload) => boolean
  readonly lostNodes: ReadonlySet<string>
  /** Why nothing can act through the API, if that is so. */
  readonly controlPlaneObstacle?: 'api' | 'controllers'
  /** How long Kubernetes takes to see that a node is lost, once any outage of the API is added. */
  readonly detectionSeconds: number
  /** How long these lost nodes take to run again elsewhere. Undefined if they do not fail over. */
  readonly restartSecondsOf: (nodes: readonly string[]) => number | undefined
  /** Every workload of the cluster, at the positions that links use. */
  readonly all: Members
  /** Those that vote for others, and hold no data. */
  readonly tiebreakers: Members
}

export interface InstallationFacts extends Weight {
  readonly product: Product
  readonly site: SiteFacts
  readonly members: Members
  readonly voters: Members
  readonly copies: Members
  readonly operators: Members
  /** The voters that count: its own, or those of the installation that votes for it. */
  readonly electorate: Members
  /** Its voters may run elsewhere, as with Kafka and a separate ZooKeeper, or be members whose roles are not shown. */
  readonly hasUnseenVoters: boolean
  readonly losesMostCopies: boolean
  /** If no label shows the primary, it may be any copy. */
  readonly lostPrimaries: readonly ReadyPod[]
  readonly settings: readonly (readonly ReplicationSetting[])[]
}

export interface Application extends Judged {
  readonly id: WorkloadId
  readonly members: Members
  /** A known product is judged on its installation. Anything else is judged as one workload, which may be a sum. */
  readonly installation?: InstallationFacts
  readonly whole?: JudgedWorkload
}

export interface JudgedApplication extends Application {
  /** Set when applications suffer from its loss: what it is to them. */
  readonly service?: 'dns' | 'ingress' | 'webhook' | 'storage'
  /** It had no pod before the loss, which is not to blame. */
  readonly isAlreadyDown?: boolean
  /** See `findCertainOutages`. */
  readonly certainOutageSeconds?: number | null
}

export interface JudgedApi extends Judged {
  readonly status: ZoneReport['api']
  /** Those of etcd. */
  readonly votes: Votes
  /** The site of each member of etcd. */
  readonly memberSites: readonly string[]
}

/** All that the rules have found about the loss of one site. */
export interface JudgedSite {
  readonly site: SiteFacts
  readonly api: JudgedApi
  /** Worst first. */
  readonly applications: readonly JudgedApplication[]
}

const UNTOUCHED: Conclusion = { outcome: 'serving', cause: 'none', caveats: [], outageSeconds: 0, dependsOn: [] }

/** The worst finding decides, and any caveat rules out a safe verdict. A stop lifts the doubts found before it. */
export function conclude(findings: readonly Finding[]): Conclusion {
  return findings.reduce((before, finding): Conclusion => {
    const { outcome: own = 'serving', caveats = [], outageSeconds = 0, dependsOn = [] } = finding
    const outcome = caveats.length > 0 && isSafe({ outcome: own }) ? 'conditional' : own
    // Members without data are judged on the votes that they lose, whatever their pods do.
    const isReset = finding.kind === 'lost-tiebreaker'
    const prevails = isReset || rankOf({ outcome }) <= rankOf(before)
    const endsUnknown = isStopped(finding) || outageSeconds === null || before.outageSeconds === null
    // A provider is the first thing to name.
    const merge = <T>(old: readonly T[], added: readonly T[]) =>
      finding.kind === 'dependency' ? [...added, ...old] : [...old, ...added]
    return {
      outcome: prevails ? outcome : before.outcome,
      cause: isReset || (prevails && !isStopped(before)) ? (finding.cause ?? before.cause) : before.cause,
      caveats: isReset || isStopped(finding) ? caveats : [...new Set(merge(before.caveats, caveats))],
      outageSeconds: endsUnknown ? null : Math.max(before.outageSeconds, outageSeconds),
      dependsOn: merge(before.dependsOn, dependsOn),
      assumed: finding.assumed ?? before.assumed,
    }
  }, UNTOUCHED)
}

export const judge = (...findings: Finding[]): Judged => ({ findings, verdict: conclude(findings) })

export const withFinding = <T extends Judged>(judged: T, finding: Finding | undefined): T =>
  finding ? { ...judged, ...judge(...judged.findings, finding) } : judged

/** The result of the first rule that has one. */
export function applyFirst<Facts, Result>(
  rules: readonly ((facts: Facts) => Result | false | undefined)[],
  facts: Facts,
) {
  for (const rule of rules) {
    const result = rule(facts)
    if (result) return result
  }
  return undefined
}

/** A member of a known product is out at least as long as its own pods. */
export function outageOf({ verdict: { outageSeconds }, whole }: Application, { verdict: own }: JudgedWorkload) {
  if (whole || outageSeconds === null) return outageSeconds
  return own.outageSeconds === null ? null : Math.max(outageSeconds, own.outageSeconds)
}
