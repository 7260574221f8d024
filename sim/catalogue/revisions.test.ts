/**
 * Checks and updates `revisions.json`, the archive that old links and traces are opened from. After editing a scenario:
 *
 *     UPDATE_GOLDEN=1 npx vitest run --project unit sim/catalogue
 *
 * This adds new revisions and refreshes the titles and captions of current ones. Committed revisions are never removed.
 * To correct a caption of an older revision, edit the file.
 */
import { execFileSync } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { describe, expect, it } from 'vitest'
import { resolveScenario } from '../formats/share.ts'
import { openRun, playStory } from '../run/run.ts'
import type { Run } from '../run/run.ts'
import { cuesOf } from '../run/scenario.ts'
import { withFixedTimes, revisionOf } from '../formats/revisions.ts'
import type { Revision } from '../formats/revisions.ts'
import type { Scenario } from '../run/scenario.ts'
import { loadWorld } from '../run/worlds.ts'
import { scenarios } from './index.ts'

const ARCHIVE_FILE = new URL('revisions.json', import.meta.url)
/** Reads the file itself: an import could be cached from before the update. */
const readArchive = async () => JSON.parse(await readFile(ARCHIVE_FILE, 'utf8')) as Revision[]
/** A revision is one version of a scenario, identified by a checksum of everything that affects its simulation. */
const keyOf = (scenario: Scenario) => `${scenario.id} ${revisionOf(scenario)}`

/** The time of each step of the scenario's `story`, whether a caption (cue) or an action. */
function stepTimes({ scenario, cues, actions }: Run): number[] {
  const [nextCues, nextActions] = [cues.values(), actions.values()]
  return scenario.story.map(step => ('cue' in step ? nextCues : nextActions).next().value!.at)
}

async function play(scenario: Scenario): Promise<Run> {
  const run = openRun(await loadWorld(scenario.world), scenario)
  playStory(run)
  return run
}

/** The archive in the last commit; empty outside a git checkout. */
function committedRevisions(): Revision[] {
  try {
    const options = { cwd: new URL('.', ARCHIVE_FILE), encoding: 'utf8', stdio: 'pipe', maxBuffer: Infinity } as const
    return JSON.parse(execFileSync('git', ['show', 'HEAD:./revisions.json'], options)) as Revision[]
  } catch {
    return []
  }
}

async function updateArchive(): Promise<void> {
  const byKey = new Map(committedRevisions().map(revision => [keyOf(revision.scenario), revision]))
  const hasGit = byKey.size > 0
  // Keep manual corrections, but drop drafts that were never committed.
  for (const revision of await readArchive()) {
    const key = keyOf(revision.scenario)
    if (!hasGit || byKey.has(key)) byKey.set(key, revision)
  }
  for (const scenario of scenarios) {
    const key = keyOf(scenario)
    byKey.set(key, { at: byKey.get(key)?.at ?? stepTimes(await play(scenario)), scenario })
  }
  await writeFile(ARCHIVE_FILE, `[\n${[...byKey.values()].map(revision => JSON.stringify(revision)).join(',\n')}\n]\n`)
}

if (process.env.UPDATE_GOLDEN === '1') await updateArchive()

const revisions = await readArchive()

// Once a scenario's steps change, old links get the archived copy, so it must already hold every correction.
it('archives each current scenario once, with its current title and captions', () => {
  const archived = new Map(revisions.map(({ scenario }) => [keyOf(scenario), scenario]))
  expect(archived.size).toBe(revisions.length)
  for (const scenario of scenarios) {
    const hint = `${scenario.id} was edited. Run: UPDATE_GOLDEN=1 npx vitest run --project unit sim/catalogue`
    expect(archived.get(keyOf(scenario)), hint).toEqual(scenario)
  }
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
    expect(stepTimes(run)).toEqual(revision.at)
  })
})
