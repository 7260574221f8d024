/** A listed folder takes no file whose name a withheld slide computes, unless a published slide computes it as well. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { Files } from '../../../../tests/support/deck-files.ts'
import { buildSlides } from '../../../../tests/support/small-build.ts'

const component = (script: string, template = '<p />') =>
  `<script setup>${script}</script><template>${template}</template>`
const slide = (header: string, body: string) => `---\n${header}\n---\n\n${body}\n\n`
const images = (loop: string, source: string) => `<img v-for="${loop}" :src="${source}">`
const photos = (...names: string[]) => Object.fromEntries(names.map(name => [`public/photos/${name}.png`, '']))

const GALLERY = images('n in 3', '`/photos/${n}.png`')
const INTERNAL = images('n in 2', '`/photos/interne-${n}.png`')
const PHOTOS = photos('1', '2', '3', 'interne-1', 'interne-2')
const PUBLIC_ONES = ['photos/1.png', 'photos/2.png', 'photos/3.png']
const FOLDER = 'publish: [public/photos/]'

function buildDeck(lists: string, shown: string, withheld: string, files: Files = PHOTOS, imported: string[] = []) {
  const slides = slide(lists, 'Un.') + slide('zoom: 1', shown) + slide('export: false', withheld)
  return buildSlides({ ...files, 'slides.md': slides }, { base: '/talk/', imported })
}

beforeEach(() => void vi.stubEnv('DECK_PUBLIC', '1'))
afterEach(() => vi.unstubAllEnvs())

it.each<[string, Files?]>([
  [INTERNAL],
  [images('n in 2', "'/photos/interne-' + n + '.png'")],
  [images('(_, i) in 2', "'/photos/interne-' + (i + 1) + '.png'")],
  [images("nom in ['interne-1', 'interne-2']", '`/photos/${nom}.png`')],
  [images('client in clients', '`/photos/${client.id}.png`')],
  [images('n in 2', '`${base}photos/Interne-${n}.png?v=2`')],
  [images('n in 2', '`/talk/photos/interne-${n}.png`')],
  [images('n in 2', '`../public/photos/interne-${n}.png`')],
  ['Un `mot` et un accent ` seul. <div :style="{ background: `url(\'/photos/interne-${$clicks}.png\')` }" />'],
  ['<Photo :nom="`interne-${$clicks}.png`" />'],
  ['<ChezLui />', { 'components/ChezLui.vue': component('const de = n => "/photos/interne-" + n + ".png"') }],
])('keeps back the images of %s, and publishes the gallery', async (withheld, own = {}) => {
  const { copied, report } = await buildDeck(FOLDER, GALLERY, withheld, { ...PHOTOS, ...own })
  expect(copied).toEqual(PUBLIC_ONES)
  expect(report.privateFiles).toEqual(['public/photos/interne-1.png', 'public/photos/interne-2.png'])
})

it('does not offer them in its question, and publishes one that is listed itself', async () => {
  await expect(buildDeck('zoom: 1', GALLERY, INTERNAL)).rejects.toThrow(
    '\npublish: [public/photos/1.png, public/photos/2.png, public/photos/3.png]\n',
  )
  const { copied } = await buildDeck('publish: [public/photos/, public/photos/interne-2.png]', GALLERY, INTERNAL)
  expect(copied).toEqual([...PUBLIC_ONES, 'photos/interne-2.png'])
})

const BY_CLICK = '<img :src="`/photos/${$clicks + 1}.png`">'

it.each([
  [GALLERY, GALLERY],
  [BY_CLICK, BY_CLICK],
  [GALLERY, BY_CLICK],
  [GALLERY, images('i in 2', "'/photos/' + i + '.png'")],
  ['<img :src="photo">', '<img :src="`${dossier}/${nom}.png`"> `echo ${HOME}/${USER}`'],
])('leaves the gallery %s whole beside the withheld %s', async (shown, withheld) => {
  expect((await buildDeck(FOLDER, shown, withheld, photos('1', '2', '3'))).copied).toEqual(PUBLIC_ONES)
})

it('keeps back the images that only a longer copy of the gallery shows', async () => {
  const { copied } = await buildDeck(FOLDER, GALLERY, GALLERY.replace('3', '4'), photos('1', '2', '3', '4'))
  expect(copied).toEqual(PUBLIC_ONES)
})

it('asks about the images that a published slide may compute too', async () => {
  await expect(buildDeck(FOLDER, BY_CLICK, INTERNAL)).rejects.toThrow(
    '\nwithhold: [public/photos/interne-1.png, public/photos/interne-2.png]\n',
  )
  const answer = `${FOLDER}\nwithhold: [public/photos/interne-1.png, public/photos/interne-2.png]`
  expect((await buildDeck(answer, BY_CLICK, INTERNAL)).copied).toEqual(PUBLIC_ONES)
})

it('tells apart two uses of one component', async () => {
  const gallery = component('defineProps(["dossier"])', images('n in 1', '`/photos/${dossier}/${n}.png`'))
  const files = { ...photos('equipe/1', 'client/1'), 'components/Galerie.vue': gallery }
  await expect(
    buildDeck(FOLDER, '<Galerie dossier="equipe" />', '<Galerie dossier="client" />', files),
  ).rejects.toThrow('\nwithhold: [public/photos/client/1.png]\n')
})

it('keeps them out of a glob', async () => {
  const gallery = component('alert(import.meta.glob("../assets/*.png"))')
  const files = { 'assets/equipe.png': 'a', 'assets/interne-1.png': 'b', 'components/Galerie.vue': gallery }
  const withheld = '<Galerie :nom="`interne-${$clicks}.png`" />'
  const { scripts } = await buildDeck('publish: assets/', '<Galerie />', withheld, files)
  expect(scripts).toContain('equipe.png')
  expect(scripts).not.toContain('interne')
})

it('keeps back the drawings whose name a withheld slide computes', async () => {
  const drawing = 'alt: Un dessin.\nthings:\n  a: { kind: text, label: Banque, site: A }\n'
  const loader = 'components/figure/Picture.vue'
  const files = {
    'drawings/etape-0.yaml': drawing,
    'drawings/client-0.yaml': drawing,
    [loader]: component(`alert(import.meta.glob('/drawings/*.yaml', { query: '?raw' }))`),
  }
  const [shown, withheld] = ['etape', 'client'].map(name => `<Picture :name="\`${name}-\${$clicks}\`" />`)
  const { scripts } = await buildDeck('publish: drawings/', shown, withheld, files, [loader])
  expect(scripts.match(/(?<=drawings\/)[\w-]+/g)).toEqual(['etape-0'])
})
