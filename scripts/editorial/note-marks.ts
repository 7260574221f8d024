/** Finds the notes' brackets and labels that do not do what their author meant: they lose words, or publish them. */
import { SOLO } from '../../core/notes/conditions.ts'
import { NOTE_CODE } from '../../core/notes/markdown.ts'
import type { Passage } from '../../core/notes/parse.ts'
import { nearestName } from '../../sim/kernel/nearest-name.ts'
import { blankComments } from '../deck/comments.ts'
import type { Problem } from '../deck/deck.ts'
import { doubtfulMarksInNote } from './doubtful-marks.ts'
import { findPersonalLabels } from './personal-labels.ts'
import { sourceOfSlide, type AllSlides } from '../deck/all-slides.ts'
import { adviceAt, blankOut, noteOf, placedPassages, placeOf, type Source } from '../deck/source-lines.ts'

const CODE = new RegExp(String.raw`${NOTE_CODE}|<(?<tag>code|pre)>[^]*?</\k<tag>>`, 'gm')
const TAG_OR_ESCAPE = /<[a-z][^<>\n]*>|\\[[\]]/g
const LINK = /\[(?:[^[\]]|\[[^[\]]*\])*\]\(\s*(?:<.*?>|[^\s)]*)(?:\s+["'].*?["'])?\s*\)/g
const LINK_DEFINITION = /^ *\[([^[\]]+)\]: *\S*[/#]\S*(?: +["'(].*)? *$/gm
const TASK_BOX = /^\s*(?:[-*+]|\d+[.)]) +\[[ x]\]/gim
/** With the label that follows, as in `[text][label]`. A bracket that is left open takes one word. */
const BRACKETED = /\[([^[\]]*)\](?=\[([^[\]]+)\]|)|\[[^\s[]+/g

export function checkNoteMarks({ shown, hidden, imports }: AllSlides, root: string): Problem[] {
  const aliases = [...shown, ...hidden, ...imports].flatMap(({ frontmatter }) => frontmatter.routeAlias ?? [])
  const names = [SOLO, ...aliases.map(String)]
  return shown.flatMap(slide => {
    if (!slide.note) return []
    const note = noteOf(sourceOfSlide(slide, root))
    const prose = proseOf(note)
    const misusedMarks = placedPassages(note)
      .filter(({ mark, offset }) => mark?.kind !== 'unpaired' || prose[offset] === '[')
      .flatMap(passage => mistakesOf(passage, names).map(message => ({ ...placeOf(note, passage.offset), message })))
    return [...misusedMarks, ...findUnknownMarks(note)].sort((a, b) => a.line - b.line)
  })
}

/** @param names what a condition can name */
function mistakesOf({ mark, conditions }: Passage, names: string[]): string[] {
  if (mark?.kind === 'unpaired')
    return [`${mark.source} est seul : un passage s’écrit [${mark.keyword} …] … [/${mark.keyword}]`]
  if (mark?.kind === 'click' && conditions.some(condition => 'aliases' in condition))
    return ['sortez [click] du passage [si] ou [sans]']
  if (mark?.kind !== 'open' || !('aliases' in mark.scope)) return []
  const { keyword, aliases } = mark.scope
  const unknown = aliases.filter(alias => !names.includes(alias))
  const removal =
    unknown.length < aliases.length
      ? 'retirez son nom de cette marque'
      : keyword === 'si'
        ? 'effacez ce passage jusqu’à [/si], texte compris'
        : 'gardez le texte, et effacez seulement cette marque et son [/sans]'
  return unknown.map(alias => {
    const nearest = nearestName(alias, names)
    return (
      `dans ${mark.source}, « ${alias} » n’est ni une diapositive ni « ${SOLO} ». Si vous l’avez supprimée, ${removal}. ` +
      `Sinon, corrigez son nom${nearest ? ` : le plus proche est « ${nearest} »` : ''}`
    )
  })
}

const proseOf = (note: Source): string => blankOut(blankComments(note.raw), CODE)

/** Finds the brackets and the labels that look as if they hid a remark, and do not. */
export function findUnknownMarks(note: Source): Problem[] {
  const prose = proseOf(note)
  const publicText = placedPassages(note).map(({ mark, text, offset, isPrivate }) => {
    const start = offset + (mark?.source.length ?? 0)
    const end = start + text.length
    return (isPrivate ? '' : prose.slice(start, end)).padStart(end - offset)
  })
  const text = [TAG_OR_ESCAPE, LINK, TASK_BOX].reduce(blankOut, publicText.join(''))
  const labels = [...prose.matchAll(LINK_DEFINITION)].map(([, label]) => label.toLowerCase())
  const isReference = ([, words, label = words]: (string | undefined)[]) => labels.includes(label?.toLowerCase() ?? '')
  // `checkPrivateMarks` reports these.
  const doubtfulOffsets = doubtfulMarksInNote(note.raw).map(({ offset }) => offset)
  const personalLabels = findPersonalLabels(text).map(({ offset, text: label }) => {
    const message = `« ${label} » ne cache rien : cette note est publiée. Pour la garder pour vous, écrivez [privé] … [/privé]`
    return adviceAt(note, offset, message)
  })
  const unknownMarks = [...text.matchAll(BRACKETED)]
    .filter(match => match[0] !== '[]' && !isReference(match) && !doubtfulOffsets.includes(match.index))
    .map(({ 0: found, index }) => ({
      ...placeOf(note, index),
      message:
        `« ${found.replaceAll(/\s+/g, ' ')} » n’est pas une marque : ce passage est affiché et publié tel quel. ` +
        'Écrivez [click], [privé] … [/privé], ou des parenthèses',
    }))
  return [...unknownMarks, ...personalLabels]
}
