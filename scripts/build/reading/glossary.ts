/** Parses the tables of `docs/glossaire.md`, and links the talk's text to them. */
import type { GlossaryGroup, GlossaryTerm } from 'virtual:deck-reading'
import { createTermFinder, linkTerms } from '../../../core/article/markup.ts'
import { inlineHtml } from './slide-html.ts'

/** Ends the heading of terms that are only listed: too common to link, or with several meanings. */
const UNLINKED_MARK = /\(sans\slien\)$/

/** One group of terms per heading. Throws when a row does not have three cells. */
export function glossaryOf(markdown: string): GlossaryGroup[] {
  return markdown
    .split(/^## /m)
    .slice(1)
    .map(part => {
      const [title, ...lines] = part.split('\n')
      const rows = lines.filter(line => line.startsWith('|')).slice(2)
      return { title: title.trim(), isLinked: !UNLINKED_MARK.test(title.trim()), terms: rows.map(termOf) }
    })
}

/**
 * Returns a function to call on each paragraph in reading order, which links a term where it first appears.
 *
 * @param markdown the whole text; a term that it links by hand, with `[mots](#terme-…)`, is linked nowhere else
 */
export function createTermLinker(groups: readonly GlossaryGroup[], markdown: string): (html: string) => string {
  // The finder needs every term, so that « cluster » is not linked inside « cluster étiré ».
  const finder = createTermFinder(groups.flatMap(({ terms }) => terms))
  const doneIds = new Set([
    ...groups.flatMap(({ isLinked, terms }) => (isLinked ? [] : terms.map(({ id }) => id))),
    ...(markdown.match(/(?<=\]\(#)terme-[\w-]+/g) ?? []),
  ])
  return html => linkTerms(html.replaceAll('<a href="#terme-', '<a class="term" href="#terme-'), finder, doneIds)
}

function termOf(row: string): GlossaryTerm {
  const cells = row.replace(/^\|\s*|\s*\|\s*$/g, '').split(/\s\|\s/)
  if (cells.length !== 3) throw new Error(`docs/glossaire.md: a row has ${cells.length} cells, not 3: ${row}`)
  const [french, translation, definition] = cells
  const term = french.replaceAll('*', '')
  const english = [term, '—'].includes(translation) ? '' : translation
  const id = `terme-${term
    .normalize('NFD')
    .replaceAll(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replaceAll(/^-|-$/g, '')}`
  return { id, term, english, definition: inlineHtml(definition), forms: formsOf(term) }
}

/**
 * Splits an entry into synonyms: « majorité, quorum », « plan de reprise d’activité (PRA) ». A lone adjective, as in «
 * réplication synchrone, asynchrone », is dropped because it would match too much.
 */
function formsOf(term: string): string[] {
  const [first, ...others] = term
    .split(/,\s|\s\(|\)/)
    .map(form => form.trim())
    .filter(form => form !== '')
  return [first, ...others.filter(form => !(first.includes(' ') && !form.includes(' ') && form === form.toLowerCase()))]
}
