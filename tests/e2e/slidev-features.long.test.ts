/** Builds a deck that uses Slidev's documented features (`fixtures/slidev`), then one that switches them off. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-chromium'
import { extractText } from 'unpdf'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { ROOT } from '../../scripts/deck/deck.ts'
import { buildProject, copyProject } from '../support/project.ts'
import { mostSlidesAtOnce } from './slide-changes.ts'
import { startDeck, waitForSlide, type Deck } from './support.ts'

/** Builds the fixture before a suite, with `slides` in place of its `slides.md`. */
function useDeck(slides?: string) {
  const root = mkdtempSync(join(tmpdir(), 'deck-features-'))
  let deck: Deck
  beforeAll(async () => {
    copyProject(root, join(ROOT, 'tests/e2e/fixtures/slidev'))
    if (slides) writeFileSync(join(root, 'slides.md'), slides)
    await buildProject(root)
    deck = await startDeck(join(root, 'dist'), '/', root)
  })
  afterAll(async () => {
    await deck?.close()
    rmSync(root, { recursive: true })
  })

  async function open(path: string): Promise<Page> {
    const { context, browserErrors } = await deck.open()
    onTestFinished(async () => {
      await context.close()
      expect(browserErrors).toEqual([])
    })
    const page = await context.newPage()
    await page.goto(deck.url + path)
    return page
  }
  return { open, readBuilt: (name: string) => readFileSync(join(root, 'dist', name)) }
}

const visible = (page: Page, selector: string) => page.locator(selector).filter({ visible: true }).first()
const text = (page: Page, words: string | RegExp) => page.getByText(words).filter({ visible: true }).first()

describe('with every feature on', () => {
  const { open, readBuilt } = useDeck()

  it('uses a theme, an add-on, the canvas and the metadata', async () => {
    const page = await open('1?replay=0')
    await visible(page, '.sponsors').getByText('Depuis une extension').waitFor()
    const { width, height } = (await visible(page, '.sponsors').boundingBox())!
    expect(width / height).toBeCloseTo(4 / 3, 1)
    const html = String(readBuilt('index.html'))
    for (const value of ['Camille', 'etcd, raft']) expect(html).toContain(value)
    expect(html.match(/(?<="og:image" content=")[^"]*/g)).toEqual(['https://talk.example/og.png'])
  })

  it('plays the headmatter’s transition and a slide’s own, in both windows and at each change', async () => {
    const presenter = await open('presenter/code')
    const projector = await presenter.context().newPage()
    await projector.goto(new URL('../code', presenter.url()).href)
    const both = [presenter, projector]
    async function goDownTo(no: number): Promise<void> {
      await presenter.keyboard.press('ArrowDown')
      for (const page of both) {
        await waitForSlide(page, no, 0)
        await page.locator(`#slideshow > .slidev-page-${no - 1}`).waitFor({ state: 'hidden' })
      }
    }
    for (const page of both) await waitForSlide(page, 3, 0)
    const transitions = await projector.evaluateHandle(() => {
      const properties: string[] = []
      document.addEventListener('transitionrun', ({ target, propertyName }) => {
        if ((target as Element).matches('#slideshow > .slidev-page-active')) properties.push(propertyName)
      })
      return properties
    })
    for (const no of [4, 5]) expect(await mostSlidesAtOnce(both, () => goDownTo(no))).toEqual([2, 2])
    expect(await transitions.jsonValue()).toEqual(['translate', 'opacity'])
    // This slide has `transition: none`.
    expect(await mostSlidesAtOnce(both, () => goDownTo(6))).toEqual([1, 1])
  })

  it('animates clicks', async () => {
    const page = await open('clics?replay=0')
    await visible(page, '.slidev-vclick-hidden').waitFor()
    await page.keyboard.press('ArrowRight')
    await page.locator('.slidev-vclick-current:visible', { hasText: 'Avec lui' }).waitFor()
    await page.locator('.rough-annotation path').first().waitFor({ state: 'attached' })
    await page.keyboard.press('ArrowDown')
    await text(page, 'heartbeat-interval').waitFor()
  })

  it('highlights lines, imports a snippet and groups code', async () => {
    const page = await open('code?replay=0')
    await page.locator('.line.highlighted', { hasText: 'heartbeat-interval' }).waitFor()
    await page.locator('.slidev-code-block-title', { hasText: 'etcd.yaml' }).waitFor()
    await text(page, 'floor').waitFor()
    await page.locator('.slidev-code-tab', { hasText: 'kube' }).click()
    await text(page, 'kubectl').waitFor()
  })

  it('shows as plain text a language that Shiki lacks', async () => {
    await text(await open('code?replay=0'), 'balance roundrobin').waitFor()
  })

  it('plays a Magic Move', async () => {
    const page = await open('magie?replay=0')
    await expect.poll(() => visible(page, '.shiki-magic-move-container').innerText()).toContain('2')
    await page.keyboard.press('ArrowRight')
    await expect.poll(() => visible(page, '.shiki-magic-move-container').innerText()).toContain('3')
  })

  it('shows the types of Twoslash', async () => {
    const page = await open('twoslash?replay=0')
    await visible(page, '.twoslash-hover').hover()
    await expect.poll(() => visible(page, '.twoslash-popup-code').innerText()).toContain('number')
  })

  it('runs code in Monaco', async () => {
    const page = await open('monaco?replay=0')
    await visible(page, '.monaco-editor').waitFor()
    await text(page, '42').waitFor()
  })

  it('renders formulas, scoped styles, icons and alerts', async () => {
    const page = await open('texte?replay=0')
    for (const selector of ['.katex', 'p > svg', '.markdown-alert'])
      await visible(page, `.slidev-layout ${selector}`).waitFor()
    expect(await text(page, 'en couleur').evaluate(span => getComputedStyle(span).color)).toBe('rgb(200, 0, 0)')
  })

  it('renders the built-in components, and imports a range of slides', async () => {
    const page = await open('composants?replay=0')
    for (const words of ['8 sur 9', 'Clics', 'Clair', 'Réduit', 'Ajusté']) await text(page, words).waitFor()
    expect(await page.getByText('Pour l’orateur').count()).toBe(0)
    await page.keyboard.press('d')
    await text(page, 'Sombre').waitFor()
    await page.keyboard.press('ArrowDown')
    await text(page, 'Importée').waitFor()
  })

  it('gives the presenter ruby notes', async () => {
    const page = await open('presenter/1')
    await page.locator('.slidev-note rt', { hasText: 'eu-té-cé-dé' }).waitFor()
  })

  it.each([
    ['1?replay=0', '[title="Record video"]'],
    ['export', '.print-slide-container'],
    ['overview', '.slidev-note'],
    ['notes', '.slidev-note'],
    ['lire', 'h1'],
  ])('opens /%s', async (path, selector) => {
    await visible(await open(path), selector).waitFor()
  })
})

describe('with features off, and a PDF to download', () => {
  const { open, readBuilt } = useDeck(`---
theme: none
fonts: { provider: none }
favicon: /favicon.svg
presenter: false
drawings: { enabled: false }
contextMenu: false
wakeLock: false
editor: false
monaco: false
twoslash: false
download: true
exportFilename: essai
---

# Première

<!-- Une note. -->

---

# Seconde

- [x] Fait[^1]

[^1]: En bas de page.
`)

  it('still moves to the next slide, which has a footnote', async () => {
    const page = await open('')
    await text(page, 'Première').waitFor()
    await page.keyboard.press('ArrowRight')
    await visible(page, '.footnotes').getByText('En bas de page').waitFor()
  })

  it('writes the PDF with Slidev’s exporter', async () => {
    const { text: pages } = await extractText(new Uint8Array(readBuilt('essai.pdf')))
    expect(pages).toEqual([expect.stringContaining('Première'), expect.stringContaining('Seconde')])
  })
})
