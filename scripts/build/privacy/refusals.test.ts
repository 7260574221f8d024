import process from 'node:process'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { createDeck } from '../../../tests/support/deck-files.ts'
import { findUnpublishable } from './refusals.ts'

const SCENARIO = JSON.stringify({
  world: 'etcd',
  seed: 1,
  description: { sites: [{ name: 'A' }], links: [], members: [{ name: 'm1', site: 'A' }], clients: [] },
  story: [{ plus: 3_000_000, cue: 'Chez la banque.' }],
})
const FILES = {
  'scenarios/mien.json': SCENARIO,
  'global-bottom.vue': '<template>{{ $frontmatter.pied }}</template>',
}
const PLAYS = 'scenario: ./scenarios/mien.json'

/** The header starts on line 4. If it has one line, the body is on line 7. */
const slide = (header: string, body = 'Un texte.') => `---\n${header}\n---\n\n${body}\n\n`

const problemsIn = (slides: string) => findUnpublishable(createDeck({ ...FILES, 'slides.md': `# Titre\n\n${slides}` }))

const placesIn = async (slides: string) => (await problemsIn(slides)).map(({ file, line }) => `${file}:${line}`)

beforeEach(() => void vi.stubEnv('DECK_PUBLIC', '1'))
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

it.each(['hidden: true', 'Hide: true', 'todo: appeler le client'])('stops on the header %j', async header => {
  expect(await placesIn(slide(header))).toEqual(['slides.md:4'])
})

it.each([
  [slide(`captions: { 0: Autre. }\n${PLAYS}`, '<Run />'), ['Chez la banque.']],
  [slide(`labels: { m1: Paris }\n${PLAYS}`, '<Run />'), []],
])('with %j, stops on these texts of the speakers’ files, which no slide shows: %j', async (slides, texts) => {
  const messages = (await problemsIn(slides)).map(({ message }) => message).join()
  expect(messages.match(/(?<=«\s)[^«]*(?=\s» est remplacé)/g) ?? []).toEqual(texts)
})

it.each([
  '<RenderWhen context="presenter">Un.</RenderWhen>',
  '<p v-if="$clicks > 0 && $nav.isPresenter">Un.</p>',
  '<p v-if="!$nav.isPresenter">Un.</p><p v-else>Deux.</p>',
  `<p v-show="$renderContext === 'presenter'">Un.</p>`,
  '<p v-if="false">Un.</p>',
  '<p v-if="false && $clicks > 1">Un.</p>',
  '<p v-if="$clicks">Un.</p><p v-else-if=0>Deux.</p>',
  `<p v-show='null'>Un.</p>`,
  '<p hidden>Un.</p>',
  '<P HIDDEN="hidden">Un.</P>',
  '<p :hidden="true">Un.</p>',
  '<p invisible>Un.</p>',
  '<p title="a > b" class="mt-4 hidden">Un.</p>',
  `<p class='invisible' style="display:flex">Un.</p>`,
  `<p :class="['mt-4', { hidden: true }]">Un.</p>`,
  '<p style="color: red; DISPLAY : None !important">Un.</p>',
  '<p class="md:block" style="visibility:hidden">Un.</p>',
  `<p :style="{ display: 'none' }">Un.</p>`,
  `<p :style="'display: none; color: ' + couleur">Un.</p>`,
  '<svg><text visibility="hidden">Un.</text></svg>',
  '<p :hidden="!$nav.isPresenter">Un.</p>',
  '<RenderWhen context="main">Un.<template #fallback>Deux.</template></RenderWhen>',
  'Si a<b, <render-when context="presenter">un.</render-when>',
  '<div><div />De 5$ à <b hidden>un</b> 6$ {{ <i>deux</i></div>',
  '<p v-if="null && $clicks">Un.</p>',
  `<p v-bind="{ style: 'display: none' }">Un.</p>`,
  `<p title='a<b' style="content-visibility: hidden">Un.</p>`,
  'Après <title> et </template>, <b hidden>un</b>.',
  '::brouillon::',
  'Un. <!— Deux. —>',
  'Un. <!-- NB perso : deux. -->',
  'Un. <!-- [confidentiel] Deux. -->',
  'Un. <!-- [prive Deux. -->',
  'Un. <!-- [A] Deux. --> <!-- Trois. -->',
])('stops on %j', async body => {
  expect(await placesIn(slide('zoom: 1', body))).toEqual(['slides.md:7'])
})

it.each([
  ['a key that a layer reads', slide('pied: Lyon')],
  ['what the presenter alone does not see', slide('zoom: 1', '<RenderWhen context="main">Un.</RenderWhen>')],
  ['what a narrow screen alone hides', slide('zoom: 1', '<p class="hidden md:block">Un.</p>')],
  [
    'clipped content',
    slide('zoom: 1', '<div style="height: 200px; overflow: hidden" class="overflow-hidden">Un.</div>'),
  ],
  [
    'words in an attribute',
    slide('zoom: 1', '<img alt="Une panne invisible pour tous" title="hidden display: none isPresenter">'),
  ],
  [
    'other properties',
    slide('zoom: 1', '<p style="backface-visibility: hidden" aria-hidden="true" :hidden="false">Un.</p>'),
  ],
  ['what a click shows', slide('zoom: 1', `<p v-if="0 < $clicks" :style="$clicks ? '' : 'display: none'">Un.</p>`)],
  ['an unrelated v-else', slide('zoom: 1', '<p v-if="!$nav.isPresenter">1</p><p v-if="$clicks">2</p><p v-else>3</p>')],
  ['a comparison', slide('zoom: 1', 'Si a<b, la panne reste invisible pour tous.<br>')],
  ['code', slide('zoom: 1', '`$nav.isPresenter`')],
  ['a passage about a deleted slide', slide('zoom: 1', 'Un. <!-- [si effacee]Deux.[/si] -->')],
  ['a slide that is not published', slide('draft: true\ntodo: x', 'Un. <!-- NB perso : deux. [privée] -->')],
])('accepts %s', async (_, slides) => {
  expect(await placesIn(slides)).toEqual([])
})

it('accepts any notes in a build that has none', async () => {
  vi.spyOn(process, 'argv', 'get').mockReturnValue(['node', 'build.ts', '--without-notes'])
  expect(await placesIn(slide('zoom: 1', 'Un. <!-- NB perso : deux. -->'))).toEqual([])
})

it('stops when no slide is left', async () => {
  const problems = await findUnpublishable(createDeck({ 'slides.md': '---\nexport: false\n---\n\n# A\n\n---\n\n# B' }))
  expect(problems.map(({ message }) => message).join()).toContain('aucune diapositive')
})
