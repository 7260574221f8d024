/**
 * Exports and imports a simulation run as a JSON trace file. It holds what a share link does (scenario, seed, user
 * actions, instant shown), plus the events up to that instant, for external tools, and their hash.
 *
 * An imported file is validated like a link and replayed. The hash shows whether the replay matches; the listed events
 * are ignored.
 */
import * as v from 'valibot'
import { labelEvent } from '../kernel/labelled-event.ts'
import { fields, firstIssue, text, VALUE_LIMIT, integer } from '../kernel/schema.ts'
import { hashOf, checkpointOf } from '../kernel/trace.ts'
import type { Micros } from '../kernel/time.ts'
import type { AnyWorld } from '../kernel/world.ts'
import { logListOf } from '../run/validate.ts'
import { ENGINE_VERSION, ID_LIMIT } from '../run/limits.ts'
import { format1Revision } from './link-1.ts'
import { playedScenario, settingsOverridesSchema, validateSharedRun, type SharedRun } from './link.ts'
import { rowOf } from '../run/rows.ts'
import { openRun, seek, type Run } from '../run/run.ts'
import { readScenario, toScenario, YAML_FILE, type ReadScenario } from './scenario-file.ts'
import { validateScenario, type Scenario } from '../run/scenario.ts'
import { adaptToEngine, resolveScenario, type ResolvedScenario, type ScenarioLookup } from './share.ts'
import { revisionOf } from './revisions.ts'
import { loadWorld } from '../run/worlds.ts'
import { parseJson } from './json-file.ts'

export const TRACE_FORMAT = 'deux-sites-trois-voix/trace/2'
/** Format 1 refers to a catalogue scenario by id without embedding it. */
const TRACE_FORMAT_1 = 'deux-sites-trois-voix/trace/1'
/** A file lists at most this many events, the most recent ones. */
const EXPORTED_EVENT_LIMIT = 100_000
/** Maximum number of JSON values in an imported file. An event is one object and up to twelve fields. */
const TRACE_VALUE_LIMIT = VALUE_LIMIT + 13 * EXPORTED_EVENT_LIMIT

export interface TraceFile extends Omit<SharedRun, 'scenario'> {
  readonly format: typeof TRACE_FORMAT
  readonly engine: number
  /** The scenario's id. Format 1 also allows an inline scenario. */
  readonly scenario: string | Scenario
  /** A copy of the whole scenario, as it was when the file was written. */
  readonly told?: Scenario

  /** Hash of all events up to `at`. */
  readonly hash: string
  readonly events?: readonly Readonly<Record<string, unknown>>[]
}

/** `notice` warns of a changed engine or scenario. `hash` is null when the file is a scenario and not a trace. */
export type TraceReadResult =
  | { readonly ok: true; readonly run: SharedRun; readonly hash: string | null; readonly notice: string | null }
  | { readonly ok: false; readonly error: string }

/** Opens a shared run at time 0. Throws if it is invalid. */
export function openShared(run: SharedRun, world: AnyWorld): Run {
  return openRun(world, playedScenario(run), run.log)
}

/** The hash of all events up to an instant. */
export function hashAt(run: Run, at: Micros): string {
  return hashOf(checkpointOf(seek(run, at).kernel.trace))
}

export function writeTrace(sharedRun: SharedRun, simulation: Run): string {
  const { scenario, seed, settings, log, at, cue, anchor } = sharedRun
  const header: TraceFile = {
    format: TRACE_FORMAT,
    engine: ENGINE_VERSION,
    scenario: scenario.id,
    seed,
    settings,
    log,
    at,
    cue,
    anchor,
    hash: hashAt(simulation, at),
  }
  // One line for the scenario and one per event, so that the file is easy to search and diff.
  const lines = eventsOf(simulation, at).map(event => `    ${JSON.stringify(event)}`)
  return `${JSON.stringify(header, null, 2).slice(0, -2)},\n  "told": ${JSON.stringify(scenario)},\n  "events": [${lines.length > 0 ? `\n${lines.join(',\n')}\n  ` : ''}]\n}\n`
}

export function eventsOf(run: Run, at: Micros): Readonly<Record<string, unknown>>[] {
  const rows = seek(run, at).kernel.trace.count
  const first = Math.max(0, rows - EXPORTED_EVENT_LIMIT)
  return Array.from({ length: rows - first }, (_, i) => labelEvent(run.recorder, rowOf(run, first + i)))
}

/** Parses and validates a trace file or a scenario file. Never rejects: errors are returned as messages. */
export async function readTrace(
  fileText: string,
  findScenario: ScenarioLookup,
  fileName?: string,
): Promise<TraceReadResult> {
  if (YAML_FILE.test(fileName ?? '')) return fromScenario(await readScenario(fileText, { fileName }))
  const parsed = parseJson(fileText, TRACE_VALUE_LIMIT)
  if (!parsed.ok) return unreadableTrace(parsed.error)
  const candidate = parsed.value
  if (isScenarioFile(candidate)) return fromScenario(await toScenario(parsed, { fileName }))
  const { format } = (candidate ?? {}) as { readonly format?: unknown }
  if (format !== TRACE_FORMAT && format !== TRACE_FORMAT_1)
    return unreadableTrace(`son « format » n’est pas « ${TRACE_FORMAT} »`)
  // The events are only for external tools.
  const { events: _events, ...header } = candidate as Record<string, unknown>
  const error = firstIssue(traceSchema, header, 'la trace')
  if (error) return unreadableTrace(error)
  const { format: _format, scenario: idOrScenario, told, engine, hash, ...rest } = header as unknown as TraceFile
  const embeddedScenario = typeof idOrScenario === 'string' ? told : idOrScenario
  const issue = embeddedScenario === undefined ? null : validateScenario(embeddedScenario)
  if (issue) return unreadableTrace(`son scénario : ${issue}`)
  const savedScenario = typeof idOrScenario === 'string' ? told : undefined
  const scenarioSource =
    typeof idOrScenario === 'string'
      ? { id: idOrScenario, revision: savedScenario ? revisionOf(savedScenario) : format1Revision(idOrScenario) }
      : { whole: idOrScenario }
  const resolved = await resolveScenario(scenarioSource, findScenario, engine !== ENGINE_VERSION, savedScenario)
  if (!resolved) return unreadableTrace(`son scénario, « ${idOrScenario as string} », est inconnu`)
  return validateAndAdapt({ ...rest, scenario: resolved.scenario }, resolved, hash, engine)
}

function isScenarioFile(candidate: unknown): boolean {
  const names = Object.keys(candidate ?? {}).map(name => name.toLowerCase())
  return names.includes('story') && !names.includes('format')
}

function fromScenario(result: ReadScenario): TraceReadResult {
  if (!result.ok) return { ok: false, error: `Ce scénario ne se lit pas : ${result.error}.` }
  const { scenario, warnings: [warning] = [] } = result
  return {
    ok: true,
    run: { scenario, seed: scenario.seed, settings: {}, log: [], at: 0 },
    hash: null,
    notice: `Scénario ouvert à son début.${warning ? ` Ligne ${warning.line}, ${warning.cause}.` : ''}`,
  }
}

async function validateAndAdapt(
  run: SharedRun,
  resolved: ResolvedScenario,
  hash: string,
  engine: number,
): Promise<TraceReadResult> {
  let world: AnyWorld
  try {
    world = await loadWorld(run.scenario.world)
  } catch (error) {
    return { ok: false, error: (error as Error).message }
  }
  const issue = validateSharedRun(world, run)
  if (issue) return unreadableTrace(issue)
  const sorted = { ...run, log: [...run.log].sort((a, b) => a.at - b.at) }
  if (engine === ENGINE_VERSION) return { ok: true, run: sorted, hash, notice: resolved.notice }
  const engineNotice = `Cette trace vient d’une autre version du simulateur (${engine}, ici ${ENGINE_VERSION}).`
  return {
    ok: true,
    run: adaptToEngine(sorted, resolved.archived, world),
    hash,
    notice: [resolved.notice, engineNotice].filter(Boolean).join(' '),
  }
}

/**
 * Replays a trace and returns a warning if its hash differs, or null. This blocks until the trace's instant is
 * recorded, so record a long run in slices first.
 */
export function verifyTrace(
  { run, hash, notice }: Extract<TraceReadResult, { ok: true }>,
  simulation: Run,
): string | null {
  let replayedHash: string
  try {
    replayedHash = hashAt(simulation, run.at)
  } catch (error) {
    return (error as Error).message
  }
  if (hash === null || replayedHash === hash) return null
  return notice === null
    ? 'Cette trace, rejouée, ne donne pas les mêmes événements : le fichier a été modifié. Vous voyez ce que donne la simulation.'
    : `${notice} Rejouée ici, cette trace ne donne pas les mêmes événements.`
}

const traceSchema = fields({
  format: text(ID_LIMIT),
  engine: integer(0, 1_000_000),
  scenario: v.union(
    [text(ID_LIMIT), v.looseObject({}, 'doit être un objet')],
    'doit être un scénario, ou le nom d’un scénario',
  ),
  seed: integer(0, 0xffff_ffff),
  settings: settingsOverridesSchema,
  // Actions and instants are validated later, once the world is loaded.
  log: logListOf(v.unknown()),
  at: v.number('doit être un nombre entier de µs'),
  cue: v.exactOptional(integer(0, 1_000)),
  anchor: v.exactOptional(fields({ cue: integer(0, 1_000), at: v.number('doit être un nombre entier de µs') })),
  told: v.exactOptional(v.looseObject({}, 'doit être un scénario')),
  hash: text(ID_LIMIT),
})

function unreadableTrace(reason: string): TraceReadResult {
  return { ok: false, error: `Cette trace ne se lit pas : ${reason}.` }
}
