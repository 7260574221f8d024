/** Finds a scenario by its id. Importing this file downloads the whole catalogue, which the cover does without. */
import { scenarios } from '../../../sim/ui/catalogue.ts'
import { suggestFewNames, type Scenario } from '../../../sim/ui/run.ts'
import { slideScenarios } from './slide-scenarios.ts'

/** Scenarios listed in the gallery of the lab. */
export const catalogue: readonly Scenario[] = scenarios

/** Looks in the slides and in the catalogue. A link to captions edited since (`id~hash`) gets the original ones. */
export function findScenario(id: string): Scenario | undefined {
  const all = [...slideScenarios(), ...scenarios]
  return all.find(scenario => scenario.id === id) ?? all.find(scenario => scenario.id === id.split('~')[0])
}

/** Returns the scenario with this id, or an error message that suggests another. */
export function scenarioOf(id: unknown): Scenario | string {
  const found = findScenario(String(id))
  if (found) return found
  if (id === undefined) return 'Cette diapositive place <Run /> sans « scenario: » dans son en-tête.'
  const knownIds = scenarios.map(scenario => scenario.id)
  return `Le scénario « ${String(id)} » est inconnu${suggestFewNames(String(id), knownIds)}.`
}
