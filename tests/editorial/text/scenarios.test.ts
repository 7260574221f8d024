/** Plays the talk's own scenarios, those of `scenarios/`. The tests of the software use frozen ones. */
import { describe, expect, it } from 'vitest'
import { scenarioErrors, scenarios } from '../../../sim/catalogue/index.ts'
import { loadScenarioFile } from '../../../sim/catalogue/load.ts'
import { createRunReport } from '../../../sim/commands/report.ts'
import { loadWorldWithInvariants } from '../../../sim/commands/tooling.ts'
import { outcomeCueOf, withChoice } from '../../../sim/run/choices.ts'
import { openRun, playStory } from '../../../sim/run/run.ts'
import { cuesOf } from '../../../sim/run/scenario.ts'

it('reads every scenario, and plays the example', async () => {
  expect(scenarioErrors).toEqual([])
  expect(await loadScenarioFile('scenarios/exemple.yaml', { play: true })).toMatchObject({ ok: true })
})

describe.each(scenarios)('$id', scenario => {
  it('reaches each cue later than the one before, and breaks no invariant', async () => {
    const run = openRun(await loadWorldWithInvariants(scenario.world), scenario)
    expect(createRunReport(run, playStory(run)).summary.violations).toEqual([])
    expect(run.cues.filter(({ at }, i) => i > 0 && at <= run.cues[i - 1].at)).toEqual([])
  })

  it('has a sentence of at most two lines for every cue', () => {
    for (const caption of cuesOf(scenario)) expect(caption).toMatch(/^\S.{9,138}[.!?]$/)
  })

  it('never acts at the instant of a cue, which shows the state before the action', () => {
    const { story } = scenario
    expect(
      story.filter((step, i) => 'act' in step && i > 0 && 'cue' in story[i - 1] && !step.event && !step.plus),
    ).toEqual([])
  })
})

/** The action that each word of a button announces. */
const ANNOUNCED: [label: RegExp, type: RegExp][] = [
  [/éteindre/i, /^lose-site$/],
  [/brûler/i, /^burn-site$/],
  [/couper|coupé|coupure/i, /cut|isolate/],
  [/tuer|perdre|arrêter|panne/i, /crash|stop|terminate|lose/],
  [/rallumer/i, /^restore-site$/],
]

const choices = scenarios.flatMap(scenario => (scenario.choices ?? []).map(choice => ({ scenario, choice })))

it.each(choices)('$scenario.id plays what its button $choice.label says', async ({ scenario, choice }) => {
  const run = openRun(await loadWorldWithInvariants(scenario.world), withChoice(scenario, choice.name))
  playStory(run)
  const [start, end] = run.cues.slice(outcomeCueOf(choice) - 1)
  const played = run.actions.filter(({ at }) => at >= start.at && at <= end.at).map(({ action }) => action)
  expect(played).not.toEqual([])
  for (const [, type] of ANNOUNCED.filter(([label]) => label.test(choice.label))) {
    const announced = played.filter(action => type.test(action.type))
    expect(announced).not.toEqual([])
    const subjects = choice.label.match(/\b(?:[ABC]|m\d)\b/g) ?? []
    expect(announced.flatMap(action => Object.values(action))).toEqual(expect.arrayContaining(subjects))
  }
})
