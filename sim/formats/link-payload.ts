/** What a link of any format describes, and the reading of the fields that the formats share. */
import type { Micros } from '../kernel/time.ts'
import type { TimedAction } from '../run/run.ts'
import type { Scenario } from '../run/scenario.ts'
import { readVarint, type ByteReader } from './bytes.ts'
import { readInstant, readLog, type LogTables } from './pack-log.ts'
import { readObject } from './pack.ts'

export interface SharedRun {
  /** The scenario before the `seed` and `settings` overrides. */
  readonly scenario: Scenario
  readonly seed: number
  readonly settings: Readonly<Record<string, unknown>>
  /** User actions in time order. */
  readonly log: readonly TimedAction[]
  /** Instant shown, µs. */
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

/** Reads what follows the scenario, as `link.ts` lays it out. Format 1 has no anchor. */
export function readRunFields(reader: ByteReader, tables: LogTables, format: 1 | 2) {
  const seedPlusOne = readVarint(reader)
  const settings = readObject(reader, tables)
  const anchorCuePlusOne = format === 1 ? 0 : readVarint(reader)
  const anchorTime = anchorCuePlusOne === 0 ? 0 : readInstant(reader)
  const at = anchorTime + readInstant(reader)
  const cuePlusOne = readVarint(reader)
  return {
    seed: seedPlusOne === 0 ? null : seedPlusOne - 1,
    settings,
    at,
    log: readLog(reader, tables, anchorTime),
    ...(cuePlusOne === 0 ? {} : { cue: cuePlusOne - 1 }),
    ...(anchorCuePlusOne === 0 ? {} : { anchor: { cue: anchorCuePlusOne - 1, at: anchorTime } }),
  }
}
