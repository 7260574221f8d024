/** Exports a small deck that uses Slidev's `export` key, and reads the documents back. */
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import JSZip from 'jszip'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { renderDocument, type DocumentFormat } from '../../scripts/build/export/documents.ts'
import { textsOf } from '../../scripts/build/export/print.ts'
import { createDeck, write } from '../support/deck-files.ts'
import { buildProject, copyProject } from '../support/project.ts'

/** At click 1, slide `a` shows “step-a1”. */
const slide = (name: string, header: string) =>
  `---\nrouteAlias: slide-${name}\nclicks: 2\n${header}\n---\n\n# Titre\n\n<Step name="${name}" />\n\n<!--\nsaid-${name}0 [click] said-${name}1 [click] said-${name}2\n-->\n`

const SLIDES = [
  '---\ntitle: Essai\ntheme: none\nmonaco: false\ntwoslash: false\nchapter: Début\nfonts: { provider: none }\n---\n\n# Essai\n',
  slide('a', 'export: false\nchapter: Confidentiel'),
  slide('b', 'export: { clicks: [1] }\nchapter: Suite'),
  slide('c', 'export: { clicks: "0,last" }\nchapter: Fin'),
  slide('d', 'export: { clicks: last }\nkeyClick: 0'),
  '---\n\n# Fond\n\n<div style="height:200px;background:url(/apercu.png)"></div>\n',
  slide('e', 'export: false\nappendix: true'),
]
const STEP = `<script setup>defineProps(['name'])</script><template><p>step-{{ name }}{{ $clicks }}</p></template>`

const folder = mkdtempSync(join(realpathSync(tmpdir()), 'deck-export-key-'))
const root = join(folder, 'project')
const cache = {}
const render = (format: DocumentFormat) => renderDocument(join(root, 'dist'), root, format, cache)

beforeAll(async () => {
  copyProject(root, write(join(folder, 'deck'), { 'slides.md': SLIDES.join('\n'), 'components/Step.vue': STEP }))
  await buildProject(root, ['--url', 'example.org'])
})
afterAll(() => rmSync(folder, { recursive: true }))

it.each([
  ['pdf', 'b1 c0 c2 d2'],
  ['pdf-per-slide', 'b1 c0 c2 d2'],
  ['handout', 'b1 c2 d2'],
] as const)('%s has only the clicks %s, and no word of an excluded slide', async (format, steps) => {
  const text = (await textsOf(await render(format))).join(' ')
  expect(text.match(/(?<=step-)\w\d/g)?.join(' ')).toBe(steps)
  expect(text).not.toMatch(/said-[ae]|Confidentiel/)
})

it('the script has a picture and all the words of each slide of the talk', async () => {
  const text = (await textsOf(await render('script'))).join(' ')
  expect(text.match(/(?<=step-)\w\d/g)).toEqual(['a2', 'b2', 'c2', 'd0'])
  expect(text.match(/said-\w\d/g)).toHaveLength(12)
})

it('the timing keeps the chapter of an excluded slide', async () => {
  expect((await textsOf(await render('timing'))).join()).toContain('Confidentiel')
})

it('the PPTX has the whole notes of the exported slides', async () => {
  const files = (await JSZip.loadAsync(await render('pptx'))).file(/notesSlide\d+\.xml$/)
  const notes = (await Promise.all(files.map(file => file.async('text')))).join()
  expect(notes.match(/(?<=said-)\w\d/g)?.join(' ')).toBe('b0 b1 b2 c0 c1 c2 d0 d1 d2')
})

it('the site has a link preview of each slide, exported or not', () => {
  const previews = [...'abcde'].map(name => readFileSync(join(root, 'dist', `slide-${name}`, 'apercu.jpg'), 'base64'))
  expect(new Set(previews).size).toBe(5)
})

it('says why a deck that exports no slide has no PDF', async () => {
  const deck = createDeck({ 'slides.md': '---\nexport: false\n---\n\n# A\n\n---\n\n# B' })
  await expect(renderDocument(deck, deck, 'pdf')).rejects.toThrow('export: false')
})
