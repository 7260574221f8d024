/** Checks that the built slides fit the screen, and that the summary and the guide fit their pages. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { checkFigures, READER_SCREENS } from '../../e2e/figure-checks.ts'
import { checkPortrait } from '../../e2e/portrait-checks.ts'
import { checkSlides, SCREEN_SIZES } from '../../e2e/slide-checks.ts'
import { startDeck, type Deck } from '../../e2e/support.ts'
import { TALK_DIST } from '../../support/project.ts'
import { SLIDE_SHEETS } from '../../../scripts/build/export/documents.ts'
import { withSheets } from '../../../scripts/build/export/sheets.ts'
import { takeSlideWarnings } from '../../../scripts/build/export/slide-warnings.ts'
import { readDeck, ROOT } from '../../../scripts/deck/deck.ts'
import { countForSuite } from '../../support/amount.ts'
import { failOnProblems } from '../report.ts'

let deck: Deck
beforeAll(async () => {
  deck = await startDeck(TALK_DIST, '/', ROOT)
})
afterAll(() => deck?.close())

// Each pass gives a slide another screen size. Only the long suite runs more than one.
it.each([...SCREEN_SIZES.keys()].slice(0, countForSuite(1, SCREEN_SIZES.length)))(
  'every click fits, is legible and logs no error (pass %i)',
  async pass => {
    // The first pass also audits every slide for accessibility.
    const { faults, problems } = await checkSlides(deck, ROOT, { pass, auditedSlides: pass === 0 ? deck.slides : [] })
    failOnProblems(
      [...faults, ...problems],
      'Open these slides with “npm run dev”. Shorten or split what does not fit, and darken faint text.',
    )
  },
)

it.each(['clicks', 'cases'])('no page of print=%s shrinks, or gets a warning', async mode => {
  const { slides } = await readDeck()
  const source = { ...SLIDE_SHEETS, url: `${deck.url}print?print=${mode}`, slides }
  const shrunk = await withSheets(deck.browser, source, page =>
    page.locator('.print-slide-container:has([data-shrunk])').evaluateAll(sheets => sheets.map(({ id }) => id)),
  )
  failOnProblems([...shrunk.map(id => `page ${id} shrinks`), ...takeSlideWarnings()], 'Shorten or split these slides.')
})

it('tables stay above the source line under the header that logos add', async () => {
  const withTable = (await readDeck()).slides.filter(({ content }) => /^\|---/m.test(content))
  expect(withTable).not.toEqual([])
  const { context } = await deck.open({ viewport: { width: 1280, height: 720 } })
  const page = await context.newPage()
  const problems: string[] = []
  for (const { file, line, frontmatter } of withTable) {
    await page.goto(`${deck.url}${frontmatter.routeAlias}?clicks=${frontmatter.clicks ?? 0}`)
    const table = page.locator('#slideshow .slidev-layout table:visible').last()
    const overlap = await table.evaluate(element => {
      const slide = element.closest('.slidev-page')!
      slide.prepend(Object.assign(document.createElement('div'), { className: 'frame-header' }))
      const source = slide.querySelector('.frame-source > span')!
      return element.getBoundingClientRect().bottom - source.getBoundingClientRect().top
    })
    if (overlap > 0) problems.push(`${file}:${line}: ${Math.ceil(overlap)} px`)
  }
  await context.close()
  failOnProblems(problems, 'Remove a row from these tables, or tighten their rows.')
})

it('every click fills and fits an upright phone in the replay player', async () => {
  failOnProblems(
    await checkPortrait(deck),
    'Open these slides with ?replay in a 390 × 664 window. Shorten the labels that shrink, or enlarge what is small.',
  )
})

it.each(Object.entries(READER_SCREENS))('the figures of the article and their choices fit a %s', async (_, screen) => {
  failOnProblems(
    await checkFigures(deck, screen),
    'Open /lire at this size. Shorten the labels that shrink, the captions and the names of the choices.',
  )
})

it('the A4 pages of the summary and of the guide fit, even when a phone lays them out', async () => {
  const { context } = await deck.open({ viewport: { width: 360, height: 700 } })
  const page = await context.newPage()
  await page.goto(`${deck.url}fiche/?print`)
  await page.locator('.measured').first().waitFor({ state: 'attached' })
  const alerts = await page.getByRole('alert').allInnerTexts()
  await context.close()
  failOnProblems(alerts, 'Shorten these pages of docs/fiche.md or docs/reprise.md.')
})
