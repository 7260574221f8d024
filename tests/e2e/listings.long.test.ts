/** A listing that is too tall for its slide shrinks, down to the 12 px of stock Slidev. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { findOverflowingSlides } from '../../core/paper/overflow.ts'
import { write } from '../support/deck-files.ts'
import { buildProject, copyProject } from '../support/project.ts'
import { startDeck, waitForSlide, type Deck } from './support.ts'

const lines = (count: number, value = 'valeur') =>
  Array.from({ length: count }, (_, i) => `cle${i}: ${value}`).join('\n')
const fence = (code: string, options = '') => `\`\`\`yaml ${options}\n${code}\n\`\`\``
const TEXT = 'Une phrase.\n\n'

interface Slide {
  body: string
  header?: string
  /** In px. Omitted if it must shrink, but stay above the smallest size. */
  size?: number
}

const SLIDES: Record<string, Slide> = {
  'short': { body: fence(lines(13)), size: 20 },
  'tall': { body: fence(lines(20)) },
  'imported': { body: '<<< @/snippets/long.yaml {2|3}{lines: true}' },
  'between-texts': { body: `${TEXT.repeat(2)}${fence(lines(10))}\n\n${TEXT}` },
  'stacked': { body: `${fence(lines(8))}\n\n<v-click>\n\n${fence(lines(8))}\n\n</v-click>` },
  'wrapped': {
    body: `::left::\n\n${fence(lines(8, 'un mot '.repeat(6)))}\n\n::right::\n\n${TEXT}`,
    header: 'layout: split',
  },
  'columns': { body: `${fence(lines(5))}\n\n::right::\n\n${fence(lines(22))}`, header: 'layout: two-cols' },
  'grid': { body: `<div class="grid grid-cols-2">\n\n${fence(lines(18))}\n\n${TEXT}</div>` },
  'zoomed': { body: fence(lines(22)), header: 'zoom: 0.8' },
  'scrolling': { body: fence(lines(40), `{*}{maxHeight: '300px'}`), size: 20 },
  'magic-move': { body: `\`\`\`\`md magic-move\n${fence(lines(3))}\n${fence(lines(18))}\n\`\`\`\`` },
  'endless': { body: fence(lines(40)), size: 12 },
}
const ALIASES = Object.keys(SLIDES)

const root = mkdtempSync(join(realpathSync(tmpdir()), 'deck-listings-'))
let deck: Deck

beforeAll(async () => {
  copyProject(root)
  rmSync(join(root, 'pages'), { recursive: true })
  const slides = Object.entries(SLIDES).map(
    ([alias, { body, header = '' }]) => `---\nrouteAlias: ${alias}\n${header}\n---\n\n# Un essai\n\n${body}\n`,
  )
  write(root, {
    'slides.md': ['---\ntheme: none\nfonts: { provider: none }\n---\n\n# Essai\n', ...slides].join('\n'),
    'snippets/long.yaml': lines(20),
  })
  await buildProject(root, ['--without-prerendering'])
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

/** In each place where the page shows the slide. */
async function expectFit(page: Page, alias: string): Promise<void> {
  const slides = page.locator(`.slidev-page-${ALIASES.indexOf(alias) + 2}:visible`)
  const sizes = () =>
    slides.locator('.slidev-code').evaluateAll(all => [...new Set(all.map(code => getComputedStyle(code).fontSize))])
  const expected = new RegExp(`^${SLIDES[alias].size ?? '1[3-7]'}px$`)
  await expect.poll(sizes, { message: alias }).toEqual([expect.stringMatching(expected)])
  await expect
    .poll(async () => (await slides.evaluateAll(findOverflowingSlides)).includes(true), { message: alias })
    .toBe(alias === 'endless')
}

it('fits each slide as the talk reaches it', async () => {
  const page = await open('1?replay=0')
  await waitForSlide(page, 1, 0)
  for (const alias of ALIASES) {
    await page.keyboard.press('ArrowDown')
    await expectFit(page, alias)
  }
})

it('keeps the size of a Magic Move at its longest step', async () => {
  const page = await open('magic-move?replay=0')
  await expectFit(page, 'magic-move')
  await page.keyboard.press('ArrowRight')
  await page.getByText('cle17').filter({ visible: true }).first().waitFor()
  await expectFit(page, 'magic-move')
})

it('prints every click at the same size', async () => {
  const page = await open('print?print=clicks')
  for (const alias of ALIASES) await expectFit(page, alias)
})
