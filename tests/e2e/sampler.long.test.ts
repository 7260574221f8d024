/** Each element of Markdown and each layout of Slidev, under the checks of the talk, and in the editors. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-chromium'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { ROOT } from '../../scripts/deck/deck.ts'
import { buildProject, copyProject } from '../support/project.ts'
import { findFaintText } from './contrast.ts'
import { startDevDeck } from './dev-server.ts'
import { checkSlides } from './slide-checks.ts'
import { startDeck, type Deck } from './support.ts'

/** axe measures no contrast over an image. */
const ON_A_PHOTO = ['l-im', 'l-im-riche']

const root = mkdtempSync(join(realpathSync(tmpdir()), 'deck-sampler-'))
let deck: Deck

beforeAll(() => copyProject(root, join(ROOT, 'tests/e2e/fixtures/sampler')))
afterAll(() => rmSync(root, { recursive: true }))

async function open(path: string): Promise<Page> {
  const { context } = await deck.open()
  onTestFinished(() => context.close())
  const page = await context.newPage()
  await page.goto(deck.url + path)
  return page
}

describe('the built deck', () => {
  beforeAll(async () => {
    await buildProject(root, ['--without-prerendering'])
    deck = await startDeck(join(root, 'dist'), '/', root)
  })
  afterAll(() => deck?.close())

  it('has no faint text and no overflow', async () => {
    const auditedSlides = deck.slides.filter(({ address }) => !ON_A_PHOTO.includes(address))
    const { faults, problems, count } = await checkSlides(deck, root, { auditedSlides })
    expect([...faults, ...problems]).toEqual([])
    expect(count.audits).toBe(deck.slides.length - ON_A_PHOTO.length)
  })

  it.each(ON_A_PHOTO)('has no faint text on the photo of %s, even if it is white', async alias => {
    const slide = (await open(`${alias}?replay=0`)).locator('.slidev-page-active .slidev-layout')
    expect(await findFaintText(slide)).toEqual([])
  })

  it('gives French titles to alerts, unless the speaker wrote one', async () => {
    const titles = (await open('alertes?replay=0')).locator('.slidev-page-active .markdown-alert-title')
    await expect.poll(() => titles.allInnerTexts()).toEqual(['Conseil', 'Avant tout', 'Danger'])
  })

  it.each(['l-split', 'numeros'])('wraps a line of %s to the right of its indentation', async alias => {
    const line = (await open(`${alias}?replay=0`)).locator('.slidev-page-active .line').last()
    const [firstRow, secondRow] = await line.evaluate(element => {
      const starts = new Map<number, number>()
      const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
      while (walker.nextNode())
        for (const { index } of walker.currentNode.textContent!.matchAll(/\w/g)) {
          const range = new Range()
          range.setStart(walker.currentNode, index)
          range.setEnd(walker.currentNode, index + 1)
          const { top, left } = range.getBoundingClientRect()
          if (!starts.has(top)) starts.set(top, left)
        }
      return [...starts.values()]
    })
    expect(secondRow).toBeGreaterThanOrEqual(firstRow - 1)
  })
})

describe('the editors of npm run dev', () => {
  beforeAll(async () => {
    deck = await startDevDeck(root)
  })
  afterAll(() => deck?.close())

  async function expectReadable(editor: Locator, text: string): Promise<void> {
    const shown = editor.filter({ hasText: text, visible: true })
    expect(await findFaintText(shown)).toEqual([])
  }

  it.each(['presenter/editeurs', 'editeurs?replay=0'])('the side editor of %s is readable', async path => {
    const page = await open(path)
    await page.locator('.slidev-page-active h1').waitFor()
    await page.getByRole('button', { name: 'Ouvrir l’éditeur' }).click()
    await expectReadable(page.locator('pre.shiki'), '# Dans les éditeurs')
    await page.getByRole('button', { name: 'Modifier ses notes' }).click()
    await expectReadable(page.locator('pre.shiki'), 'Une note')
  })

  it('the notes are readable as they are shown, as source and while they are edited', async () => {
    const page = await open('presenter/editeurs')
    await expectReadable(page.locator('.slidev-note'), 'Une note')
    await page.getByRole('button', { name: 'Source' }).click()
    await expectReadable(page.locator('pre.shiki'), 'Une note')
    await page.getByRole('button', { name: 'Modifier les notes' }).click()
    expect(await findFaintText(page.locator('textarea.slidev-note'))).toEqual([])
  })
})
