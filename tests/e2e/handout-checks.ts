/** Reads a handout's PDF back, and checks its legibility, its page breaks and its page numbers against its text. */
import { getDocumentProxy } from 'unpdf'
import type { Deck } from './support.ts'

/** Sizes are in points. `y` goes up from the bottom of the page. */
interface Line {
  text: string
  y: number
  size: number
}

const A4_HEIGHT = 842
/** The running head and the footer are within this distance of an edge. */
const MARGIN = 36
const HEADING_SIZES = [12, 16]

/** Keeps letters and digits: a PDF changes spaces, hyphens and ligatures. */
const comparable = (text: string) =>
  text
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '')

export async function findHandoutProblems(deck: Deck, pdf: Uint8Array): Promise<string[]> {
  const { context, browserErrors } = await deck.open({ viewport: { width: 794, height: 1123 } })
  const page = await context.newPage()
  await page.emulateMedia({ media: 'print' })
  await page.goto(`${deck.url}handout`)
  await page.locator('.paper-figure').first().waitFor()
  await page.waitForFunction(
    () =>
      [...document.querySelectorAll<HTMLElement>('[data-waitfor]')].every(part =>
        part.querySelector(part.dataset.waitfor || '*'),
      ),
    undefined,
  )
  const [smallTexts, outline] = [await page.evaluate(findSmallTexts), await page.evaluate(readOutline)]
  const cropped = await page.evaluate(findCroppedVoters)
  await context.close()
  const pages = await linesOf(pdf)
  return [
    ...smallTexts,
    ...cropped,
    ...findWrongNumbers(outline, pages),
    ...findBadBreaks(outline, pages),
    ...browserErrors,
  ]
}

type Outline = ReturnType<typeof readOutline>
type Page = Awaited<ReturnType<typeof linesOf>>[number]

const indexOfPageTitled = (title: string, pages: Page[]) =>
  pages.findIndex(({ lines }) => lines.some(({ text, size }) => size > 15 && comparable(text) === comparable(title)))

function findWrongNumbers({ contents, references }: Outline, pages: Page[]): string[] {
  const contentsIndex = indexOfPageTitled('Sommaire', pages)
  const contentsText = pages[contentsIndex].text + pages[contentsIndex + 1].text
  /** The digits printed after each occurrence of `label`. The next line may start with digits of its own. */
  const numbersAfter = (text: string, label: string) =>
    text
      .split(comparable(label))
      .slice(1)
      .map(rest => /^\d*/.exec(rest)![0])
  const leadsTo = (numbers: string[], target: string) =>
    numbers.some(digits =>
      pages.some(
        ({ text }, i) =>
          i > 0 && i !== contentsIndex && digits.startsWith(String(i + 1)) && text.includes(comparable(target)),
      ),
    )
  /** A reference to its own page has no number. Its label may also come before a word that starts with “p”. */
  const isBesideTarget = (label: string, target: string) =>
    pages.some(
      ({ text }) =>
        text.includes(comparable(target)) &&
        text.includes(comparable(label)) &&
        numbersAfter(text, `${label} p.`).every(digits => digits === ''),
    )
  const wholeText = pages.map(({ text }) => text).join('')
  return [
    ...contents
      .filter(({ label, target }) => !leadsTo(numbersAfter(contentsText, label), target))
      .map(({ label }) => `the contents give a wrong page for “${label}”`),
    ...references
      .filter(({ label, target }) => !leadsTo(numbersAfter(wholeText, `${label} p.`), target))
      .filter(({ label, target }) => !isBesideTarget(label, target))
      .map(({ label }) => `the reference “${label}” gives a wrong page`),
    ...pages.flatMap(({ footer }, i) =>
      i === 0 || footer.split(' ').includes(String(i + 1)) ? [] : `page ${i + 1} does not have its number`,
    ),
  ]
}

function findBadBreaks({ openings, contents }: Outline, pages: Page[]): string[] {
  const contentsIndex = indexOfPageTitled('Sommaire', pages)
  const pageOf = (id: string) => {
    const target = comparable(contents.find(entry => entry.id === id)!.target)
    return pages.findIndex(({ text }, i) => i > contentsIndex && text.includes(target))
  }
  const afterChapters = contents[contents.findLastIndex(({ id }) => /^(?:chapitre|diapositive)-/.test(id)) + 1]
  const [first, end] = [pageOf('chapitre-1'), indexOfPageTitled(afterChapters.label, pages)]
  const isHeading = (line?: Line) => line !== undefined && HEADING_SIZES.includes(Math.round(line.size))
  const isBody = ({ size }: Line) => Math.abs(size - 10) < 0.05
  const breaks = pages.slice(first, end).flatMap(({ lines, head }, i) => {
    const [no, last] = [first + i + 1, lines.at(-1)!]
    return [
      // What follows the chapters starts a new page, so their last one may be short.
      no < end && last.y - MARGIN > A4_HEIGHT / 3 ? `page ${no} is more than a third empty` : [],
      isBody(lines[0]) && isHeading(lines[1]) ? `page ${no} starts with a stranded line` : [],
      openings.some(({ heading }) => comparable(heading) === comparable(last.text))
        ? `page ${no} ends with a heading`
        : [],
      contents.some(({ label }) => comparable(label) === comparable(head)) ? [] : `page ${no} has no running head`,
    ].flat()
  })
  const parted = openings.filter(
    ({ heading, followers }) =>
      !pages.slice(first).some(({ text }) => {
        const [, ...after] = text.split(comparable(heading))
        return after.length > 0 && followers.every(follower => after.join('').includes(comparable(follower)))
      }),
  )
  const glossary = pages.length - pageOf('glossaire')
  return [
    ...breaks,
    ...parted.map(({ heading }) => `“${heading}” is parted from its first paragraph or its figure`),
    ...(glossary > 1 ? [`the glossary takes ${glossary} pages`] : []),
  ]
}

/** By page: its text in reading order, its lines from the top, and its margins. */
async function linesOf(pdf: Uint8Array) {
  const document = await getDocumentProxy(new Uint8Array(pdf), { verbosity: 0 })
  const pages = []
  for (let no = 1; no <= document.numPages; no++) {
    const { items } = await (await document.getPage(no)).getTextContent()
    const pieces = items.flatMap((item): Line[] =>
      'str' in item && item.str.trim() ? [{ text: item.str, y: item.transform[5], size: item.height }] : [],
    )
    const body = pieces.filter(({ y }) => y > MARGIN && y < A4_HEIGHT - MARGIN)
    const lines: Line[] = []
    for (const piece of body.toSorted((a, b) => Math.round(b.y) - Math.round(a.y))) {
      const line = lines.at(-1)
      // A note's number is a little above its line.
      if (!line || line.y - piece.y > 6) lines.push({ ...piece })
      else Object.assign(line, { text: line.text + piece.text, size: Math.max(line.size, piece.size) })
    }
    const join = (some: Line[], separator = '') => some.map(({ text }) => text).join(separator)
    pages.push({
      text: comparable(join(body)),
      lines,
      head: join(pieces.filter(({ y }) => y >= A4_HEIGHT - MARGIN)),
      footer: join(
        pieces.filter(({ y }) => y <= MARGIN),
        ' ',
      ),
    })
  }
  await document.loadingTask.destroy()
  return pages
}

/** What the PDF must hold, whatever its breaks. A `target` is the first words at an anchor. Runs in the browser. */
function readOutline() {
  /** Up to the first link, which paper follows with a page or an address. */
  const firstWordsOf = (element?: Element | null): string => {
    const text = element?.textContent ?? ''
    const link = element?.querySelector('a:not(.term)')
    return text.slice(0, Math.min(40, link ? text.indexOf(link.textContent) : Infinity))
  }
  const targetOf = (id: string): string => {
    const anchor = document.getElementById(id)!
    if (anchor.matches('.sheet')) return anchor.querySelector('.sheet .page-title')!.textContent
    if (id === 'glossaire') return anchor.textContent + document.querySelector('.lire-glossary dt')!.textContent
    if (id === 'notes-et-sources') return `${anchor.textContent}1${firstWordsOf(document.getElementById('source-1'))}`
    const next = anchor.matches('h2') ? anchor.parentElement!.querySelector('.lire-slide') : anchor.closest('article')
    const heading = next?.querySelector(':scope > h3')?.textContent ?? ''
    const opening = firstWordsOf(next?.querySelector('.passage > .summary-text:first-child'))
    return (anchor.matches('h2') ? anchor.textContent : '') + heading + opening
  }
  const linksOf = (selector: string) =>
    [...document.querySelectorAll<HTMLAnchorElement>(selector)].flatMap(link => {
      const id = link.getAttribute('href')!.slice(1)
      return document.getElementById(id)?.checkVisibility() ? { id, label: link.text, target: targetOf(id) } : []
    })
  return {
    contents: linksOf('.paper-contents li a'),
    references: linksOf('.passage > .summary-text a[href^="#"]:not(.term, .source-call, .screen-only *)'),
    openings: [...document.querySelectorAll('.chapter:not(.screen-only) .lire-slide > h3')].map(heading => {
      const passage = heading.parentElement!.querySelector('.passage')!
      const row = passage.querySelector(':scope > .paper-figure:nth-child(-n + 5) > .paper-row')
      const labels = [...(row?.querySelectorAll('figcaption, text') ?? [])].filter(label =>
        label.checkVisibility({ opacityProperty: true, visibilityProperty: true }),
      )
      return {
        heading: heading.textContent,
        followers: [
          firstWordsOf(passage.querySelector(':scope > .summary-text:first-child')),
          labels.at(-1)?.textContent ?? '',
        ],
      }
    }),
  }
}

/** Runs in the browser. */
function findCroppedVoters(): string[] {
  return [...document.querySelectorAll('.paper-still .voter')].flatMap(voter => {
    const [box, frame] = [voter, voter.closest('.paper-still')!].map(each => each.getBoundingClientRect())
    const isCropped = box.height > 0 && (box.top < frame.top || box.bottom > frame.bottom)
    return isCropped ? `${voter.closest('article')?.querySelector('.anchor')?.id}: ${voter.textContent} is cropped` : []
  })
}

/** Runs in the browser. */
function findSmallTexts(): string[] {
  const selector = `.paper-row [role=img] :is(text, p, td, th, li, code, span), .paper-row > figure > figcaption,
    .passage > .summary-text :is(p, li, td), .lire-sources li, .lire-glossary dd, .paper-contents a`
  return [...document.querySelectorAll(selector)].flatMap(element => {
    const text = element.textContent.trim().slice(0, 60)
    const frame = element.closest<HTMLElement>('.scaled')
    // SVG text has its own scale.
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : null
    const frameScale = frame ? frame.getBoundingClientRect().width / frame.offsetWidth : 1
    const sizePt =
      parseFloat(getComputedStyle(element).fontSize) * 0.75 * (matrix ? Math.hypot(matrix.a, matrix.b) : frameScale)
    const minimumPt = element.closest('.paper-row [role=img]') ? 7 : 10
    const isTooSmall = text && element.checkVisibility({ opacityProperty: true }) && sizePt < minimumPt - 0.05
    const alias = element.closest('article')?.querySelector('.anchor')?.id ?? ''
    return isTooSmall ? [`${alias}: “${text}” is smaller than ${minimumPt} pt`] : []
  })
}
