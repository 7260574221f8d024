/** The events, links and scenario files of past releases, which are named by commit, still work. */
import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { decodeArchitectureLink, type SharedArchitecture } from '../../sim/architecture/link.ts'
import { validateForWorld } from '../../sim/run/validate.ts'
import { openRun, playStory } from '../../sim/run/run.ts'
import type { Scenario } from '../../sim/run/scenario.ts'
import { loadWorld } from '../../sim/run/worlds.ts'
import { sampleForSuite } from '../support/amount.ts'
import { eventFieldsOf } from '../support/released/event-fields.ts'
import { releasesSince } from '../support/released/releases.ts'
import { readScenario } from '../../sim/formats/scenario-file.ts'
import { loadRevisions, revisionOf } from '../../sim/formats/revisions.ts'
import { openLink } from '../../sim/formats/share.ts'
import { readFixture, readFromEachRelease } from '../support/released/fixtures.ts'

describe.each(readFixture<Scenario[]>('36fe56c/scenarios'))('a scenario file of $world', scenario => {
  it('is valid and plays through all its captioned steps', async () => {
    const world = await loadWorld(scenario.world)
    expect(validateForWorld(world, scenario)).toBeNull()
    const run = openRun(world, scenario)
    playStory(run)
    expect(run.cues).toHaveLength(scenario.story.filter(step => 'cue' in step).length)
  })

  it('keeps the names and fields of its events', async () => {
    const current = await eventFieldsOf(scenario)
    for (const events of readFromEachRelease<Record<string, object>>('events'))
      expect(current).toMatchObject(events[scenario.world])
  })
})

describe.each(releasesSince('53439ae0'))('the links and scenario files of %s', release => {
  const links = readFixture<
    { id: string; revision: number; cue: number; afterAnchor: number; actions: object[]; fragment: string }[]
  >(`${release}/links`)
  const files = readFixture<Scenario[]>(`${release}/scenarios`)

  it('have their revision in the archive', async () => {
    const archived = new Set((await loadRevisions()).map(({ scenario }) => `${scenario.id} ${revisionOf(scenario)}`))
    expect(links.map(({ id, revision }) => `${id} ${revision}`).filter(name => !archived.has(name))).toEqual([])
  })

  it.each(sampleForSuite(links, 8))(
    '$id opens with its scenario, actions and time',
    async ({ id, fragment, ...expected }) => {
      // With no built-in scenario left, the link can only open its archived revision.
      const link = await openLink(fragment, () => undefined)
      if (!link.ok) throw new Error(link.error)
      const { scenario, cue, at, anchor, log } = link.run
      expect({
        revision: revisionOf(scenario),
        cue,
        afterAnchor: at - anchor!.at,
        actions: log.map(({ action }) => action),
      }).toEqual(expected)
      const file = await readScenario(JSON.stringify(files.find(each => each.id === id)))
      expect(file.ok ? revisionOf(file.scenario) : file.error).toBe(expected.revision)
    },
  )

  it.each(readdirSync(`tests/support/released/${release}/files`))('%s plays to its end', async fileName => {
    const yaml = readFileSync(`tests/support/released/${release}/files/${fileName}`, 'utf8')
    expect(await readScenario(yaml, { fileName, play: true })).toMatchObject({ ok: true })
  })
})

it.each(releasesSince('aaf31d1a'))('opens the architecture links of %s with all their settings', release => {
  const links = readFixture<(SharedArchitecture & { fragment: string })[]>(`${release}/architecture-links`)
  for (const { fragment, ...shared } of links) expect(decodeArchitectureLink(fragment), fragment).toMatchObject(shared)
})
