/** The pages of the sheet, then those of the recovery guide, and the anchors that lead to them. */
import reading, { type SummaryPage } from 'virtual:deck-reading'

export interface SummarySheet {
  /** The one that exports its document. */
  readonly format: string
  readonly label: string
  readonly page: SummaryPage
  /** From 1 in each document. */
  readonly no: number
  /** A page that has a title starts a part, such as the settings. Undefined for a page that continues one. */
  readonly id?: string
  /** Of its part. */
  readonly titleHtml: string
}

const DOCUMENTS = [
  { format: 'summary', label: 'Fiche', pages: reading.summary },
  { format: 'recovery', label: 'Guide de reprise', pages: reading.guide },
]

const titleOf = (page: SummaryPage) => page.find(({ level, titleHtml }) => level === 1 && titleHtml)?.titleHtml

const allPages = DOCUMENTS.flatMap(({ pages, ...document }) =>
  pages.map((page, i) => ({ ...document, page, no: i + 1 })),
)

export const summarySheets: SummarySheet[] = allPages.map((sheet, index) => {
  const titlesSoFar = allPages.slice(0, index + 1).flatMap(({ page }) => titleOf(page) ?? [])
  const id = titleOf(sheet.page) ? `fiche-${titlesSoFar.length}` : undefined
  return { ...sheet, id, titleHtml: titlesSoFar.at(-1) ?? '' }
})

/** On screen, the anchor of each section of a page, to which the search leads. */
export const sectionAnchorOf = (page: SummaryPage, index: number) =>
  `fiche-${allPages.findIndex(each => each.page === page) + 1}-${index + 1}`

const handoutSheets = summarySheets.filter(({ format }) => format === 'summary')
const secondPart = handoutSheets.findIndex(({ id }, index) => id && index > 0)
const openingCount = secondPart === -1 ? handoutSheets.length : secondPart

/** The booklet opens on the sheet's first part, and has the others after its chapters. */
export const openingSheets = handoutSheets.slice(0, openingCount).map(withoutNextPageMention)
export const closingSheets = handoutSheets.slice(openingCount)

/** In the booklet, « [réglages, page suivante](#fiche-2), » would be false. The export adds the page's number. */
function withoutNextPageMention(sheet: SummarySheet): SummarySheet {
  const page = sheet.page.map(section => ({
    ...section,
    blocks: section.blocks.map(block =>
      block.kind === 'text' ? { ...block, html: block.html.replaceAll(/, page suivante<\/a>,?/g, '</a>') } : block,
    ),
  }))
  return { ...sheet, page }
}
