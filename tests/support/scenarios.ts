/**
 * The scenarios of `tests/fixtures/`, so that no test of the software depends on `scenarios/`. This module also stands
 * in for those of `sim/catalogue` that read that folder (`frozen-scenarios-plugin.ts`).
 */
import type { Comparison } from '../../sim/catalogue/comparison.ts'
import type { Catalogue } from '../../sim/catalogue/files.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import others from '../fixtures/other-scenarios.json' with { type: 'json' }
import frozen from '../fixtures/scenarios.json' with { type: 'json' }

export const scenarios = frozen as Scenario[]
export const scenarioErrors = []
export const unarchivedIds: string[] = []
export const cover = others.cover as Scenario
export const challengeScenarios = others.challenges as Scenario[]
export const architectures = others.architectures as Comparison
export const architectureFiles: Record<string, unknown> = others.architectureFiles

export const scenariosOfWorld = (world: string) => scenarios.filter(scenario => scenario.world === world)

export function frozenScenario(id: string): Scenario {
  const found = scenarios.find(scenario => scenario.id === id)
  if (!found) throw new Error(`No frozen scenario has the id ${id}.`)
  return found
}

export const loadCatalogue = ({ only }: { only?: string } = {}): Promise<Catalogue> =>
  Promise.resolve({
    scenarios: scenarios.filter(({ id }) => only === undefined || id === only),
    errors: [],
    warnings: [],
  })

/** A YAML file must give each duration its unit. In these three, every other number is a seed or an index. */
const withUnits = (data: unknown): unknown =>
  JSON.parse(JSON.stringify(data), (name, value: unknown) =>
    typeof value === 'number' && !['seed', 'index'].includes(name) ? `${value}us` : value,
  )

/** The content of `scenarios/` in a copy of the project, by path. Numbered folders keep their order. */
export const frozenFiles: Readonly<Record<string, unknown>> = Object.fromEntries([
  ['accueil.yaml', withUnits(others.cover)],
  ['exemple.yaml', withUnits(others.example)],
  ['durees.yaml', withUnits(others.architectures.assumed)],
  ...scenarios.map((scenario, i) => [`${1000 + i}/${scenario.id}.json`, scenario]),
  ...others.challenges.map(scenario => [`defis/${scenario.id}.json`, scenario]),
  ...others.comparison.map(scenario => [`comparaison/${scenario.id}.json`, scenario]),
])
