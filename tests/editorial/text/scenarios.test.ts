/** Plays the talk's own scenarios, those of `scenarios/`. The tests of the software use frozen ones. */
import { describe, expect, it } from 'vitest'
import { scenarioErrors, scenarios } from '../../../sim/catalogue/index.ts'
import { loadScenarioFile } from '../../../sim/catalogue/load.ts'
import { createRunReport } from '../../../sim/commands/report.ts'
import { loadWorldWithInvariants } from '../../../sim/commands/tooling.ts'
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
      story.filter((step, i) => 'act' in step && i > 0 && 'cue' in story[i - 1] && !step.event && !step.delay),
    ).toEqual([])
  })
})
