/** The built-in scenarios after each kind of edit, which a stored link or trace must survive. */
import type { Scenario, Step } from '../../sim/run/scenario.ts'
import { scenarios } from '../support/scenarios.ts'

export const findScenario = (id: string) => scenarios.find(s => s.id === id)
/** A catalogue lookup that applies an edit to every scenario. */
const catalogueWithEdit = (edit: (scenario: Scenario) => Scenario) => (id: string) => {
  const scenario = findScenario(id)
  return scenario && edit(scenario)
}
const catalogueWithSteps = (edit: (steps: readonly Step[]) => readonly Step[]) =>
  catalogueWithEdit(scenario => ({ ...scenario, story: edit(scenario.story) }))

export const CATALOGUES: [what: string, find: (id: string) => Scenario | undefined][] = [
  ['unchanged', findScenario],
  [
    'with reworded captions',
    catalogueWithSteps(steps => steps.map(step => ('cue' in step ? { ...step, cue: `Mieux : ${step.cue}` } : step))),
  ],
  [
    'with an extra site listed first',
    catalogueWithEdit(scenario => ({
      ...scenario,
      description: { sites: [{ name: 'Z' }], ...(scenario.description as object), extra: { name: 'Z' } },
    })),
  ],
  [
    'with the last cue removed',
    catalogueWithSteps(steps =>
      steps.slice(
        0,
        steps.findLastIndex(step => 'cue' in step),
      ),
    ),
  ],
  [
    'with renamed events',
    catalogueWithSteps(steps => steps.map(step => (step.event ? { ...step, event: `${step.event}-anew` } : step))),
  ],
  ['with an extra first action', catalogueWithSteps(steps => [{ act: { type: 'lose-site', site: 'B' } }, ...steps])],
  ['with other seeds', catalogueWithEdit(scenario => ({ ...scenario, seed: scenario.seed + 1 }))],
  ['with every scenario removed', () => undefined],
]
