/**
 * Share links and trace files written by past releases (`released/`) still replay the same run after the built-in
 * scenarios (the catalogue) are edited. A scenario's `story` is its list of steps; a cue is a step with a caption.
 * `components/share/released.dom.test.ts` checks the scenes that they show.
 *
 * Three things have versions. The format is the encoding of a link or trace. A revision is one version of a scenario,
 * ignoring its title and captions. The engine version changes when the simulator's behaviour does; a link's `anchor`,
 * a cue and its original time, then lets its actions move with that cue.
 */
import { readdir, readFile } from 'node:fs/promises'
import { describe, expect, it } from 'vitest'
import { sampleForSuite } from '../../tests/support/amount.ts'
import { scenarios } from '../../tests/support/scenarios.ts'
import { checksum } from './bytes.ts'
import * as codebook1 from './codebook-1.ts'
import * as codebook2 from './codebook-2.ts'
import { ENGINE_VERSION } from '../run/limits.ts'
import { format1Revision } from './link-1.ts'
import { encodeLink, type SharedRun } from './link.ts'
import { cueInstant, openRun, playStory } from '../run/run.ts'
import type { Scenario, Step } from '../run/scenario.ts'
import { adaptToEngine, openLink } from './share.ts'
import { loadRevisions, revisionOf } from './revisions.ts'
import { openShared, readTrace, verifyTrace, writeTrace } from './trace-file.ts'
import { loadWorld } from '../run/worlds.ts'

const readFixture = (name: string) => readFile(new URL(`released/${name}`, import.meta.url), 'utf8')
const readJsonFixture = async <T>(name: string) => JSON.parse(await readFixture(name)) as T

type LinkWithActions = Omit<SharedRun, 'scenario' | 'log'> & {
  readonly scenario: string
  readonly log: readonly { readonly at: number; readonly action: object }[]
  readonly fragment: string
}
/** Format 1 links that contain user actions, each with the run that it must decode to. */
const linksWithActions = await readJsonFixture<LinkWithActions[]>('acted-1.json')
/** Links of formats 1 and 2, each with its scenario id and its last user action, if it has one. */
const releasedLinks = await readJsonFixture<{ id: string; action: object; fragment: string }[]>('links-1.json')
releasedLinks.push(...(await readJsonFixture<typeof releasedLinks>('links-2.json')))

const findScenario = (id: string) => scenarios.find(s => s.id === id)
/** A catalogue lookup that applies an edit to every scenario. */
const catalogueWithEdit = (edit: (scenario: Scenario) => Scenario) => (id: string) => {
  const scenario = findScenario(id)
  return scenario && edit(scenario)
}
const catalogueWithSteps = (edit: (steps: readonly Step[]) => readonly Step[]) =>
  catalogueWithEdit(scenario => ({ ...scenario, story: edit(scenario.story) }))

const CATALOGUES: [what: string, find: (id: string) => Scenario | undefined][] = [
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

describe.each(CATALOGUES)('the catalogue %s', (variant, catalogue) => {
  // Captions are not part of a revision, so rewording them does not count as a change.
  const isChanged = !['unchanged', 'with reworded captions'].includes(variant)

  it('a format 1 link keeps its scenario revision, actions, settings and times', async () => {
    for (const { fragment, ...expected } of linksWithActions) {
      const link = await openLink(fragment, catalogue)
      if (!link.ok) throw new Error(`${expected.scenario}: ${link.error}`)
      // The anchor cue is added on reading, to shift times between engine versions.
      const { scenario, log, anchor: _, ...rest } = link.run
      expect({ ...rest, scenario: scenario.id, log: log.map(({ at, action }) => ({ at, action })) }).toEqual(expected)
      const currentScenario = findScenario(expected.scenario)
      // If the cue events no longer occur with the link's seed and settings, the steps use recorded times.
      const usesRecordedTimes = !scenario.story.some(step => step.event)
      const releasedRevision = format1Revision(expected.scenario)
      if (currentScenario && !usesRecordedTimes) expect(revisionOf(scenario)).toBe(releasedRevision)
      expect(link.notice?.includes('Cette histoire a changé') ?? false).toBe(
        currentScenario !== undefined && (isChanged || revisionOf(currentScenario) !== releasedRevision),
      )
    }
  })

  it('a format 2 link written before the edit keeps its actions and time', async () => {
    for (const { fragment, id, action } of sampleForSuite(releasedLinks, 12)) {
      const originalLink = await openLink(fragment, findScenario)
      if (!originalLink.ok) throw new Error(originalLink.error)
      const link = await openLink(encodeLink(originalLink.run), catalogue)
      expect(link).toMatchObject({
        ok: true,
        run: { at: originalLink.run.at, log: originalLink.run.log, scenario: { id } },
      })
      expect(originalLink.run.log.at(-1)?.action).toEqual(action ?? undefined)
    }
  })

  it('trace files replay to identical events, or warn that the model has changed', async () => {
    const files = await Promise.all(
      (await readdir(new URL('released/', import.meta.url))).filter(name => name.includes('.trace-')).map(readFixture),
    )
    for (const file of [...files, ...(await Promise.all(files.map(rewriteTrace)))]) {
      const trace = await readTrace(file, catalogue)
      if (!trace.ok) throw new Error(trace.error)
      const { world } = trace.run.scenario
      const warning = verifyTrace(trace, openShared(trace.run, await loadWorld(world)))
      // Engine 7 corrected the Kubernetes model, and engine 12 the events of Elasticsearch.
      if (['platform', 'elasticsearch'].includes(world) && files.includes(file))
        expect(warning).toContain('autre version du simulateur')
      else expect(warning).toBeNull()
    }
  })
})

/** The same trace, written by this version. */
async function rewriteTrace(file: string): Promise<string> {
  const trace = await readTrace(file, findScenario)
  if (!trace.ok) throw new Error(trace.error)
  return writeTrace(trace.run, openShared(trace.run, await loadWorld(trace.run.scenario.world)))
}

it('the codebooks (tables of common strings and shapes) are unchanged, since links store indexes into them', () => {
  const checksumOf = (tables: object) => {
    const bytes = new TextEncoder().encode(JSON.stringify(Object.entries(tables).sort()))
    return checksum(bytes, bytes.length)
  }
  // The checksum covers the tables' names as released.
  const { SCENARIO_TEXTS: STORIES, ...tables } = codebook1
  expect(
    [checksumOf({ ...tables, STORIES }), checksumOf(codebook2)],
    'changing a table requires a new link format',
  ).toEqual([42_507, 57_191])
})

describe('a link from another engine version', async () => {
  const scenario = findScenario('leader-lost')!
  const world = await loadWorld(scenario.world)
  const cueTime = cueInstant(openRun(world, scenario), 2)
  /** A run shared when cue 2 fell at `cueAt`. The `anchor` stores that time, so that the others can shift with it. */
  const runWithCueAt = (cueAt: number): SharedRun => ({
    scenario,
    seed: scenario.seed,
    settings: {},
    cue: 2,
    anchor: { cue: 2, at: cueAt },
    at: cueAt + 900_000,
    log: [{ at: cueAt + 300_000, id: 'lien-1', action: { type: 'restart', member: 'm1' } }],
  })

  it.each([-700_000, 0, 400_000])('shifts its times and shows a notice when its cue was %i µs later', async shift => {
    const link = await openLink(encodeLink(runWithCueAt(cueTime + shift), { engine: ENGINE_VERSION + 1 }), findScenario)
    expect(link).toEqual({
      ok: true,
      run: runWithCueAt(cueTime),
      notice: expect.stringContaining('autre version du simulateur') as string,
    })
  })

  it('uses the recorded cue times in format 1, which has no anchor', async () => {
    const revision = (await loadRevisions()).find(entry => entry.scenario.id === scenario.id)!
    const early = { ...revision, at: revision.at.map(at => at - 50_000) }
    const { anchor: _, ...withoutAnchor } = runWithCueAt(cueTime - 50_000)
    const { at, log } = runWithCueAt(cueTime)
    expect(adaptToEngine(withoutAnchor, early, world)).toMatchObject({ at, log })
  })

  it('falls back to recorded times when the cue events no longer occur', async () => {
    const revision = (await loadRevisions()).find(entry => entry.scenario.id === scenario.id)!
    const unplayable = {
      ...scenario,
      story: scenario.story.map(step => (step.event ? { ...step, event: 'gone' } : step)),
    }
    const expected = adaptToEngine({ ...runWithCueAt(cueTime), scenario: unplayable }, revision, world)
    const replay = openRun(world, expected.scenario)
    playStory(replay)
    expect(replay.cues.map(cue => cue.at)).toEqual(revision.at.filter((_, i) => 'cue' in revision.scenario.story[i]))
    expect(expected.log).toEqual(runWithCueAt(cueTime).log)
  })
})
