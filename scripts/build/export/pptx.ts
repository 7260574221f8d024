/**
 * The PowerPoint export: one picture per click, with the notes spoken at that click.
 *
 * It uses the library of Slidev's exporter on the built deck. That exporter itself runs a development server, checks
 * no page, and repeats a slide's whole note on each of its clicks.
 */
import PptxGenJS from 'pptxgenjs'
import type { Browser } from 'playwright-chromium'
import { withoutPrivateNotes } from '../../../components/handout/notes.ts'
import type { SourceDeck } from '../deck.ts'
import { withSheets } from './sheets.ts'
import type { SheetSource } from './sheets.ts'

const WIDTH_INCHES = 40 / 3

export function renderPptx(browser: Browser, source: SheetSource, deck: SourceDeck): Promise<Uint8Array> {
  return withSheets(browser, { ...source, scale: 2 }, async (page, sheets) => {
    const elements = await page.locator(source.sheetSelector).elementHandles()
    const { width, height } = (await elements[0].boundingBox())!
    const pptx = new PptxGenJS()
    pptx.defineLayout({ name: 'deck', width: WIDTH_INCHES, height: (WIDTH_INCHES * height) / width })
    const { title = '', info = '', author = '' } = deck.headmatter
    Object.assign(pptx, {
      layout: 'deck',
      title: String(title),
      subject: String(info).trim(),
      author: String(author),
      company: '',
    })
    // A screenshot repaints the whole page, so only one sheet is displayed at a time.
    await page.addStyleTag({ content: `${source.sheetSelector}:not(.captured) { content-visibility: hidden }` })
    for (const [index, { slide: no = 1, click = 0 }] of sheets.entries()) {
      source.onProgress?.(index, sheets.length)
      const toggle = () => elements[index].evaluate(sheet => (sheet as Element).classList.toggle('captured'))
      await toggle()
      const png = await elements[index].screenshot()
      await toggle()
      const { title: altText, note = '' } = deck.slides[no - 1]
      const from = sheets[index - 1]?.slide === no ? click : 0
      const to = sheets[index + 1]?.slide === no ? click : Infinity
      pptx
        .addSlide()
        .addImage({ data: `image/png;base64,${png.toString('base64')}`, x: 0, y: 0, w: '100%', h: '100%', altText })
        .addNotes(notesBetween(note, from, to))
    }
    return (await pptx.write({ outputType: 'uint8array' })) as Uint8Array
  })
}

/** The public part of a Markdown note, from click `from` to click `to` inclusive. */
function notesBetween(note: string, from: number, to: number): string {
  const [opening, ...rest] = withoutPrivateNotes(note).split(/\[click(?::(\d+))?\]/i)
  let text = from === 0 ? opening : ''
  let click = 0
  // `rest` alternates the count of a `[click:N]` marker and the text that follows it.
  for (let i = 0; i < rest.length; i += 2) {
    click += Number(rest[i] ?? 1)
    if (from <= click && click <= to) text += rest[i + 1]
  }
  return text.trim()
}
