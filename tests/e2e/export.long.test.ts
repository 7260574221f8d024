/** Exports the fixture deck to PDF and checks its pages. A frame is the simulated state at one click. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { PDFDict, PDFDocument, PDFName } from 'pdf-lib'
import { beforeAll, describe, expect, it } from 'vitest'
import { exportDocument, exportPath } from '../../scripts/build/export.ts'
import { deckOutline } from '../support/deck-outline.ts'
import type { OutlineSlide } from '../../scripts/editorial/running-order.ts'
import { memberStatuses } from '../../components/scene/etcd/member-status.ts'
import { scenarios } from '../support/scenarios.ts'
import type { EtcdView } from '../../sim/worlds/etcd/view/view.ts'
import type { Frame } from '../../sim/run/run.ts'
import { FIXTURE_DECK, FIXTURE_DIST, FIXTURE_PROJECT } from '../support/project.ts'
import { expectedCaption, expectedFrame } from './frames.ts'
import { linksOf, openPdf, pageTexts, rolesOf, normalizeSpaces } from './pdf.ts'

const PDF = exportPath('pdf')

/** The etcd members in a snapshot of a simulation; none if the scenario simulates another system. */
const membersOf = (id: string, { view }: Frame<unknown>) =>
  scenarios.find(s => s.id === id)?.world === 'etcd' ? (view as EtcdView).members : []

describe('npm run export', () => {
  let pdf: PDFDocument

  beforeAll(async () => {
    await exportDocument(FIXTURE_DIST, 'pdf', FIXTURE_PROJECT)
    pdf = await PDFDocument.load(readFileSync(join(FIXTURE_PROJECT, PDF)))
  })

  it('draws one page per click of every slide', async () => {
    const { rows } = await deckOutline(FIXTURE_DECK)
    expect(pdf.getPageCount()).toBe(rows.reduce((sum, { clicks }) => sum + clicks + 1, 0))
  })

  it('prints the frame and caption of each click, without controls', async () => {
    const { rows } = await deckOutline(FIXTURE_DECK)
    const texts = await pageTexts(PDF)
    let page = 0
    let comparedCount = 0
    for (const outlineSlide of rows) {
      for (let click = 0; click <= outlineSlide.clicks; click++, page++) {
        if (!outlineSlide.scenario) continue
        const frame = await expectedFrame(outlineSlide.scenario, click)
        const members = membersOf(outlineSlide.scenario, frame)
        const expected = [
          expectedCaption(outlineSlide.scenario, click),
          ...members.flatMap((m, i) => [m.name, memberStatuses(frame.view as EtcdView, frame.at)[i].label.text]),
        ]
        const label = `page ${page + 1}, slide ${outlineSlide.no} at click ${click}`
        expect(
          expected.filter(expectedText => !texts[page].includes(normalizeSpaces(expectedText))),
          label,
        ).toEqual([])
        // « Filtre » is a button of the simulation's event log.
        expect(texts[page], label).not.toContain('Filtre')
        comparedCount++
      }
    }
    expect(comparedCount).toBeGreaterThan(0)
  })

  it('hides content until its click', async () => {
    const { rows } = await deckOutline(FIXTURE_DECK)
    // This slide reveals a diagram with the word « recommencer » at its first click.
    const { no } = rows.find(({ address }) => address === 'on-etire') as OutlineSlide
    const page = rows.slice(0, no - 1).reduce((sum, { clicks }) => sum + clicks + 1, 0)
    const texts = await pageTexts(PDF)
    expect([texts[page], texts[page + 1]].map(text => text.includes('recommencer'))).toEqual([false, true])
  })

  it('has a language, a title, bookmarks and tagged tables', async () => {
    const { rows } = await deckOutline(FIXTURE_DECK)
    const parsedPdf = await openPdf(PDF)
    const { info } = (await parsedPdf.getMetadata()) as { info: { Title?: string; Language?: string } }
    expect(info).toMatchObject({ Title: 'Deux sites, trois voix', Language: 'fr' })
    const outline = await parsedPdf.getOutline()
    expect(outline.map(({ title }) => title)).toEqual(rows.map(({ title }) => title))
    const pages = await Promise.all(
      outline.map(({ dest }) => parsedPdf.getPageIndex((dest as Parameters<typeof parsedPdf.getPageIndex>[0][])[0])),
    )
    expect(pages).toEqual(rows.map(({ no }) => rows.slice(0, no - 1).reduce((sum, { clicks }) => sum + clicks + 1, 0)))
    expect(await rolesOf(PDF)).toEqual(expect.arrayContaining(['H1', 'Table', 'TH', 'TD']))
  })

  it('has no link to localhost', async () => {
    expect((await linksOf(PDF)).filter(link => link.includes('localhost'))).toEqual([])
  })

  it('embeds every font', () => {
    const fonts = dictionaries(pdf, 'Font')
    expect(fonts.length).toBeGreaterThan(0)
    const missing = fonts.filter(font => !isEmbedded(pdf, font)).map(font => String(font.get(PDFName.of('BaseFont'))))
    expect(missing).toEqual([])
    const names = dictionaries(pdf, 'FontDescriptor').map(descriptor => String(descriptor.get(PDFName.of('FontName'))))
    expect(names.some(name => name.includes('AtkinsonHyperlegible'))).toBe(true)
  })
})

function dictionaries(pdf: PDFDocument, type: string): PDFDict[] {
  return pdf.context
    .enumerateIndirectObjects()
    .map(([, object]) => object)
    .filter(object => object instanceof PDFDict)
    .filter(object => object.get(PDFName.of('Type')) === PDFName.of(type))
}

/** Type 3 fonts, in which Chromium writes variable fonts, carry their glyphs themselves. */
function isEmbedded(pdf: PDFDocument, font: PDFDict): boolean {
  const subtype = font.get(PDFName.of('Subtype'))
  // A composite font is embedded through its descendant font, which is checked separately.
  if (subtype === PDFName.of('Type3') || subtype === PDFName.of('Type0')) return true
  const descriptor = pdf.context.lookupMaybe(font.get(PDFName.of('FontDescriptor')), PDFDict)
  return ['FontFile', 'FontFile2', 'FontFile3'].some(key => descriptor?.has(PDFName.of(key)))
}
