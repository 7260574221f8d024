/** Prints the script of a made-up deck whose notes are hard to lay out, and reads the PDF back. */
import { PDFDocument, StandardFonts } from 'pdf-lib'
import { getDocumentProxy } from 'unpdf'
import { beforeAll, expect, it } from 'vitest'
import { launchBrowser } from '../../scripts/deck/browser.ts'
import { textsOf } from '../../scripts/build/export/print.ts'
import { scriptOf } from '../../scripts/build/export/script/content.ts'
import { renderScript } from '../../scripts/build/export/script/render.ts'
import { normalizeSpaces } from './pdf.ts'

const sentences = (count: number) => 'Le site tombe, et personne ne le sait encore. '.repeat(count)
/** Words that name their slide and click at both ends. */
const speech = (id: string, length: number) => `début-${id} ${sentences(length)} fin-${id}`

const SLIDES = [
  { title: 'Sans notes', clicks: 0, note: undefined },
  { title: 'Puces', clicks: 2, note: '- [A] un\n- [click] [B] deux\n  - [privé] souffler [/privé]\n- [click] trois' },
  {
    title: 'Douze clics',
    clicks: 11,
    note: `[A] ${Array.from({ length: 12 }, (_, click) => speech(`3-${click}`, 2 + (click % 5) * 3)).join('\n\n[click] ')}`,
  },
  { title: 'Monologue', clicks: 1, note: `[B] ${speech('4-0', 130)}\n\n[click] ${speech('4-1', 130)}` },
  {
    title: `Un titre &lt;b&gt; ${'très long, '.repeat(14)}`,
    clicks: 0,
    note: `${'x'.repeat(200)} <script>vu</script>`,
  },
  // Their lengths bring some titles close to the bottom of a page.
  ...Array.from({ length: 40 }, (_, i) => ({ title: 'Suite', clicks: 0, note: sentences(1 + ((i * 7) % 13)) })),
  { title: 'Question', clicks: 0, note: '[A] Réponse. [privé] Confidence. [/privé]', appendix: true },
]
const SHEETS = SLIDES.flatMap(({ clicks }, i) =>
  Array.from({ length: clicks + 1 }, (_, click) => ({ slide: i + 1, click })),
)

let bytes: Uint8Array
let pages: string[]
const pagesWith = (text: string) => pages.flatMap((page, index) => (page.includes(text) ? index : []))

beforeAll(async () => {
  const pictures = await PDFDocument.create()
  const font = await pictures.embedFont(StandardFonts.Helvetica)
  for (const { slide, click } of SHEETS)
    pictures.addPage([320, 180]).drawText(`(image-${slide}-${click})`, { font, x: 20, y: 80 })
  const slides = SLIDES.map(({ title, note, appendix }) => ({
    file: 'slides.md',
    line: 1,
    raw: '',
    content: '',
    title,
    note,
    uncutNote: note,
    frontmatter: { minutes: 1, chapter: 'Pannes', appendix },
  }))
  // Without its accent, the name would be removed as a tag, as on the slides.
  const headmatter = { title: 'Essai', themeConfig: { speakers: 'Ada Lovelace et <Grâce> Hopper' } }
  const script = scriptOf({ slides, headmatter, cutSlides: [], problems: [] }, SHEETS, 40)
  const browser = await launchBrowser()
  bytes = await renderScript(browser, script, await pictures.save()).finally(() => browser.close())
  pages = (await textsOf(bytes)).map(normalizeSpaces)
})

it('draws one picture for each slide of the talk, on the page of its title', () => {
  const pictures = SLIDES.filter(({ appendix }) => !appendix).map(({ clicks }, i) => `(image-${i + 1}-${clicks})`)
  expect(pages.join().match(/\(image-.*?\)/g)).toEqual(pictures)
  for (const [i, picture] of pictures.entries())
    expect(pagesWith(picture)).toEqual(pagesWith(`${i + 1} · ${SLIDES[i].title.slice(0, 5)}`).slice(0, 1))
})

it('goes on from one slide to the next, and keeps a turn on the page of its click', () => {
  expect(pagesWith('3 · Douze clics')).toEqual([0])
  for (let click = 1; click < 12; click++)
    expect(pages).toContainEqual(expect.stringMatching(`clic ${click} Ada début-3-${click} .*fin-3-${click}\\b`))
})

it('prints all the words of a turn that no page can hold', () => {
  for (const id of ['4-0', '4-1']) expect(pagesWith(`fin-${id}`)[0]).toBeGreaterThan(pagesWith(`début-${id}`)[0])
  expect(pagesWith('début-4-0')).toEqual(pagesWith('4 · Monologue'))
})

it('prints names, titles and notes as text', () => {
  expect(pages[0]).toMatch(/Ada Lovelace · <Grâce> Hopper.*45:00.*Ada un.*<Grâce> deux.*souffler.*trois/)
  for (const page of pages) expect(page).toContain('version de 40 min')
  expect(pages.join(' ')).toMatch(/Un titre <b> très long.*<script>vu<\/script>/)
})

it('lists the appendix without its notes', () => {
  expect(pages.at(-1)).toMatch(/Annexes.*46\. Question/)
  expect(pages.join()).not.toMatch(/Réponse|Confidence/)
})

it('bookmarks each slide under its chapter, and leaves no link in place of a picture', async () => {
  const pdf = await getDocumentProxy(new Uint8Array(bytes))
  const chapters = await pdf.getOutline()
  expect(chapters.map(({ title, items }) => [title, items.length])).toEqual([['1 · Pannes', 45]])
  const bookmarks = chapters.flatMap(({ items }) => items as { dest: Parameters<typeof pdf.getPageIndex> }[])
  expect(await Promise.all(bookmarks.map(({ dest }) => pdf.getPageIndex(dest[0])))).toEqual(
    SLIDES.slice(0, -1).map((_, i) => pagesWith(`(image-${i + 1}-`)[0]),
  )
  expect(await (await pdf.getPage(1)).getAnnotations()).toEqual([])
})
