/** Tests the A4 handout, which is the reading page once printed. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { exportDocument, exportPath } from '../scripts/build/export.ts'
import { textsOf } from '../scripts/build/export/print.ts'
import { FIXTURE_DIST, FIXTURE_PROJECT } from '../test-support/project.ts'
import { findHandoutProblems } from './handout-checks.ts'
import { expectedCaption } from './frames.ts'
import { linksOf, openPdf, pageTexts, rolesOf, normalizeSpaces } from './pdf.ts'
import { startDeck, type Deck } from './support.ts'

const HANDOUT = exportPath('handout')

let deck: Deck
beforeAll(async () => {
  deck = await startDeck()
  await exportDocument(FIXTURE_DIST, 'handout', FIXTURE_PROJECT)
}, 300_000)
afterAll(() => deck?.close())

it('has the pages that printing /lire gives', async () => {
  const { context, browserErrors } = await deck.open()
  const page = await context.newPage()
  await page.addInitScript(() => (window.print = () => (document.body.dataset.printed = '')))
  await page.goto(`${deck.url}lire`)
  await page.locator('.interactive').waitFor()
  await page.keyboard.press('Control+p')
  await page.locator('[data-printed]').waitFor({ timeout: 120_000 })
  const printed = await textsOf(await page.pdf({ preferCSSPageSize: true }))
  expect(printed.map(normalizeSpaces)).toEqual(await pageTexts(HANDOUT))
  await context.close()
  expect(browserErrors).toEqual([])
}, 300_000)

it('holds the pages of the summary, which is also exported on its own', async () => {
  await exportDocument(FIXTURE_DIST, 'summary', FIXTURE_PROJECT)
  expect(await pageTexts(HANDOUT)).toEqual(expect.arrayContaining(await pageTexts(exportPath('summary'))))
})

it('prints the key frame of each run with its caption', async () => {
  // Lines can also break at a hyphen.
  const joinHyphenated = (text: string) => text.replaceAll('- ', '-')
  const fullText = joinHyphenated((await pageTexts(HANDOUT)).join(' '))
  for (const { scenario, clicks } of deck.slides.filter(slide => slide.scenario))
    expect(fullText).toContain(joinHyphenated(normalizeSpaces(expectedCaption(scenario!, clicks))))
})

it('omits the click, speaker and private markers', async () => {
  for (const text of await pageTexts(HANDOUT)) expect(text).not.toMatch(/\[(?:click|privé|\/privé|A|B)\]/)
})

it('has no link to localhost', async () => {
  expect((await linksOf(HANDOUT)).filter(link => link.includes('localhost'))).toEqual([])
})

it('has a language, a title and bookmarks', async () => {
  const pdf = await openPdf(HANDOUT)
  const { info } = (await pdf.getMetadata()) as { info: { Title?: string; Language?: string } }
  expect(info.Title).toContain('Deux sites, trois voix')
  expect(info.Language).toMatch(/^fr/)
  const [root] = await pdf.getOutline()
  const titles = root.items.flatMap(chapter => [chapter, ...chapter.items]).map(item => normalizeSpaces(item.title))
  expect(deck.slides.filter(slide => !titles.some(title => title.endsWith(normalizeSpaces(slide.title))))).toEqual([])
})

it('tags its tables, headings and figures', async () => {
  const roles = await rolesOf(HANDOUT)
  expect(roles).toEqual(expect.arrayContaining(['Table', 'TH', 'TD', 'H1', 'H2', 'Figure']))
})

// The size of a frame's labels depends on the slide, so the editorial suite checks it, on the talk.
it('has legible body text and no stranded heading', async () => {
  const problems = await findHandoutProblems(deck, await pageTexts(HANDOUT))
  expect(problems.filter(problem => !problem.endsWith('than 7 pt'))).toEqual([])
})
