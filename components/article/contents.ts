/** The entries of the table of contents, on screen and in the booklet. */
import type { Article } from 'virtual:deck-reading'
import { textOf } from '../../core/article/markup.ts'
import { anchorOf, article } from './reading.ts'
import { closingSheets, openingSheets, summarySheets, type SummarySheet } from './summary/parts.ts'

export interface ContentsEntry {
  readonly id: string
  readonly label: string
  readonly children?: readonly ContentsEntry[]
  /** Names the group of entries that starts here. */
  readonly groupTitle?: string
}

const SOURCES = { id: 'notes-et-sources', label: 'Sources' }
const GLOSSARY = { id: 'glossaire', label: 'Glossaire' }

const entryOfChapter = ({ no, label, sections }: Article['chapters'][number]): ContentsEntry => ({
  id: `chapitre-${no}`,
  label,
  children: sections.filter(({ role }) => role === 'titled').map(each => ({ id: anchorOf(each), label: each.title })),
})

const entriesOfSheets = (sheets: readonly SummarySheet[]): ContentsEntry[] =>
  sheets.flatMap(({ id, titleHtml }) => (id ? { id, label: textOf(titleHtml) } : []))

const asGroup = (groupTitle: string, entries: ContentsEntry[]): ContentsEntry[] =>
  entries.map((entry, i) => (i === 0 ? { ...entry, groupTitle } : entry))

export const screenContents: ContentsEntry[] = [
  ...article.chapters.map(entryOfChapter),
  ...(article.sources.length > 0 ? [SOURCES] : []),
  { id: 'fiche', label: 'Fiche pratique', children: entriesOfSheets(summarySheets) },
  GLOSSARY,
]

const story = article.chapters.filter(({ isAppendix }) => !isAppendix)
export const printedAfterStory = article.chapters.filter(({ isAppendix, isScreenOnly }) => isAppendix && !isScreenOnly)

export const paperContents: ContentsEntry[] = [
  ...asGroup('La fiche', entriesOfSheets(openingSheets)),
  ...asGroup('Le récit', story.map(entryOfChapter)),
  ...asGroup('Pour approfondir', printedAfterStory.map(entryOfChapter)),
  ...asGroup('À consulter', [
    ...entriesOfSheets(closingSheets),
    ...(article.printedSourceCount > 0 ? [SOURCES] : []),
    GLOSSARY,
  ]),
]
