/**
 * A speaker's folder of a past release still gives the same scenarios and texts. That of d61fc179 uses `extends`,
 * `expect`, `::texte::` and the `$name` durations of `durees.yaml`; 5e33a1bd adds choices, `needs` and `[si]`;
 * aaf31d1a adds YAML drawings, and 4cbeeb9c `[si solo]` and `database.extends`.
 * `released-commands.test.ts` runs `outline` on it.
 */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import type * as Files from '../../sim/catalogue/files.ts'
import { loadScenarioFile } from '../../sim/catalogue/load.ts'
import { revisionOf } from '../../sim/formats/revisions.ts'
import { openLink } from '../../sim/formats/share.ts'
import { withChoice } from '../../sim/run/choices.ts'
import { cuesOf } from '../../sim/run/scenario.ts'
import { sampleForSuite } from '../support/amount.ts'
import { releasedTalk } from '../support/project.ts'
import { contentOf } from '../support/released/drawing-content.ts'
import { releasesSince } from '../support/released/releases.ts'
import { readDeck } from '../../scripts/build/deck.ts'
import { compileDrawing } from '../../scripts/build/drawings/compile.ts'
import { resolveScenarios } from '../../scripts/build/scenarios/resolve.ts'

const REAL_MODULE = '../../sim/catalogue/files.ts?real'
const { loadCatalogue } = (await import(REAL_MODULE)) as typeof Files

const readFixture = <T>(release: string, name: string) =>
  JSON.parse(readFileSync(`tests/support/released/${release}/${name}.json`, 'utf8')) as T[]

/** With `beside`, the adjusted scenario is that one. `fragment` is a link that embeds it. */
interface AdjustedSlide {
  frontmatter: Record<string, unknown>
  seed: number
  description: object
  firstCaption: string
  fragment: string
}

describe.each(releasesSince('d61fc179'))('the scenarios of %s', release => {
  const root = releasedTalk(release)

  it.each(sampleForSuite(readFixture<Scenario>(release, 'scenarios'), 4))(
    'loads $id from its YAML files as the release did',
    async released => {
      const { scenarios, ...problems } = await loadCatalogue({ root, only: released.id })
      expect(problems).toEqual({ errors: [], warnings: [] })
      expect(scenarios).toEqual([released])
    },
  )

  it.each(sampleForSuite(readFixture<{ path: string; revision: number }>(release, 'other-revisions'), 1))(
    'loads and plays $path, which is not in the catalogue',
    async ({ path, revision }) => {
      const file = await loadScenarioFile(join(root, 'scenarios', path), { play: true })
      expect(file.ok ? revisionOf(file.scenario) : file.error).toBe(revision)
    },
  )

  it.each(sampleForSuite(readFixture<AdjustedSlide>(release, 'adjusted'), 1))(
    'adjusts the slide of $frontmatter.scenario as the release did, and opens its link',
    async ({ frontmatter, fragment, ...expected }) => {
      const { scenario, beside, errors } = await resolveScenarios(frontmatter, join(root, 'slides.md'), root)
      expect(errors).toEqual([])
      const link = await openLink(fragment, () => undefined)
      if (!link.ok) throw new Error(link.error)
      for (const each of [beside ?? scenario!, link.run.scenario])
        expect({ seed: each.seed, description: each.description, firstCaption: cuesOf(each)[0] }).toEqual(expected)
    },
  )
})

it('sets the written text of each slide apart, and fills in the durations that slides cite', async () => {
  const { slides } = await readDeck(releasedTalk('d61fc179'))
  expect(slides.map(({ written }) => written !== undefined)).toEqual(slides.map(({ raw }) => raw.includes('::texte::')))
  expect(slides[0].written).toMatch(/^Un cluster Kubernetes étiré[^]+la même question\.$/)
  expect(slides.filter(({ content }) => content.includes('::texte::'))).toEqual([])
  const texts = slides.flatMap(({ content, written, note }) => [content, written, note]).join('\n')
  expect(texts).not.toMatch(/\$(?:decision|restore|vmStart)/)
  expect(texts).toMatch(/5\smin pour décider,\s10\smin pour restaurer,\s2\smin pour démarrer/)
})

describe.each(releasesSince('5e33a1bd'))('the talk of %s', release => {
  const root = releasedTalk(release)
  /** `fragment` is a link to the choice's outcome. */
  type PlayedChoice = { id: string; name: string; revision: number; captions: string[]; fragment: string }
  /** `notes` has those that use `[si]` or `[sans]`, by alias. */
  type ShorterVersion = { minutes: number; aliases: string[]; notes: Record<string, string> }

  it.each(sampleForSuite(readFixture<PlayedChoice>(release, 'choices'), 2))(
    'has the same steps for the choice $name of $id, and opens its link',
    async ({ id, name, revision, captions, fragment }) => {
      const { scenarios } = await loadCatalogue({ root, only: id })
      const chosen = withChoice(scenarios[0], name)
      expect([revisionOf(chosen), cuesOf(chosen)]).toEqual([revision, captions])
      const link = await openLink(fragment, () => undefined)
      expect(link.ok ? revisionOf(link.run.scenario) : link.error).toBe(revision)
    },
  )

  it.each(sampleForSuite(readFixture<ShorterVersion>(release, 'cuts'), 1))(
    'shows the same slides and says the same passages in $minutes minutes',
    async ({ minutes, aliases, notes }) => {
      const { slides } = await readDeck(root, minutes)
      const noteByAlias = Object.fromEntries(slides.map(({ frontmatter, note }) => [frontmatter.routeAlias, note]))
      expect(Object.keys(noteByAlias)).toEqual(aliases)
      expect(noteByAlias).toMatchObject(notes)
    },
  )
})

describe.each(releasesSince('aaf31d1a'))('the drawings of %s', release => {
  const root = releasedTalk(release)

  it.each(readFixture<{ file: string }>(release, 'drawings'))(
    '$file shows the same things at each click',
    ({ file, ...content }) => {
      const { picture, problems } = compileDrawing(readFileSync(join(root, 'drawings', file), 'utf8'), file)
      expect(problems).toEqual([])
      expect(contentOf(picture!)).toMatchObject(content)
    },
  )
})

it.each(releasesSince('4cbeeb9c'))('gives a single speaker the notes that %s gave', async release => {
  const root = mkdtempSync(join(tmpdir(), 'deck-solo-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  cpSync(releasedTalk(release), root, { recursive: true })
  const entry = join(root, 'slides.md')
  writeFileSync(entry, readFileSync(entry, 'utf8').replace('speakers: ""', 'speakers: Camille'))
  const { slides } = await readDeck(root)
  expect(slides.map(({ frontmatter, note }) => ({ alias: frontmatter.routeAlias, note }))).toEqual(
    expect.arrayContaining(readFixture(release, 'solo')),
  )
})

it('reads `database.extends` and `users[].fallback` in the compared architectures of 4cbeeb9c', async () => {
  const others = readFixture<{ path: string; revision: number }>('4cbeeb9c', 'other-revisions')
  const folder = join(releasedTalk('4cbeeb9c'), 'scenarios')
  for (const path of ['comparaison/vm-failover-conditions.yaml', 'comparaison/two-clusters.yaml']) {
    const file = await loadScenarioFile(join(folder, path))
    expect(others).toContainEqual({ path, revision: file.ok ? revisionOf(file.scenario) : file.error })
  }
})
