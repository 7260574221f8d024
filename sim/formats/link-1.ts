/**
 * Decodes share links (a run packed into a URL) in format 1, which is no longer written. Strings are stored as indexes
 * into a table that starts with the strings that the scenario had at the time, frozen in `codebook-1.ts`.
 *
 * Fields, in order: engine version, scenario, seed, settings, displayed instant, index of the current cue, log of user
 * actions. They are encoded as in `link.ts`, except that the scenario (`story` in the result) is a single value: an id,
 * or an inline scenario (`whole`).
 */
import { readVarint, type ByteReader } from './bytes.ts'
import { ACTION_SHAPES, OBJECT_SHAPES, SCENARIO_TEXTS, TEXTS } from './codebook-1.ts'
import { readValue } from './pack.ts'
import type { LogTables } from './pack-log.ts'
import { readRunFields, type LinkPayload, type UnreadableLink } from './link-payload.ts'

export function readFormat1(reader: ByteReader): LinkPayload | UnreadableLink {
  const engine = readVarint(reader)
  const idOrScenario = readValue(reader, { texts: [], shapes: [] })
  if (reader.isMalformed) return { error: 'Ce lien est illisible.', story: null }
  const texts =
    typeof idOrScenario !== 'string' ? collectStrings(idOrScenario) : (codebookEntry(idOrScenario).slice(1) as string[])
  const scenarioSource =
    typeof idOrScenario === 'string'
      ? { id: idOrScenario, revision: format1Revision(idOrScenario) }
      : { whole: idOrScenario }
  const tables: LogTables = {
    texts: [...new Set([...texts, ...TEXTS])],
    shapes: [...OBJECT_SHAPES],
    actions: [...ACTION_SHAPES],
  }
  return { engine, story: scenarioSource, ...readRunFields(reader, tables, 1) }
}

/** A scenario's revision number followed by its strings. An unknown id has revision 0 and no strings. */
const codebookEntry = (id: string) => (Object.hasOwn(SCENARIO_TEXTS, id) ? SCENARIO_TEXTS[id] : ([0] as const))

/** The revision implied by format 1 links and traces, which do not store one; 0 for an unknown id. */
export const format1Revision = (id: string): number => codebookEntry(id)[0]

function collectStrings(scenario: unknown): readonly string[] {
  const { description, story } = (scenario ?? {}) as { readonly description?: unknown; readonly story?: unknown }
  const texts: string[] = []
  const collect = (value: unknown): void => {
    if (typeof value === 'string') texts.push(value)
    else if (typeof value === 'object' && value !== null) Object.values(value).forEach(collect)
  }
  collect(description)
  for (const step of Array.isArray(story) ? story : [])
    if (typeof step === 'object' && step !== null && 'act' in step) collect(step.act)
  return texts
}
