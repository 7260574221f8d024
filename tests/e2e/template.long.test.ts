/** A deck in a conference's template, built under a base path: on stage and in the PDF. Then its G search. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { TIMEOUT_MS } from '../support/deadline.ts'
import { renderDocument } from '../../scripts/build/export/documents.ts'
import { textsOf } from '../../scripts/build/export/print.ts'
import { CHOICES_YAML } from '../support/choices.ts'
import { buildProject, copyProject } from '../support/project.ts'
import { startDeck, waitForSlide, type Deck } from './support.ts'

/** Enough pages for the PDF to lose one if they are shrunk. */
const BULLET_COUNT = 12

const SLIDES = `---
theme: none
title: Modèle
fonts: { provider: none }
defaults: { background: /fond.svg, margins: { bottom: 20% } }
themeConfig: { logos: [/logo.svg] }
layout: cover
---

# Début

---
layout: cover
---

# Sponsors

---
layout: scene
scenario: ./cas.yaml
choices: true
---

# Un titre assez long pour occuper toute sa ligne, et la suivante

<Run />

---
clicks: ${BULLET_COUNT}
---

# Fin

---
source: essai
---

# Un dessin trop haut

<Picture name="haut" />
`
const ANSWERS = '| Question | Réponse | Diapositive |\n|---|---|---|\n| Et Patroni | Il rétrograde. | Sponsors |\n'

const svg = (width: number, height: number) =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}"/>`

const folder = mkdtempSync(join(tmpdir(), 'deck-template-'))
const root = join(folder, 'project')
let deck: Deck

beforeAll(async () => {
  const source = join(folder, 'source')
  for (const path of [source, root]) mkdirSync(path)
  writeFileSync(join(source, 'slides.md'), SLIDES)
  writeFileSync(join(source, 'cas.yaml'), CHOICES_YAML.replace(/^.*then-m3.*\n/m, ''))
  copyProject(root, source)
  for (const path of ['public', 'drawings', 'docs/orateurs']) mkdirSync(join(root, path), { recursive: true })
  writeFileSync(join(root, 'public/fond.svg'), svg(1600, 900))
  writeFileSync(join(root, 'drawings/haut.yaml'), 'caption: Légende.\nthings: { baie: { size: [300, 900] } }')
  writeFileSync(join(root, 'public/logo.svg'), svg(1200, 120))
  writeFileSync(join(root, 'docs/orateurs/questions-prevues.md'), ANSWERS)
  await buildProject(root, ['--base', '/talk/'])
  deck = await startDeck(join(root, 'dist'), '/talk/', root)
})

afterAll(async () => {
  await deck?.close()
  rmSync(folder, { recursive: true, force: true })
})

async function open(path: string) {
  const page = await deck.browser.newPage({ viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' })
  page.setDefaultTimeout(TIMEOUT_MS)
  onTestFinished(() => page.close())
  await page.goto(deck.url + path)
  return page
}

it('covers the slide with the background, and keeps a simulation between the logo and the banner', async () => {
  const page = await open('3')
  await waitForSlide(page, 3, 0)
  const boxOf = async (selector: string) => (await page.locator(`.slidev-page-3 ${selector}`).boundingBox())!
  const [background, logo, title, scene] = await Promise.all(
    ['.frame-background', '.logos', 'h1', 'svg.scene'].map(boxOf),
  )
  expect([background.y, background.height].map(size => Math.abs(Math.round(size)))).toEqual([0, 720])
  expect(logo.y + logo.height).toBeLessThanOrEqual(title.y)
  expect(scene.y + scene.height).toBeLessThanOrEqual(0.8 * 720)
})

it('keeps the caption of a shrunk drawing large and under the title, and paints no patch on the background', async () => {
  const page = await open('5')
  await waitForSlide(page, 5, 0)
  const slide = page.locator('.slidev-page-5')
  const [title, caption] = await Promise.all(['h1', '.caption text'].map(each => slide.locator(each).boundingBox()))
  expect(Math.abs(caption!.x - title!.x)).toBeLessThan(3)
  expect(caption!.height).toBeGreaterThan(34)
  const source = slide.locator('.frame-source > span')
  expect(await source.evaluate(label => getComputedStyle(label).backgroundColor)).toBe('rgba(0, 0, 0, 0)')
})

it('draws no cluster on another cover', async () => {
  const page = await open('2')
  await waitForSlide(page, 2, 0)
  expect(await page.locator('.slidev-page-2 svg').count()).toBe(0)
})

it('prints one page per click', async () => {
  const texts = await textsOf(await renderDocument(join(root, 'dist'), root, 'pdf'))
  expect(texts.filter(text => text.includes('Fin'))).toHaveLength(BULLET_COUNT + 1)
})

it.each([
  ['presenter/1', true],
  ['1', false],
])('G on %s finds an answer and its slide: %s', async (path, isShown) => {
  const page = await open(path)
  await page.locator('.slidev-layout').first().waitFor()
  await page.keyboard.press('g')
  await page.locator('#slidev-goto-input:focus').fill('patroni')
  await page.getByText(isShown ? 'Il rétrograde.' : 'Aucune diapositive').waitFor()
  expect(await page.getByRole('option', { name: 'Sponsors' }).count()).toBe(Number(isShown))
  expect(await page.locator('#slidev-goto-dialog.answering').count()).toBe(Number(isShown))
})
