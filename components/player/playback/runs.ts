/**
 * Keeps a small per-window LRU cache of runs. A slide, its preview and the overview share one run when they show
 * the same scenario and log of user actions.
 */
import type { SharedRun } from '../../../sim/ui/formats.ts'
import {
  cuesOf,
  forkRun,
  loadWorld,
  openRun,
  type AnyWorld,
  type Run,
  type Scenario,
  type TimedAction,
} from '../../../sim/ui/run.ts'

const MAX_CACHED_RUNS = 12
const runs = new Map<string, Run>()
const worlds = new Map<string, AnyWorld>()

/** A scenario as written, before any user action. Cue 0 at time 0 stands for the first cue, whenever that occurs. */
export function startOf(scenario: Scenario): SharedRun {
  return { scenario, seed: scenario.seed, settings: {}, log: [], at: 0, cue: 0 }
}

/** Clicks that a slide needs: one per cue after the first. */
export function clickCountOf(scenario: Scenario): number {
  return cuesOf(scenario).length - 1
}

export async function loadWorldOf(scenario: Scenario): Promise<AnyWorld> {
  const loaded = worlds.get(scenario.world)
  if (loaded) return loaded
  const world = await loadWorld(scenario.world)
  worlds.set(scenario.world, world)
  return world
}

let lastRequest: { readonly scenario: Scenario; readonly log: readonly TimedAction[]; readonly run: Run } | null = null

/** Returns the cached run for a scenario and action log, opening it if needed. Call `loadWorldOf` first. */
export function runOf(scenario: Scenario, log: readonly TimedAction[]): Run {
  // Fast path: this is called on every animation frame.
  if (lastRequest?.scenario === scenario && lastRequest.log === log) return lastRequest.run
  const world = worlds.get(scenario.world)
  if (!world) throw new Error(`invariant runs/prepared: the world « ${scenario.world} » is not loaded`)
  const scenarioKey = JSON.stringify([scenario.id, scenario.seed, scenario.description, scenario.story])
  const key = scenarioKey + JSON.stringify(log)
  const run =
    runs.get(key) ??
    forkOrOpenRun(
      world,
      scenario,
      log,
      [...runs].flatMap(([k, r]) => (k.startsWith(scenarioKey) ? [r] : [])),
    )
  // Reinsert to mark the run as most recently used.
  runs.delete(key)
  runs.set(key, run)
  if (runs.size > MAX_CACHED_RUNS) runs.delete(runs.keys().next().value as string)
  lastRequest = { scenario, log, run }
  return run
}

/** Forks the cached run with the longest matching log prefix, since a new run usually just adds one action. */
function forkOrOpenRun(
  world: AnyWorld,
  scenario: Scenario,
  log: readonly TimedAction[],
  cachedRuns: readonly Run[],
): Run {
  const firstMismatchOf = (run: Run) => run.log.findIndex((a, i) => log[i]?.id !== a.id)
  const prefixes = cachedRuns
    .filter(run => run.log.length < log.length && firstMismatchOf(run) < 0)
    .sort((a, b) => b.log.length - a.log.length)
  return prefixes.length > 0 ? forkRun(prefixes[0], log) : openRun(world, scenario, log)
}

/** Returns the message of the error that stops a run, or '' if it does not stop. */
export function failureOf(simulate: () => void): string {
  try {
    simulate()
    return ''
  } catch (reason) {
    return (reason as Error).message
  }
}
