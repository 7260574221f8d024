/** What a link of any format describes. */
import type { Micros } from '../kernel/time.ts'
import type { TimedAction } from '../run/run.ts'
import type { Scenario } from '../run/scenario.ts'

export interface SharedRun {
  /** The scenario before the `seed` and `settings` overrides. */
  readonly scenario: Scenario
  readonly seed: number
  readonly settings: Readonly<Record<string, unknown>>
  /** User actions in time order. */
  readonly log: readonly TimedAction[]
  readonly at: Micros
  readonly cue?: number
  readonly anchor?: Anchor
}

/**
 * The last cue before both the first user action and the instant shown. If another engine version reaches that cue at a
 * different time, the actions and the instant are shifted with it (`share.ts`).
 */
export interface Anchor {
  readonly cue: number
  readonly at: Micros
}

export interface ScenarioRef {
  readonly id: string
  readonly revision: number
}

export interface LinkPayload extends Omit<SharedRun, 'scenario' | 'seed'> {
  readonly engine: number
  /** The scenario: a reference to the catalogue, or an inline copy (`whole`). */
  readonly story: ScenarioRef | { readonly whole: unknown }
  /** Null to use the scenario's seed. */
  readonly seed: number | null
}

/** `story` is the link's scenario, if decoding got that far. */
export interface UnreadableLink {
  readonly error: string
  readonly story: LinkPayload['story'] | null
}
