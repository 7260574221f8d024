/** Applies a slide's `adjust:` to its scenario: changes to the description, and possibly another seed. */
import { fillData, withVmStart, type Durations } from '../../../sim/catalogue/durations.ts'
import { findInSource, isFields, merge } from '../../../sim/catalogue/merge.ts'
import { joinDecimalCommas } from '../../../sim/formats/decimal-commas.ts'
import { toScenario } from '../../../sim/formats/scenario-file.ts'
import type { AnyWorld } from '../../../sim/kernel/world.ts'
import { outcomeCueOf, stepsBefore, withChoice } from '../../../sim/run/choices.ts'
import { openRun, playStory, stepTimesOf } from '../../../sim/run/run.ts'
import { cuesOf, withFixedDelay, type Scenario } from '../../../sim/run/scenario.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import { oncePerArguments } from '../once-per-build.ts'

export interface Adjusted {
  readonly scenario: Scenario
  /** Why a click no longer plays as written, by click. */
  readonly changedClicks: ReadonlyMap<number, string>
  /** Why a choice no longer plays as written, by name. */
  readonly changedChoices: ReadonlyMap<string, string>
}

type Playable = Pick<Adjusted, 'scenario' | 'changedClicks'>

/**
 * Returns the adjusted scenario, or a French error message. The deck is parsed again at every edit, and an adjusted
 * scenario is played several times, so the result is kept.
 */
export const adjustScenario = oncePerArguments(adjust)

async function adjust(original: Scenario, changes: unknown, durations: Durations | null): Promise<Adjusted | string> {
  if (!isFields(changes)) return 'on y écrit des champs de la description, comme { members: { m4: { site: B } } }'
  const { seed = original.seed, ...fields } = joinDecimalCommas(structuredClone(changes))
  const description = merge(original.description, durations ? fillData(fields, durations) : fields)
  const value = { ...original, seed, description }
  const read = await toScenario(
    { ok: true, value, locate: () => ({ line: 1, column: 1 }) },
    { isFromYaml: path => findInSource({ description: fields }, value, path).isWritten },
  )
  if (!read.ok) return (read.cause ?? read.error) + namedListHint(original, fields)
  const scenario = durations ? withVmStart(read.scenario, durations) : read.scenario
  const world = await loadWorld(scenario.world)
  const playable = keepPlayable(world, original, scenario)
  if (typeof playable === 'string') return playable
  return { ...playable, ...keepChoicesPlayable(world, original, playable.scenario) }
}

/** For `members: 5`, shows how the list is changed. */
function namedListHint({ description }: Scenario, fields: Readonly<Record<string, unknown>>): string {
  const field = Object.keys(fields).find(name => typeof fields[name] === 'number')
  const list = (description as Record<string, unknown>)[field ?? '']
  if (!Array.isArray(list) || !isFields(list[0])) return ''
  const { name: _name, ...example } = list[0]
  return ` ; ajoutez chaque élément sous son nom, comme ${field}: { nouveau: ${JSON.stringify(example).replaceAll('"', '').replace(/[:,]/g, '$& ')} }`
}

/**
 * Another setting may give other events, yet the slide should show the same failures. So a step whose event no longer
 * comes waits as long as it did in the original, and an action that is now refused is left out.
 */
function keepPlayable(world: AnyWorld, original: Scenario, adjusted: Scenario): Playable | string {
  const originalRun = openRun(world, original)
  playStory(originalRun)
  const delays = stepTimesOf(originalRun).map((at, i, times) => at - (times[i - 1] ?? 0))
  const story = [...adjusted.story]
  const changedClicks = new Map<number, string>()
  for (;;) {
    const run = openRun(world, { ...adjusted, story: [...story] })
    try {
      playStory(run)
      return { scenario: run.scenario, changedClicks }
    } catch (error) {
      const index = run.stepIndex
      const step = story.at(index)
      const reason = (error as Error).message.replace(/^Scénario .*?\s: |\.$/g, '')
      if (step?.event !== undefined && run.awaitedEventAt < 0) story[index] = withFixedDelay(step, delays[index])
      else if (step && 'act' in step) for (const list of [story, delays]) list.splice(index, 1)
      else return reason
      const click = Math.min(run.cues.length, cuesOf(adjusted).length - 1)
      if (!changedClicks.has(click)) changedClicks.set(click, reason)
    }
  }
}

/** Applies the rule of `keepPlayable` to each choice. One that still cannot be played is left out. */
function keepChoicesPlayable(
  world: AnyWorld,
  original: Scenario,
  adjusted: Scenario,
): Pick<Adjusted, 'scenario' | 'changedChoices'> {
  const changedChoices = new Map<string, string>()
  const choices = adjusted.choices?.flatMap(choice => {
    if (!choice.story) return choice
    // The adjusted story may have lost steps, so the original steps are played again.
    const before = withChoice(original, choice.name)
    const playable = keepPlayable(world, before, { ...withChoice(adjusted, choice.name), story: before.story })
    const reason = typeof playable === 'string' ? playable : playable.changedClicks.get(outcomeCueOf(choice))
    if (reason) changedChoices.set(choice.name, reason)
    if (typeof playable === 'string') return []
    return { ...choice, story: playable.scenario.story.slice(stepsBefore(playable.scenario, choice).length) }
  })
  return { scenario: { ...adjusted, ...(choices && { choices }) }, changedChoices }
}
