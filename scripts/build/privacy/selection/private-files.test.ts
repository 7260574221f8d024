/** A file that only a withheld slide or a private cue names stays out, unless `publish` lists that very file. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { loadCatalogue } from '../../../../sim/catalogue/files.ts'
import type { Files } from '../../../../tests/support/deck-files.ts'
import { buildSlides } from '../../../../tests/support/small-build.ts'
import { publishedScenarioTest } from '../../../deck/scenarios/published.ts'
import { SINGLE_FILE_ENV } from '../../single-file.ts'
import { closingLines } from '../closing-lines.ts'
import { withFileTable } from './file-table.ts'
import { decideFiles } from './rule.ts'

const component = (script: string, template = '<p />') =>
  `<script setup>${script}</script><template>${template}</template>`
const slide = (header: string, body = 'Un texte.') => `---\n${header}\n---\n\n${body}\n\n`
const cue = (text: string) => slide('zoom: 1', `Un texte.\n\n<!--\nUne note. [privé] ${text} [/privé]\n-->`)

const COMPUTES = '<img v-for="n in 1" :src="`/photos/${n}.png`">'
const CLIENT = 'public/photos/le client.png'
const PHOTOS = { 'public/photos/1.png': '', [CLIENT]: '' }

const buildDeck = (lists: string, slides: string, files: Files = PHOTOS, imported: string[] = []) =>
  buildSlides({ ...files, 'slides.md': slide(lists || 'zoom: 1', 'Un.') + slides }, { base: '/talk/', imported })
const questionOf = (...args: Parameters<typeof buildDeck>) =>
  buildDeck(...args).then(
    () => [],
    (error: Error) => error.message.match(/^(?:publish|withhold): .*/gm),
  )

beforeEach(() => void vi.stubEnv('DECK_PUBLIC', '1'))
afterEach(() => vi.unstubAllEnvs())

const IMAGE = '![Sa baie](</photos/le client.png>)'

it.each<[string, Files?]>([
  ...['hide: true', 'disabled: true', 'draft: true', 'export: false'].map((key): [string] => [slide(key, IMAGE)]),
  [slide('src: ./pages/a.md\nhide: true'), { 'pages/a.md': IMAGE }],
  [slide('src: ./pages/a.md\ndraft: true\nchapter: A'), { 'pages/a.md': `Un.\n\n${slide('zoom: 1', IMAGE)}` }],
  [slide('hide: true\nbackground: /photos/le client.png')],
  [slide('hide: true', '[Sa baie](../public/photos/LE%20client.png?v=2)')],
  [slide('hide: true', 'Un.\n\n::texte::\n\nVoir https://a.org/talk/photos/le%20client.png.')],
  [slide('hide: true', '<Photo nom="le client.png" />')],
  [
    slide('hide: true', '<chez-lui />'),
    { 'components/ChezLui.vue': component('', '<img src="/photos/le client.png">') },
  ],
  [
    slide('hide: true\nlayout: baie'),
    { 'layouts/baie.vue': component(`import a from './a.json'`), 'layouts/a.json': '["\\/photos\\/le client.png"]' },
  ],
  [slide('hide: true', '<iframe src="/photos/" />'), { 'public/photos/index.html': '<img src="le client.png">' }],
  [cue('Ouvrir <a href="/photos/le client.png">sa baie</a>.')],
  [cue('Ouvrir [sa baie](photos/le%20client.png).')],
  [cue('Au besoin, ouvrir /photos/le client.png.')],
])('keeps back the file of %j', async (withheld, own = {}) => {
  const [slides, files] = [slide('zoom: 1', COMPUTES) + withheld, { ...PHOTOS, ...own }]
  expect(await questionOf('', slides, files)).toEqual(
    ['publish', 'withhold'].map(key => `${key}: [public/photos/1.png]`),
  )
  const { root, report, copied } = await buildDeck('publish: public/photos/', slides, files)
  expect(copied).toEqual(['photos/1.png'])
  expect((await closingLines(report, root)).filter(line => line.includes(CLIENT))).toEqual([
    expect.stringMatching(/écartés.*\[privé\]/),
  ])
  expect((await buildDeck(`publish: [public/photos/, ${CLIENT}]`, slides, files)).copied).toContain(CLIENT.slice(7))
})

it.each([
  ['a published slide names too', slide('zoom: 1', '<img src="/photos/le client.png">') + slide('hide: true', IMAGE)],
  [
    'a published slide names without its folder',
    slide('zoom: 1', '<Photo nom="le client.png" />') + cue('Voir le client.png.'),
  ],
  [
    'only shares its folder with a withheld slide',
    slide('hide: true', '<img :src="`/photos/plan-${n}.png`"> <Requete chemin="/photos/" />'),
  ],
  ['only ends like a private one', cue('Ouvrir /autres/photos/le client.png, /a/1.png, 11.png ou 1.png.txt.')],
  ['a slide of a longer version names', slide('cut: 30\nminutes: 40', IMAGE)],
])('lets a folder take a file that %s', async (_, slides) => {
  vi.stubEnv('DECK_CUT', '20')
  const files = { ...PHOTOS, 'public/autres/photos/le client.png': '' }
  expect((await buildDeck('publish: public/photos/', slides, files)).copied).toEqual([
    'photos/1.png',
    'photos/le client.png',
  ])
})

it('asks nothing if every file in doubt is private', async () => {
  const { copied } = await buildDeck('', slide('zoom: 1', COMPUTES) + cue('/photos/1.png') + slide('hide: true', IMAGE))
  expect(copied).toEqual([])
})

it('gives the speakers’ build every file', async () => {
  vi.stubEnv('DECK_PUBLIC', '')
  expect((await buildDeck('', slide('hide: true', IMAGE))).copied).toHaveLength(2)
})

it('embeds no private file in the single file', async () => {
  const { root } = await buildDeck('', '')
  vi.stubEnv(SINGLE_FILE_ENV, '1')
  const site = { root, base: './', url: '', lists: { publish: ['public/photos/'], withhold: [] }, privateText: IMAGE }
  const html = withFileTable('</head>', decideFiles(['photos/1.png', 'photos/le client.png'], [], site), site)
  expect(html.match(/photos\/[^"]+/g)).toEqual(['photos/1.png'])
})

const ASSETS = { 'assets/ok.png': 'ok', 'assets/deux.png': 'deux', 'assets/interne.png': 'interne' }
const GALLERY =
  slide('zoom: 1', '<Galerie nom="deux.png" />') +
  slide('hide: true', '![](./assets/interne.png) ![](/assets/deux.png)')

it('keeps a private file out of a glob', async () => {
  const files = { ...ASSETS, 'components/Galerie.vue': component('alert(import.meta.glob("../assets/*.png"))') }
  expect(await questionOf('', GALLERY, files)).toContain('publish: [assets/deux.png, assets/ok.png]')
  const { scripts, report } = await buildDeck('publish: assets/', GALLERY, files)
  expect(scripts).toContain('ok.png')
  expect(scripts).not.toContain('interne')
  expect(report.privateFiles).toEqual(['assets/interne.png'])
  expect((await buildDeck('publish: [assets/, assets/interne.png]', GALLERY, files)).scripts).toContain('interne')
})

it('tells apart the files of a glob that have the same name', async () => {
  const files = {
    ...Object.fromEntries(['pages/a/img/1.png', 'pages/a/vu/1.png', 'pages/a/vu/2.png'].map(file => [file, file])),
    'public/photos/2.png': '',
    'pages/a/cas.md': '![](./img/1.png) ![](/photos/2.png)',
    'components/Galerie.vue': component('alert(import.meta.glob("../pages/**/*.png"))'),
  }
  const slides = slide('zoom: 1', '<Galerie />') + slide('src: ./pages/a/cas.md\nhide: true')
  const { report } = await buildDeck('publish: pages/a/', slides, files)
  expect(report.publishedFiles).toEqual(['pages/a/vu/1.png', 'pages/a/vu/2.png'])
})

it('stops on a private file that a computed import bundles', async () => {
  const script = 'alert(new URL(`../assets/${name}.png`, import.meta.url))'
  const files = { ...ASSETS, 'components/Galerie.vue': component(script) }
  await expect(buildDeck('publish: assets/', GALLERY, files)).rejects.toThrow(/assets\/interne\.png.*\[privé\]/)
})

it.each([slide('hide: true', '<Picture name="client" />'), slide('draft: true\ndessin: client')])(
  'keeps back the drawing of %j',
  async withheld => {
    const drawing = 'alt: Un dessin.\nthings:\n  a: { kind: text, label: Banque, site: A }\n'
    const loader = 'components/figure/Picture.vue'
    const files = {
      'drawings/etape-0.yaml': drawing,
      'drawings/client.yaml': drawing,
      [loader]: component(`alert(import.meta.glob('/drawings/*.yaml', { query: '?raw' }))`),
    }
    const slides = slide('zoom: 1', '<Picture :name="`etape-${$clicks}`" />') + withheld
    const bundledWith = async (lists: string) =>
      (await buildDeck(lists, slides, files, [loader])).scripts.match(/(?<=drawings\/)[\w-]+/g)
    expect(await questionOf('', slides, files, [loader])).toContain('publish: [drawings/etape-0.yaml]')
    expect(await bundledWith('publish: drawings/')).toEqual(['etape-0'])
    expect(await bundledWith('publish: [drawings/, drawings/client.yaml]')).toEqual(['client', 'etape-0'])
  },
)

it.each([
  slide('hide: true\nscenario: client'),
  slide('export: false\nscenario: ./scenarios/nous/client.json'),
  slide('draft: true', '<Titre cas="client" />'),
])('keeps back the scenario of %j', async withheld => {
  const scenario = JSON.stringify({
    world: 'etcd',
    seed: 1,
    description: { sites: [{ name: 'A' }], links: [], members: [{ name: 'm1', site: 'A' }], clients: [] },
    story: [{ plus: 3_000_000, cue: 'Voici.' }],
  })
  const files = { 'scenarios/nous/client.json': scenario, 'scenarios/nous/simple.json': scenario }
  async function publishedWith(lists: string): Promise<string[]> {
    const { root, report } = await buildDeck(lists, withheld, files)
    const { scenarios } = await loadCatalogue({ root })
    return scenarios.filter(await publishedScenarioTest(root, report.loadedScenarios)).map(({ id }) => id)
  }
  expect(await publishedWith('publish: scenarios/nous/')).toEqual(['simple'])
  expect(await publishedWith('publish: [scenarios/nous/, scenarios/nous/client.json]')).toEqual(['client', 'simple'])
})
