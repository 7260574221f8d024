/** Checks the talk's booklet, its script, and its PDF of the slides without their clicks. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { findHandoutProblems } from '../../e2e/handout-checks.ts'
import { linkedPagesOf, normalizeSpaces } from '../../e2e/pdf.ts'
import { startDeck, type Deck } from '../../e2e/support.ts'
import { assignChapters } from '../../../core/chapters.ts'
import { renamerOf } from '../../../scripts/deck/application.ts'
import { TALK_DIST } from '../../support/project.ts'
import { readDeck, ROOT } from '../../../scripts/deck/deck.ts'
import { renderDocument, type RenderCache } from '../../../scripts/build/export/documents.ts'
import { textsOf } from '../../../scripts/build/export/print.ts'
import { outcomeOf } from '../../../sim/run/choices.ts'
import { cuesOf } from '../../../sim/run/scenario.ts'
import { failOnProblems } from '../report.ts'

const MAX_HANDOUT_PAGES = 34
const MAX_SCRIPT_PAGES = 25
const MIN_PAGE_CHARACTERS = 700
/** The end of a line is read as a space. */
const BROKEN_ADDRESS = /\([a-z][\w-]+\.[^\s)]*[^\s)/]\s/g
const PAGE_OF_SLIDE = /·\s*\d+\/\d+/g
/** The web site, as opposed to « sur le site A » or « sur le site préféré ». */
const WEB_SITE = /.{0,40}sur le site(?:[,.]| et | web)/g

let deck: Deck
let handout: Uint8Array
const cache: RenderCache = {}
beforeAll(async () => {
  deck = await startDeck(TALK_DIST, '/', ROOT)
  handout = await renderDocument(TALK_DIST, ROOT, 'handout', cache)
})
afterAll(() => deck?.close())

it('the handout is legible, with good page breaks and true page numbers', async () => {
  failOnProblems(
    await findHandoutProblems(deck, handout),
    'Export the handout. Enlarge the text of these slides, or shorten what comes before a figure.',
  )
})

it(`the handout has at most ${MAX_HANDOUT_PAGES} pages`, async () => {
  const { length } = await textsOf(handout)
  failOnProblems(length > MAX_HANDOUT_PAGES ? [`it has ${length}`] : [], 'Move slides to the appendix.')
})

it('the handout has no nearly empty page, and breaks an address only after a slash', async () => {
  const problems = (await textsOf(handout)).flatMap((page, i) => [
    ...(page.length < MIN_PAGE_CHARACTERS ? [`page ${i + 1} is nearly empty`] : []),
    ...(page.match(BROKEN_ADDRESS) ?? []),
  ])
  failOnProblems(problems, 'Shorten the sources or the glossary, so that they take two pages.')
})

it('the handout’s sources and glossary share two pages', async () => {
  const pages = await textsOf(handout)
  const count = pages.length - pages.findLastIndex(page => /Sources\s+1\./.test(page))
  failOnProblems(count > 2 ? [`they take ${count}`] : [], 'Shorten the sources or the glossary.')
})

it('the handout, its sheets and the guide do not rely on a web site', async () => {
  const pages = [...(await textsOf(handout)), ...(cache.guide ? await textsOf(cache.guide) : [])]
  failOnProblems(
    pages.flatMap(page => normalizeSpaces(page).match(WEB_SITE) ?? []),
    'The talk may have no public address: name the attached file instead.',
  )
})

it(`the script has at most ${MAX_SCRIPT_PAGES} pages`, async () => {
  const { length } = await textsOf(await renderDocument(TALK_DIST, ROOT, 'script'))
  failOnProblems(length > MAX_SCRIPT_PAGES ? [`it has ${length}`] : [], 'Shorten the private cues, or drop variants.')
})

describe('the PDF of the slides', async () => {
  const comparable = (text: string) => text.replaceAll(PAGE_OF_SLIDE, '').replaceAll(/\s/g, '')
  const { slides, headmatter } = await readDeck(ROOT)
  const rename = renamerOf(headmatter.themeConfig)
  let pdf: Uint8Array
  let pages: string[]
  beforeAll(async () => {
    pdf = await renderDocument(TALK_DIST, ROOT, 'pdf-per-slide')
    pages = (await textsOf(pdf)).map(comparable)
  })

  it('ends each story, and repeats no page', () => {
    // Two runs seen from one member have no caption, and `labels` rewords it.
    const endings = slides.flatMap(({ scenarios, frontmatter: { seenFrom, labels } }) =>
      scenarios?.scenario && !seenFrom && !labels ? rename(cuesOf(scenarios.scenario).at(-1)!) : [],
    )
    failOnProblems(
      [
        ...endings.flatMap(ending => (pages.join().includes(comparable(ending)) ? [] : `no page says “${ending}”`)),
        ...pages.flatMap((page, i) => (page === pages[i - 1] ? `page ${i + 1} repeats the previous one` : [])),
      ],
      'List in “handoutCues” only the clicks that show different cases.',
    )
  })

  it('gives the outcome of each choice its own page', () => {
    const outcomes = slides.flatMap(({ scenarios, frontmatter: { choices } }) =>
      choices ? (scenarios?.scenario?.choices ?? []).map(choice => outcomeOf(scenarios!.scenario!, choice).cue) : [],
    )
    const indexes = outcomes.map(outcome => pages.findIndex(page => page.includes(comparable(rename(outcome)))))
    failOnProblems(
      outcomes.filter((_, i) => indexes[i] < 0 || indexes.indexOf(indexes[i]) < i),
      'These outcomes are missing or share a page. List their click in “handoutCues”.',
    )
  })

  it('links its contents to each chapter, and its divider to each slide of the appendix', async () => {
    const chapters = assignChapters(slides)
    const chapterPages = await linkedPagesOf(pdf, 1)
    expect(chapterPages.map(index => pages[index])).toEqual(
      [...new Set(chapters)].map(({ title }): unknown => expect.stringContaining(comparable(title))),
    )
    const divider = chapterPages.at(-1)!
    const appendixPages = await linkedPagesOf(pdf, divider)
    expect(new Set(appendixPages).size).toBe(chapters.filter(({ appendix }) => appendix).length)
    expect(appendixPages[0]).toBe(divider + 1)
  })
})
