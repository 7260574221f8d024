/** The talk's printed pages have QR codes only once it has a public address, so this builds it with one. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { SLIDE_SHEETS } from '../../../scripts/build/export/documents.ts'
import { withSheets } from '../../../scripts/build/export/sheets.ts'
import { ROOT } from '../../../scripts/deck/deck.ts'
import { findCoveredCodes } from '../../e2e/covered-codes.ts'
import { startDeck, type Deck } from '../../e2e/support.ts'
import { buildProject } from '../../support/project.ts'
import { failOnProblems } from '../report.ts'

const folder = mkdtempSync(join(tmpdir(), 'deck-codes-'))
let deck: Deck
beforeAll(async () => {
  await buildProject(ROOT, ['--out', folder], { DECK_URL: 'https://exemple.org/conference/' })
  deck = await startDeck(folder, '/', ROOT)
})
afterAll(async () => {
  await deck?.close()
  rmSync(folder, { recursive: true, force: true })
})

it('each slide of the organisers’ PDF has one QR code at most, which nothing covers', async () => {
  await withSheets(deck.browser, { ...SLIDE_SHEETS, url: `${deck.url}print?print=cases` }, async page => {
    const slideNos = await page
      .locator('.print-slide-container:has(.print-link .qr)')
      .evaluateAll(pages => pages.map(({ id }) => id.split('-')[0]))
    expect(slideNos.length).toBeGreaterThan(0)
    expect(slideNos).toEqual([...new Set(slideNos)])
    failOnProblems(
      await page.locator(SLIDE_SHEETS.sheetSelector).evaluateAll(findCoveredCodes),
      'Each line starts with a slide’s number and its click, from 1. Keep the code’s column free on that page.',
    )
  })
})
