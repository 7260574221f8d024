/**
 * Computes in Node what a slide's simulation must show at each click, for comparison with the browser: the state
 * (frame), its hash (digest) and the caption. Click N leads to the scenario's Nth cue.
 */
import { scenarios } from '../support/scenarios.ts'
import { digestOf } from '../../sim/run/digest.ts'
import { cueInstant, frameAt, openRun, type Frame, type Run } from '../../sim/run/run.ts'
import { cuesOf, type Scenario } from '../../sim/run/scenario.ts'
import { loadWorld } from '../../sim/run/worlds.ts'

const runs = new Map<Scenario, Run>()

export function findScenario(id: string): Scenario {
  const scenario = scenarios.find(each => each.id === id)
  if (!scenario) throw new Error(`no scenario ${id}`)
  return scenario
}

export async function expectedFrame(source: Scenario | string, click: number): Promise<Frame<unknown>> {
  const scenario = typeof source === 'string' ? findScenario(source) : source
  const run = runs.get(scenario) ?? openRun(await loadWorld(scenario.world), scenario)
  runs.set(scenario, run)
  return frameAt(run, cueInstant(run, click))
}

export async function expectedDigest(source: Scenario | string, click: number): Promise<string> {
  return digestOf(await expectedFrame(source, click))
}

export function expectedCaption(id: string, click: number): string {
  return cuesOf(findScenario(id))[click]
}
