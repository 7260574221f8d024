/** Checks `revisions.json`, the archive that old links and traces are opened from. `npm run archive` adds to it. */
import { describe, expect, it } from 'vitest'
import { resolveScenario } from '../formats/share.ts'
import { openRun, playStory, stepTimesOf, type Run } from '../run/run.ts'
import { cuesOf, type Scenario } from '../run/scenario.ts'
import { findRevision, loadRevisions, revisionOf, withFixedTimes } from '../formats/revisions.ts'
import { loadWorld } from '../run/worlds.ts'
import { scenarios } from '../../tests/support/scenarios.ts'

async function play(scenario: Scenario): Promise<Run> {
  const run = openRun(await loadWorld(scenario.world), scenario)
  playStory(run)
  return run
}

const revisions = await loadRevisions()

it('has the revision of each released scenario', () => {
  expect(scenarios.filter(scenario => !findRevision(revisions, scenario))).toEqual([])
})

it('uses corrected captions for an old trace, also when it falls back to archived instants', async () => {
  const [original] = scenarios
  const corrected = {
    ...original,
    story: original.story.map(step => ('cue' in step ? { ...step, cue: 'Corrigé.' } : step)),
  }
  // Arguments: the trace's reference, the catalogue lookup, whether another engine version wrote the trace, and the
  // copy of the scenario that the trace embeds.
  const resolved = await resolveScenario(
    { id: original.id, revision: revisionOf(original) },
    () => corrected,
    true,
    original,
  )
  expect(resolved!.scenario).toBe(corrected)
  expect(cuesOf(withFixedTimes(resolved!.archived!))).toEqual(cuesOf(corrected))
})

describe('an archived revision', () => {
  it.each(revisions)('of $scenario.id still plays at its archived instants', async revision => {
    const run = await play(withFixedTimes(revision))
    expect(run.cues.map(cue => cue.caption)).toEqual(cuesOf(revision.scenario))
    expect(stepTimesOf(run)).toEqual(revision.at)
  })
})
