/** Files, links, traces and the package API call a step's `delay` by its released name, `plus`. */
import type { Choice, Scenario } from '../run/scenario.ts'

export interface StoredScenario extends Omit<Scenario, 'story' | 'choices'> {
  readonly story: readonly object[]
  readonly choices?: readonly (Omit<Choice, 'story'> & { readonly story?: readonly object[] })[]
}

/** @param stored a scenario that passes `validateStoredScenario` */
export const fromStored = (stored: StoredScenario) => renameStepField(stored, 'plus', 'delay') as Scenario

export const toStored = (scenario: Scenario): StoredScenario => renameStepField(scenario, 'delay', 'plus')

/** Keeps the order of the fields, on which the length of a link depends. */
function renameStepField(scenario: StoredScenario, from: string, to: string): StoredScenario {
  const rename = (story: readonly object[]) =>
    story.map(step =>
      Object.fromEntries(Object.entries(step).map(([name, value]) => [name === from ? to : name, value])),
    )
  const choices = scenario.choices?.map(choice => (choice.story ? { ...choice, story: rename(choice.story) } : choice))
  return { ...scenario, story: rename(scenario.story), ...(choices && { choices }) }
}
