import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { Files } from '../../../../tests/support/deck-files.ts'
import { releasedTalk } from '../../../../tests/support/project.ts'
import { buildSlides } from '../../../../tests/support/small-build.ts'

const DRAWING = 'alt: Un dessin.\ncaption: Chez la banque.\nthings:\n  a: { kind: text, label: Banque, site: A }\n'
const SCENARIO = JSON.stringify({
  world: 'etcd',
  seed: 1,
  description: { sites: [{ name: 'A' }], links: [], members: [{ name: 'm1', site: 'A' }], clients: [] },
  story: [{ plus: 3_000_000, cue: 'Voici.' }],
})
const PICTURES = ['a.yaml', 'contexte.yaml', 'etape-1.yaml', 'etape-2.yaml', "l'été (2) [x] {y,z}!.yml"]

const component = (script: string, template = '<p />') =>
  `<script setup>${script}</script><template>${template}</template>`
const USES_LOOKUP = `import { scenarioOf } from './player/playback/scenario-lookup.ts';`

const FILES = {
  ...Object.fromEntries(PICTURES.map(name => [`drawings/${name}`, DRAWING])),
  ...Object.fromEntries(['cas-a', 'cas-b', 'autre'].map(id => [`scenarios/nous/${id}.json`, SCENARIO])),
  'drawings/contexte.yaml': `${DRAWING}  b: { kind: text, label: hyperviseurs, site: B }\n`,
  'components/figure/Picture.vue': component(`alert(import.meta.glob('/drawings/*.{yaml,yml}', { query: '?raw' }))`),
  'components/player/playback/scenario-lookup.ts': 'export const scenarioOf = alert',
  'components/Fixe.vue': component('', '<Picture name="a" /><!-- <Picture name="contexte" /> -->'),
  'components/Cadre.vue': component(`defineProps(['nom'])`, '<Picture :name="nom" />'),
}

const buildDeck = (slides: string, files: Files = {}, lists = '') =>
  buildSlides(
    { ...FILES, ...files, 'slides.md': `${lists && `---\n${lists}\n---\n\n`}Un.\n\n${slides}` },
    {
      imported: ['components/figure/Picture.vue'],
    },
  )

/** The header starts on line 4. If it has one line, the body is on line 7. */
const slide = (header: string, body: string) => `---\n${header}\n---\n\n${body}\n\n`

beforeEach(() => void vi.stubEnv('DECK_PUBLIC', '1'))
afterEach(() => vi.unstubAllEnvs())

it.each([
  ['<Picture name="a" /> <b>contexte</b>', ['a.yaml']],
  [`<Picture :name="$clicks > 1 ? 'a' : 'contexte'" />`, ['a.yaml', 'contexte.yaml']],
  ['<Fixe /> <Marque nom="contexte" /> <InlineIcon name="etape-1" />', ['a.yaml']],
  [slide('draft: true', '<Fixe /> <Cadre nom="contexte" />'), []],
])('bundles the drawings that %j names', async (slides, expected) => {
  const { scripts } = await buildDeck(slides)
  expect(PICTURES.filter(name => scripts.includes(`/drawings/${name}`))).toEqual(expected)
})

it.each([
  [`<Picture :name="['a', 'etape-1'][$clicks]" />`, ['a.yaml', 'etape-1.yaml']],
  ['<Cadre nom="contexte" class="a" />', ['contexte.yaml']],
  [slide('dessin: a', '<Cadre :nom="$frontmatter.dessin" />'), ['a.yaml']],
  ['<Picture :name="`etape-${$clicks}`" />', []],
  ['<Picture v-bind="props" />', []],
])('for %j, publishes %j and asks about the other drawings', async (slides, written) => {
  const question = String(await buildDeck(slides).catch((error: Error) => error.message))
  const [publish, withhold] = question.match(/^(?:publish|withhold): .*/gm)!
  const bundledWith = async (line: string) => {
    const { scripts } = await buildDeck(slides, {}, line)
    return PICTURES.filter(name => scripts.includes(`/drawings/${name}`))
  }
  expect(await bundledWith(publish)).toEqual(PICTURES)
  expect(await bundledWith(withhold)).toEqual(written)
})

it('asks about no drawing that the project ships, until its words change', async () => {
  const shipped = readFileSync(join(releasedTalk(), 'drawings/revisions.yaml'), 'utf8')
  const questionWith = (drawing: string) =>
    buildDeck('<Cadre nom="a" />', { 'drawings/revisions.yaml': drawing }).catch((error: Error) => error.message)
  expect(await questionWith(shipped)).not.toContain('revisions')
  expect(await questionWith(shipped.replace('alt: ', 'alt: Banque '))).toContain('revisions')
})

it.each([
  [`scenarioOf('cas-a')`, 'withhold: [scenarios/nous/autre.json, scenarios/nous/cas-b.json]', ['cas-a']],
  [`for (const id of ['cas-a', 'autre']) scenarioOf(id)`, 'withhold: [scenarios/nous/cas-b.json]', ['autre', 'cas-a']],
  [
    'scenarioOf(`cas-${cas}`)',
    'publish: [scenarios/nous/autre.json, scenarios/nous/cas-a.json, scenarios/nous/cas-b.json]',
    ['autre', 'cas-a', 'cas-b'],
  ],
])('asks about the scenarios that a component with %s does not name', async (script, line, expected) => {
  const files = { 'components/Mien.vue': component(USES_LOOKUP + script) }
  await expect(buildDeck('<Mien cas="b" />', files)).rejects.toThrow(line)
  const { report } = await buildDeck('<Mien cas="b" />', files, line)
  expect(report.loadedScenarios.toSorted()).toEqual(expected)
})

it('takes no word of a slide for a scenario', async () => {
  const { report } = await buildDeck(slide('routeAlias: autre', '<b>cas-a</b> <Fixe />'))
  expect(report.loadedScenarios).toEqual([])
})

it.each([
  [slide('zoom: 1', '<Picture name="absent" />'), {}, /slides\.md:7:.*absent/],
  [slide('zoom: 1', '<Fixe />'), { 'drawings/a.yaml': 'things: [' }, /drawings\/a\.yaml:\d/],
  [slide('scenario: absent', 'Deux.'), {}, /slides\.md:4:.*absent/],
])('stops on %j, with %j', async (slides, files, cause) => {
  await expect(buildDeck(slides, files)).rejects.toThrow(cause)
})

it.each([
  [slide('labels: { banque: Client }', '<Picture name="a" />'), ['Banque']],
  [slide('labels: { banque: Client }', `<Picture :name="$clicks > 0 ? 'a' : 'contexte'" />`), ['Banque', 'Banque']],
  [slide('labels: { banque: Client }', '<Cadre nom="a" />'), ['Banque']],
  [slide('captions: { 0: Autre. }', '<Fixe />'), ['Chez la banque.']],
  [slide('captions: { 0: Autre. }', '<Fixe />') + slide('zoom: 1', '<Picture name="a" />'), []],
  [slide('captions: { 0: Autre. }', '<Picture name="contexte" />'), ['Chez la banque.']],
  [slide('labels: { Banque: Client, hyperviseurs: ESXi }', '<Picture name="contexte" />'), ['Banque']],
])('with %j, stops on these texts of a drawing, which no slide shows: %j', async (slides, texts) => {
  const message = await buildDeck(slides).then(
    () => '',
    (error: Error) => error.message,
  )
  expect(message.match(/(?<=«\s)[^«]*(?=\s» est remplacé)/g) ?? []).toEqual(texts)
})
