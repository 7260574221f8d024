/**
 * Encodes a simulation run in a URL fragment: format and engine versions, scenario, seed, settings, log of user actions
 * and instant shown. A cue is a captioned step of the scenario, stored here as its index.
 *
 *     fragment := format ('2'), then in base64url:
 *                 engine · scenario · seed · settings · anchor · at · cue · log · checksum (2 bytes)
 *     engine   := number            version of the engine that wrote it
 *     scenario := value, number     scenario id and revision (`revisions.ts`); or an inline scenario
 *     seed     := number            0: the scenario's own; else seed + 1
 *     settings := object            overrides
 *     anchor   := number, instant   0: none; else cue + 1, and that cue's instant
 *     at       := instant           after the anchor, else after 0
 *     cue      := number            0: none; else cue + 1
 *     log      := count, (instant, action)…    each after the one before, the first after the anchor
 *
 * `pack-log.ts` encodes instants and actions, `bytes.ts` numbers, and `pack.ts` values. Decoding depends only on the
 * fragment and the frozen `codebook-2.ts`; `link-1.ts` reads the previous format. Action ids are not stored: the
 * decoder numbers them, so every window gets the same ids.
 *
 * Decoded data is untrusted and is validated like a file (`../run/validate.ts`).
 */
import { firstIssue, rejectArrays, text } from '../kernel/schema.ts'
import type { Micros } from '../kernel/time.ts'
import type { AnyWorld } from '../kernel/world.ts'
import * as v from 'valibot'
import { validateInstant, validateRun } from '../run/validate.ts'
import { checksum, fromBase64url, writeVarint, readVarint, toBase64url, type ByteReader } from './bytes.ts'
import { ACTION_SHAPES, OBJECT_SHAPES, TEXTS } from './codebook-2.ts'
import { ENGINE_VERSION, ID_LIMIT, LINK_LIMIT, LOG_LIMIT } from '../run/limits.ts'
import { readFormat1 } from './link-1.ts'
import { writeObject, writeValue, readValue } from './pack.ts'
import { writeAction, writeInstant, type LogTables } from './pack-log.ts'
import { withoutChoices } from '../run/choices.ts'
import type { TimedAction } from '../run/run.ts'
import { cuesOf, validateScenario, type Scenario } from '../run/scenario.ts'
import { revisionOf } from './revisions.ts'
import {
  readRunFields,
  type SharedRun,
  type Anchor,
  type ScenarioRef,
  type LinkPayload,
  type UnreadableLink,
} from './link-payload.ts'

export type { Anchor, LinkPayload, SharedRun, UnreadableLink } from './link-payload.ts'

const LINK_FORMAT = '2'
/** A payload with its scenario resolved, not yet validated against a world. */
export type ReadLink = { readonly ok: true; readonly run: SharedRun; readonly engine: number } | InvalidLink
/** `scenario` is set if it could be resolved, so that the page can still show its start. */
interface InvalidLink {
  readonly ok: false
  readonly error: string
  readonly scenario: Scenario | null
}
/** `notice` warns that the engine or the scenario has changed since the link was written. */
export type DecodedLink = { readonly ok: true; readonly run: SharedRun; readonly notice: string | null } | InvalidLink

export function playedScenario({ scenario, seed, settings }: SharedRun): Scenario {
  if (Object.keys(settings).length === 0) return { ...scenario, seed }
  const description = scenario.description as { readonly settings?: object }
  return { ...scenario, seed, description: { ...description, settings: { ...description.settings, ...settings } } }
}

/** Picks the anchor from the cue times; undefined before the first cue. */
export function anchorOf(cueTimes: readonly Micros[], log: readonly TimedAction[], at: Micros): Anchor | undefined {
  const latestTime = Math.min(at, log[0]?.at ?? at)
  const cue = cueTimes.findLastIndex(instant => instant <= latestTime)
  return cue < 0 ? undefined : { cue, at: cueTimes[cue] }
}

/**
 * Encodes a valid run. `whole` inlines the scenario, for one that is not in the catalogue. A fragment longer than
 * `LINK_LIMIT` cannot be opened.
 */
export function encodeLink(run: SharedRun, { whole: inlineScenario = false, engine = ENGINE_VERSION } = {}): string {
  const { scenario, seed, settings, log, at, cue } = run
  // Instants are stored as non-negative offsets from the anchor.
  const anchor = run.anchor && run.anchor.at <= Math.min(at, log[0]?.at ?? at) ? run.anchor : undefined
  const tables = newTables()
  const bytes: number[] = []
  writeVarint(bytes, engine)
  writeValue(bytes, inlineScenario ? withoutChoices(scenario) : scenario.id, tables)
  if (!inlineScenario) writeVarint(bytes, revisionOf(scenario))
  writeVarint(bytes, seed === scenario.seed ? 0 : seed + 1)
  writeObject(bytes, settings, tables)
  writeVarint(bytes, anchor ? anchor.cue + 1 : 0)
  if (anchor) writeInstant(bytes, anchor.at)
  writeInstant(bytes, at - (anchor?.at ?? 0))
  writeVarint(bytes, cue === undefined ? 0 : cue + 1)
  writeVarint(bytes, log.length)
  let previousTime = anchor?.at ?? 0
  for (const entry of log) {
    writeInstant(bytes, entry.at - previousTime)
    writeAction(bytes, entry.action, tables)
    previousTime = entry.at
  }
  const sum = checksum(bytes, bytes.length)
  bytes.push(sum >> 8, sum & 255)
  return LINK_FORMAT + toBase64url(bytes)
}

export function readPayload(fragment: string): LinkPayload | UnreadableLink {
  const unreadable = (error: string): UnreadableLink => ({ error, story: null })
  if (typeof fragment !== 'string' || fragment === '') return unreadable('Ce lien est vide.')
  if (fragment.length > LINK_LIMIT) return unreadable(`Ce lien dépasse ${LINK_LIMIT} caractères.`)
  const readFormat = { 1: readFormat1, 2: readFormat2 }[fragment[0]]
  if (readFormat === undefined) {
    const format = /^[0-9a-z]/.test(fragment) ? `du format « ${fragment[0]} »` : 'd’un format inconnu'
    return unreadable(`Ce lien est ${format} ; ici se lisent les formats « 1 » et « ${LINK_FORMAT} ».`)
  }
  const bytes = fromBase64url(fragment.slice(1))
  if (
    bytes === null ||
    bytes.length < 2 ||
    checksum(bytes, bytes.length - 2) !== bytes[bytes.length - 2] * 256 + bytes[bytes.length - 1]
  ) {
    return unreadable('Ce lien est incomplet ou abîmé.')
  }
  const reader: ByteReader = { bytes: bytes.subarray(0, -2), offset: 0, isMalformed: false }
  const payload = readFormat(reader)
  if ('error' in payload) return payload
  if (payload.log.length > LOG_LIMIT)
    return { error: `Le journal de ce lien compte plus de ${LOG_LIMIT} actions.`, story: payload.story }
  return reader.isMalformed || reader.offset !== reader.bytes.length
    ? { error: 'Ce lien est illisible.', story: payload.story }
    : payload
}

function readFormat2(reader: ByteReader): LinkPayload | UnreadableLink {
  const tables = newTables()
  const engine = readVarint(reader)
  const idOrScenario = readValue(reader, tables)
  const scenarioSource =
    typeof idOrScenario === 'string' ? { id: idOrScenario, revision: readVarint(reader) } : { whole: idOrScenario }
  if (reader.isMalformed) return { error: 'Ce lien est illisible.', story: null }
  return { engine, story: scenarioSource, ...readRunFields(reader, tables, 2) }
}

function newTables(): LogTables {
  return { texts: [...TEXTS], shapes: [...OBJECT_SHAPES], actions: [...ACTION_SHAPES] }
}

/** Validates a link's scenario id or inline scenario. Returns an error message, or null. */
export function validateScenarioRef(scenarioSource: LinkPayload['story']): string | null {
  if ('whole' in scenarioSource) {
    const error = validateScenario(scenarioSource.whole)
    return error && `Le scénario de ce lien n’est pas valable : ${error}.`
  }
  const issue = firstIssue(text(ID_LIMIT), scenarioSource.id, 'le nom du scénario')
  return issue && `Ce lien n’est pas valable : ${issue}.`
}

/** Settings are numbers, booleans or strings. The world validates their meaning. */
export const settingsOverridesSchema = rejectArrays(
  v.record(v.string(), v.union([v.number(), v.boolean(), v.string()], 'n’est pas un réglage')),
)

export function resolvePayload(payload: LinkPayload | UnreadableLink, scenario: Scenario | undefined): ReadLink {
  const invalidLink = (error: string): InvalidLink => ({ ok: false, error, scenario: scenario ?? null })
  const issue = payload.story && validateScenarioRef(payload.story)
  if (issue) return invalidLink(issue)
  if ('error' in payload) return invalidLink(payload.error)
  if (!scenario) return invalidLink(`Ce lien mène à un scénario inconnu, « ${(payload.story as ScenarioRef).id} ».`)
  const { engine, story: _source, seed, ...rest } = payload
  return { ok: true, run: { ...rest, scenario, seed: seed ?? scenario.seed }, engine }
}

export function checkLink(link: ReadLink, world: AnyWorld): DecodedLink {
  if (!link.ok) return link
  const { run, engine } = link
  const notice =
    engine === ENGINE_VERSION
      ? null
      : `Ce lien vient d’une autre version du simulateur (${engine}, ici ${ENGINE_VERSION}) : l’histoire peut se dérouler autrement.`
  const error = firstIssue(settingsOverridesSchema, run.settings, 'les réglages') ?? validateSharedRun(world, run)
  if (error)
    return {
      ok: false,
      error: `${notice === null ? '' : `${notice} `}Ce lien n’est pas valable : ${error}.`,
      scenario: run.scenario,
    }
  return { ok: true, run, notice }
}

export const validateSharedRun = (world: AnyWorld, run: SharedRun) =>
  validateRun(world, playedScenario(run), run.log) ?? validatePosition(run)

/** Validates a shared run's instant, cue and anchor. Returns an error message, or null. */
function validatePosition({ scenario, at, cue, anchor }: SharedRun): string | null {
  const cueCount = cuesOf(scenario).length
  const missingCue = [cue, anchor?.cue].find(index => index !== undefined && index >= cueCount)
  return (
    validateInstant(at) ??
    validateInstant(anchor?.at ?? 0) ??
    (missingCue === undefined ? null : `il n’y a pas de repère ${missingCue}`)
  )
}
