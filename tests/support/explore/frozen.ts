/** A copy of the talk's simulations, so that a speaker's edit cannot break their tests. */
import { loadRenderer } from '../../../components/player/worlds.ts'
import { outcomeCueOf, withChoice } from '../../../sim/run/choices.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import scenarios from '../../fixtures/slide-scenarios.json' with { type: 'json' }
import { loadStart } from './explore.ts'

const scenarioOf = (id: string) => scenarios.find(scenario => scenario.id === id) as Scenario

export const frozenStart = (id: string, cue: number) => loadStart(scenarioOf(id), cue, loadRenderer)

/** Starts from the outcome of one of the scenario's choices. */
export function frozenOutcome(id: string, name: string) {
  const scenario = scenarioOf(id)
  const choice = scenario.choices!.find(each => each.name === name)!
  return loadStart(withChoice(scenario, name), outcomeCueOf(choice), loadRenderer)
}
