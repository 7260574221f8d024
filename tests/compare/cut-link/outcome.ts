/** What a case showed. Times are whole seconds after the failure. */
import { openRecordings } from '../recordings.ts'
import type { Case } from './cases.ts'
import type { Site } from './layout.ts'

/** A null end means that it lasted until the end of the case. What was already so before the failure starts at 0. */
export type Span = [from: number, to: number | null]

/**
 * `page` needs no database, and `buy` writes to it. `A` and `B` are the load balancers' own addresses. `buyVip` goes to
 * the VIP from a host that sees both sites. `buyFirstHolder` is `buyA` while A holds the VIP, otherwise `buyB` while B
 * does, otherwise a failure: the simulator's assumption. `service` asks a worker of A for a page, without HAProxy.
 * `lookup` makes that worker resolve the database's name.
 */
export type Target = 'service' | 'lookup' | 'pageA' | 'pageB' | 'buyA' | 'buyB' | 'buyVip' | 'buyFirstHolder'

export interface Tally {
  readonly sent: number
  readonly failed: number
  readonly firstFailure: number | null
  readonly lastFailure: number | null
  /** The share that failed in the last 30 s, from 0 to 1. */
  readonly finalShare: number
}

export interface Leaders {
  readonly etcd: Site
  readonly controllers: Site
  /** Null between two leaders. */
  readonly operator: Site | null
}

/** Of the writes that were confirmed, those that the last primary lacks, and when the last of them was sent. */
export interface Loss {
  readonly count: number
  readonly of: number
  readonly last: number | null
}

/** What a planned step cost the shop, timed from its command. `lost` includes what an earlier failure lost. */
export interface Interruption {
  readonly lastFailure: number | null
  readonly lost: number
}

/** A file's steps for an existing database. */
export interface Conversion {
  /** By pod, before the steps. The primary comes first. */
  readonly instances: Readonly<Record<string, Site>>
  /** Null if the primary was already on the right site. */
  readonly switchover: Interruption | null
  /** The changes to the fields, and each period during which purchases failed. */
  readonly restart: Interruption & { readonly outages: readonly Span[] }
  /** Whether those changes left the primary where it was. */
  readonly keepsPrimary: boolean
  readonly deletedVolumes: readonly string[]
  /** The lines that the file expects from its last command, and that the command did not print. */
  readonly missingLines: Readonly<Record<'before' | 'after', readonly string[]>>
}

/** The loss of A, and the recovery guide. The counts are of confirmed purchases, and the times in seconds. */
export interface Recovery {
  /** See `hashScript`. */
  readonly script: string
  /** The guide's kubectl commands. */
  readonly commands: readonly string[]
  readonly sellsAfterTaint: number
  /** Those that the new primary lacks. */
  readonly lostWithA: number
  /** Those that A confirmed, and that the copy of its volume lacks. */
  readonly missingFromCopy: number
  /** The new primary's pod is deleted while A is away. The remedy is to delete the Pending pod. */
  readonly deletedPrimary: { readonly isRecreated: boolean; readonly sellsAfterRemedy: number }
  /** Writes sent straight to the old primary, from its worker's start until it is a Ready replica. */
  readonly oldPrimaryWrites: { readonly accepted: number; readonly refused: number }
  /** Null if the file's rule left the primary where it was. */
  readonly switchover: Interruption | null
  /** Those that the primary lacks after the last step. */
  readonly lostInAll: number
}

export interface Outcome {
  /** What came before the failure, in the cases that have such steps. */
  readonly conversion?: Conversion
  readonly recovery?: Recovery & { readonly idlePercent: number }
  /** The share of the cores' time that was left during the failure. Near 0, the times are too long. */
  readonly machine: { readonly cores: number; readonly idlePercent: number }
  /** By pod. The primary comes first. */
  readonly instances: Readonly<Record<string, Site>>
  readonly leadersBefore: Leaders
  readonly leadersAfter: Leaders
  /** By Node, for those that were ever not Ready. */
  readonly notReady: Readonly<Record<string, Span[]>>
  /** When each load balancer held each VIP. */
  readonly vips: Readonly<Record<'api' | 'shop', Record<'A' | 'B', Span[]>>>
  readonly requests: Readonly<Record<Target, Tally>>
  /** The first primary's liveness probe, which runs every 10 s. A null time means that it let the primary run. */
  readonly liveness: { readonly mostFailuresInARow: number; readonly stoppedAt: number | null }
  /** When the first primary stopped because its Lease was stale. Absent if it did not, as always before 1.31. */
  readonly steppedDownAt?: number
  readonly promotion: { readonly at: number; readonly pod: string } | null
  /**
   * Null when the database is down. The shop's purchases, `buy`, close a connection whose COMMIT waits. The two other
   * clients cancel that COMMIT: `cancel` believes the answer, and `readWarning` takes a warning for a failure.
   */
  readonly lost: Readonly<Record<'buy' | 'cancel' | 'readWarning', Loss>> | null
  /** The primary's return to A after the repair. Null in the cases that do not need it, or do not try it. */
  readonly switchover: Interruption | null
}

export interface Recording extends Outcome {
  readonly plan: Case
  readonly versions: Readonly<Record<string, string>>
  readonly settingsHash: string
}

export function formatRecording(recording: Recording): string {
  const lines = Object.entries(recording).map(([key, value]) => `  "${key}": ${JSON.stringify(value)}`)
  return `{\n${lines.join(',\n')}\n}\n`
}

export const { readRecording, writeRecording } = openRecordings(new URL('recorded/', import.meta.url), formatRecording)
