/** The body of a slide that is too tall shrinks as a whole, down to the sizes of stock Slidev. */
import { cpSync, mkdtempSync, realpathSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Locator, Page } from 'playwright-chromium'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { findOverflowingSlides } from '../../core/paper/overflow.ts'
import { ROOT } from '../../scripts/deck/deck.ts'
import { write } from '../support/deck-files.ts'
import { buildProject, copyProject, runScript } from '../support/project.ts'
import { startDeck, waitForSlide, type Deck } from './support.ts'

const repeat = (count: number, line: (i: number) => string) =>
  Array.from({ length: count }, (_, i) => line(i)).join('\n')
const lines = (count: number, value = 'valeur') => repeat(count, i => `cle${i}: ${value}`)
const bullets = (count: number) => repeat(count, i => `- Point ${i}`)
const fence = (code: string, options = '') => `\`\`\`yaml ${options}\n${code}\n\`\`\``
const diagram = (options = '') => `\`\`\`mermaid ${options}\ngraph TB\n${repeat(6, i => `n${i} --> n${i + 1}`)}\n\`\`\``
const TEXT = 'Une phrase.\n\n'
const PHOTO = '![Une salle](/salle.svg)\n\n'

interface Slide {
  body: string
  header?: string
  /** By default, it shrinks and then fits. */
  keepsSize?: boolean
  overflows?: boolean
  clicks?: number
}

const SLIDES: Record<string, Slide> = {
  'short': { body: fence(lines(13)), keepsSize: true },
  'listing': { body: fence(lines(22)) },
  'imported': { body: '<<< @/snippets/long.yaml {2|3}{lines: true}', clicks: 1 },
  'between-texts': { body: `${TEXT.repeat(2)}${fence(lines(14))}\n\n${TEXT}` },
  'stacked': { body: `${fence(lines(8))}\n\n<v-click>\n\n${fence(lines(8))}\n\n</v-click>`, clicks: 1 },
  'wrapped': {
    body: `::left::\n\n${fence(lines(8, 'un mot '.repeat(6)))}\n\n::right::\n\n${TEXT}`,
    header: 'layout: split',
  },
  'columns': { body: `${fence(lines(5))}\n\n::right::\n\n${fence(lines(22))}`, header: 'layout: two-cols' },
  'above-bottom': { body: `::left::\n\n${bullets(8)}\n\n::bottom::\n\n${TEXT}`, header: 'layout: two-cols-header' },
  'beside-photo': { body: bullets(11), header: 'layout: image-right\nimage: /salle.svg' },
  'centred': { body: bullets(11), header: 'layout: center' },
  'margins': { body: bullets(11), header: 'margins: { bottom: 12% }' },
  'grid': { body: `<div class="grid grid-cols-2">\n\n${fence(lines(18))}\n\n${TEXT}</div>` },
  'list': { body: bullets(12) },
  'table': { body: `| a | b |\n|---|---|\n${repeat(11, i => `| ${i} | x |`)}` },
  'photo-and-text': { body: PHOTO + bullets(3), keepsSize: true },
  'photo-and-listing': { body: PHOTO + fence(lines(10)) },
  'photo-without-room': { body: PHOTO + bullets(9) },
  'small-image': { body: `![Une pastille](/pastille.svg)\n\n${bullets(6)}`, keepsSize: true },
  'diagram': { body: `${diagram()}\n\n${bullets(8)}` },
  'scaled-diagram': { body: `${diagram('{scale: 0.7}')}\n\n${TEXT}`, keepsSize: true },
  'diagram-in-a-box': { body: `<div>\n\n${diagram('{scale: 0.9}')}\n\n</div>\n\n${TEXT.repeat(2)}` },
  'drawing': { body: `<Picture name="mono-control-plane" :click="0" />\n\n${bullets(8)}` },
  'scrolling': { body: fence(lines(40), `{*}{maxHeight: '300px'}`), keepsSize: true },
  'placed-by-hand': { body: `${TEXT}<p class="absolute bottom-0 left-100">En bas</p>`, keepsSize: true },
  'magic-move': { body: `\`\`\`\`md magic-move\n${fence(lines(3))}\n${fence(lines(18))}\n\`\`\`\``, clicks: 1 },
  'switch': {
    body: `<v-switch>\n<template #0>Peu</template>\n<template #1>\n\n${fence(lines(18))}\n\n</template>\n</v-switch>`,
    clicks: 1,
  },
  'condition': {
    body: `${bullets(6)}\n\n<div v-if="$clicks > 0">\n\n${fence(lines(6))}\n\n</div>`,
    header: 'clicks: 1',
    clicks: 1,
  },
  'zoomed': { body: bullets(10), header: 'zoom: 0.8', keepsSize: true },
  'zoomed-too-little': { body: bullets(10), header: 'zoom: 1', keepsSize: true, overflows: true },
  'advised-zoom': { body: bullets(18), header: 'zoom: 0.5', keepsSize: true },
  'endless': { body: `${bullets(6)}\n\n${fence(lines(20))}`, overflows: true },
}
const ALIASES = Object.keys(SLIDES)
const numberOf = (alias: string) => ALIASES.indexOf(alias) + 2

const root = mkdtempSync(join(realpathSync(tmpdir()), 'deck-tall-'))
let deck: Deck

beforeAll(async () => {
  copyProject(root)
  rmSync(join(root, 'pages'), { recursive: true })
  cpSync(join(ROOT, 'tests/e2e/fixtures/sampler/public'), join(root, 'public'), { recursive: true })
  const slides = Object.entries(SLIDES).map(
    ([alias, { body, header = '' }]) => `---\nrouteAlias: ${alias}\n${header}\n---\n\n# Un essai\n\n${body}\n`,
  )
  write(root, {
    'slides.md': ['---\ntheme: none\npreloadImages: false\nfonts: { provider: none }\n---\n\n# Essai\n', ...slides].join('\n'),
    'snippets/long.yaml': lines(20),
  })
  await buildProject(root, ['--without-prerendering'])
  deck = await startDeck(join(root, 'dist'), '/', root)
})
afterAll(async () => {
  await deck?.close()
  rmSync(root, { recursive: true })
})

async function open(path: string, viewport = { width: 1280, height: 720 }): Promise<Page> {
  const { context, browserErrors } = await deck.open({ viewport })
  onTestFinished(async () => {
    await context.close()
    expect(browserErrors).toEqual([])
  })
  const page = await context.newPage()
  await page.goto(deck.url + path)
  return page
}

/** What the room sees, in px of the 980 × 552 slide before its zoom and margins. Runs in the browser. */
function measure(slide: HTMLElement) {
  const pageScale = slide.getBoundingClientRect().height / slide.offsetHeight
  const body = slide.querySelector<HTMLElement>('.slidev-layout')!
  const scale = body.getBoundingClientRect().height / body.offsetHeight / pageScale
  const round = (px: number) => Math.round(10 * px) / 10
  const sizeOf = (selector: string) =>
    [...body.querySelectorAll(selector)].map(each => round(scale * parseFloat(getComputedStyle(each).fontSize)))[0]
  const picture = body.querySelector('img, .picture') ?? body.querySelector('.mermaid')?.shadowRoot?.firstElementChild
  return {
    scale: Math.round(100 * scale) / 100,
    title: Math.round(sizeOf('h1')),
    text: sizeOf('li, td'),
    code: sizeOf('.slidev-code'),
    picture: picture ? Math.round(picture.getBoundingClientRect().height / pageScale) : undefined,
  }
}

const copiesOf = (page: Page, alias: string) => page.locator(`.slidev-page-${numberOf(alias)}:visible`)

/** @returns its sizes */
async function expectFit(slide: Locator, alias: string) {
  const { keepsSize = false, overflows = false, body } = SLIDES[alias]
  const hasLargePicture = /salle|mermaid|Picture/.test(body)
  const state = async () => {
    const { scale, title, text = 24, code = 20, picture = 0 } = await slide.evaluate(measure)
    return {
      keepsSize: scale === 1,
      overflows: (await slide.evaluateAll(findOverflowingSlides))[0],
      title,
      isReadable: text >= 17.5 && code >= 12,
      hasLargePicture: picture >= 552 / 5,
    }
  }
  await expect
    .poll(state, { message: alias })
    .toEqual({ keepsSize, overflows, title: 37, isReadable: true, hasLargePicture })
  return slide.evaluate(measure)
}

it('gives each slide one size, at every click, in both windows and on paper', async () => {
  const projector = await open('1?replay=0', { width: 1920, height: 1080 })
  await waitForSlide(projector, 1, 0)
  const scales: Record<string, number> = {}
  for (const alias of ALIASES)
    for (let click = 0; click <= (SLIDES[alias].clicks ?? 0); click++) {
      await projector.keyboard.press('ArrowRight')
      await waitForSlide(projector, numberOf(alias), click)
      const { scale } = await expectFit(copiesOf(projector, alias), alias)
      scales[alias] ??= scale
      expect(scale, `${alias}, click ${click}`).toBe(scales[alias])
    }

  const presenter = await open('presenter/1')
  await waitForSlide(presenter, 1, 0)
  const paper = await open('print?print=clicks')
  for (const alias of ALIASES) {
    await expectFit(presenter.locator(`.grid-section.next .slidev-page-${numberOf(alias)}`).first(), alias)
    for (let click = 0; click <= (SLIDES[alias].clicks ?? 0); click++) {
      await presenter.keyboard.press('ArrowRight')
      await waitForSlide(presenter, numberOf(alias), click)
      await expectFit(copiesOf(paper, alias).nth(click), alias)
    }
    for (const slide of [...(await copiesOf(presenter, alias).all()), ...(await copiesOf(paper, alias).all())])
      await expect.poll(async () => (await slide.evaluate(measure)).scale, { message: alias }).toBe(scales[alias])
  }
})

it('stops text and code at the sizes of stock Slidev', async () => {
  const page = await open('endless?replay=0')
  expect(await expectFit(copiesOf(page, 'endless'), 'endless')).toMatchObject({ text: 17.6, code: 12 })
})

it('does not enlarge a small image', async () => {
  const page = await open('small-image?replay=0')
  await expect.poll(async () => (await copiesOf(page, 'small-image').evaluate(measure)).picture).toBe(40)
})

it('lets a tall slide scroll at its full size on an upright phone', async () => {
  const page = await open('list?replay', { width: 390, height: 664 })
  await page.locator('[data-replay="portrait"] .slidev-page-active li').first().waitFor()
  await expect.poll(() => copiesOf(page, 'list').evaluate(measure)).toMatchObject({ scale: 1, text: 17 })
})

it('names the slides that still overflow when it exports them', async () => {
  const { ok, output } = await runScript(root, ['export', '--format', 'pdf'])
  expect(ok, output).toBe(true)
  const named = [...output.matchAll(/la diapositive (\d+) déborde/g)].map(([, no]) => Number(no))
  expect(named).toEqual(ALIASES.filter(alias => SLIDES[alias].overflows).map(numberOf))
})
