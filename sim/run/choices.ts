/**
 * A choice is another ending of a scenario's story: it follows the story up to a cue, then plays its own steps to one
 * more cue. It is played as a scenario of its own, so it can be paced, acted on and shared like any other.
 */
import { cuesOf, type Choice, type Scenario, type Step } from './scenario.ts'

/** Runs are cached by scenario object, so a choice must give the same object each time. */
const scenariosByChoice = new WeakMap<Scenario, Map<string, Scenario>>()

/** Nothing happens after the first cue. Released articles stored their readers' actions under this choice. */
const WAITING: Choice = { name: '(attente)', label: '', story: [] }

export const findChoice = ({ choices }: Pick<Scenario, 'choices'>, name: string | undefined): Choice | undefined =>
  choices?.find(choice => choice.name === name)

/** Index of the cue that shows a choice's outcome. */
export const outcomeCueOf = ({ from = 0 }: Choice): number => from + 1

/** The scenario that plays a choice. For the default choice or an unknown name, that is the scenario itself. */
export function withChoice(scenario: Scenario, name: string | undefined): Scenario {
  const choice = name === WAITING.name ? WAITING : findChoice(scenario, name)
  if (!choice?.story) return scenario
  const known = scenariosByChoice.get(scenario) ?? new Map<string, Scenario>()
  scenariosByChoice.set(scenario, known)
  if (!known.has(choice.name))
    known.set(choice.name, { ...withoutChoices(scenario), story: [...stepsBefore(scenario, choice), ...choice.story] })
  return known.get(choice.name)!
}

/** The steps that a choice shares with the story. */
export function stepsBefore({ story }: Pick<Scenario, 'story'>, { from = 0 }: Choice): readonly Step[] {
  const cueIndexes = story.flatMap((step, index) => ('cue' in step ? index : []))
  return story.slice(0, cueIndexes[from] + 1)
}

/** The step that shows a choice's outcome, with its caption, focus and stated results. */
export function outcomeOf(scenario: Scenario, choice: Choice): Extract<Step, { cue: string }> {
  return withChoice(scenario, choice.name).story.filter(step => 'cue' in step)[outcomeCueOf(choice)]
}

/** The labels of a scenario's choices, and the captions that its story does not have. */
export const choiceTextsOf = ({ choices = [] }: Scenario): string[] =>
  choices.flatMap(({ label, story = [] }) => [label, ...cuesOf({ story })])

/** Choices change nothing in the story's run, so links and the archive leave them out. */
export const withoutChoices = ({ choices: _choices, ...scenario }: Scenario): Scenario => scenario

/** The first choice that does not fit the story or the other choices, and why. Null if all do. */
export function findChoiceIssue({ story, choices = [] }: Scenario): { index: number; cause: string } | null {
  const lastCue = cuesOf({ story }).length - 1
  for (const [index, { name, from = 0, default: isDefault }] of choices.entries()) {
    const earlier = choices.slice(0, index)
    const issue = (cause: string) => ({ index, cause: `le choix « ${name} » ${cause}` })
    if (earlier.some(other => other.name === name)) return issue('porte le nom d’un autre choix')
    if (from > lastCue) return issue(`part du repère ${from}, mais ils vont de 0 à ${lastCue}`)
    if (isDefault && earlier.some(other => other.default)) return issue('est un second choix par défaut')
    if (isDefault && from === lastCue) return issue(`joue la suite de « story », qui s’arrête au repère ${from}`)
  }
  return null
}
