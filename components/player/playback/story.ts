/**
 * Captions and `/labo#…` link fragments of scripted simulations (scenarios), for pages that refer to one without
 * playing it.
 */
import { encodeLink } from '../../../sim/ui/formats.ts'
import { cueInstant, cuesOf, frameAt, outcomeCueOf, withChoice } from '../../../sim/ui/run.ts'
import { loadWorldOf, runOf, startOf } from './runs.ts'
import { scenarioOf } from './scenario-lookup.ts'

/**
 * Returns the link fragment of a scenario at a cue and its time (µs), or null for an unknown scenario. The defaults
 * mean "start at the first cue", whose time is only known once the world is loaded.
 */
export function scenarioFragment(scenarioId: unknown, at = 0, cue = 0): string | null {
  const scenario = scenarioOf(scenarioId)
  return typeof scenario === 'string'
    ? null
    : encodeLink({ ...startOf(scenario), at, cue, ...(at > 0 ? { anchor: { cue, at } } : {}) })
}

/** Returns the link fragment of a scenario at a click's cue. Loads the world, and rejects for an unknown scenario. */
export async function cueFragment(scenarioId: unknown, click: number): Promise<string> {
  const scenario = scenarioOf(scenarioId)
  if (typeof scenario === 'string') throw new Error(scenario)
  await loadWorldOf(scenario)
  const at = cueInstant(runOf(scenario, []), click)
  return encodeLink({ ...startOf(scenario), at, cue: click, anchor: { cue: click, at } })
}

/** Returns one caption per cue. Empty for an unknown scenario. */
export function captionsOf(scenarioId: unknown): readonly string[] {
  const scenario = scenarioOf(scenarioId)
  return typeof scenario === 'string' ? [] : cuesOf(scenario)
}

/** What each choice of a scenario ends on. Call `loadWorldOf` first. */
export function choiceOutcomesOf(scenarioId: unknown) {
  const scenario = scenarioOf(scenarioId)
  if (typeof scenario === 'string') throw new Error(scenario)
  return (scenario.choices ?? []).map(choice => {
    const run = runOf(withChoice(scenario, choice.name), [])
    const frame = frameAt<unknown>(run, cueInstant(run, outcomeCueOf(choice)))
    const { caption, focus } = run.cues[outcomeCueOf(choice)]
    return { name: choice.name, label: choice.label, caption, focus, frame }
  })
}
