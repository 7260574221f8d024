/** Splits a slide's notes into passages, each with one click, one speaker and well-formed HTML. */
import { isEqual } from 'es-toolkit'
import { createMarkdownExit } from 'markdown-exit'
import { balanceFragments } from '../../../../core/notes/html-fragments.ts'
import { escapePlaceholders } from '../../../../core/notes/markdown.ts'
import { groupPassages, parseNote, sourceOf, SPEAKERS, wordsOf, type Condition } from '../../../../core/notes/parse.ts'
import { asSectionText } from '../../reading/slide-html.ts'

export interface Passage {
  /** The number of clicks made before it is said. */
  click: number
  /** 0 for `[A]`, 1 for `[B]`; undefined until the notes name a speaker. */
  voice?: number
  isPrivate: boolean
  conditions: readonly Condition[]
  html: string
}

const markdown = createMarkdownExit({ html: true })
// A numbered list that is split between passages keeps its numbers.
markdown.renderer.rules.list_item_open = (tokens, index) =>
  tokens[index].info ? `<li value="${tokens[index].info}">` : '<li>'

/** The notes are rendered before they are split, because a mark may be inside a list or an emphasis. */
export function passagesOf(note: string): Passage[] {
  const html = asSectionText(markdown.render(withoutMarksAsLinks(escapePlaceholders(note.normalize()))))
  const parts = parseNote(html).map(passage => {
    const { click, speaker, isPrivate, conditions } = passage
    return { click, voice: speaker && SPEAKERS.indexOf(speaker), isPrivate, conditions, html: wordsOf(passage) }
  })
  const groups = groupPassages(
    parts.filter(part => part.html !== ''),
    isSameTurn,
  )
  const fragments = balanceFragments(
    groups.map(group =>
      group
        .map(part => part.html)
        .join('')
        .trimStart(),
    ),
  )
  return groups.map(([first], index) => ({ ...first, html: fragments[index] })).filter(passage => passage.html !== '')
}

const isSameTurn = (a: Passage, b: Passage): boolean =>
  a.click === b.click && a.voice === b.voice && a.isPrivate === b.isPrivate && isEqual(a.conditions, b.conditions)

/** Markdown would read `[A](rires)` as a link, and `[A]: Bonjour` as the definition of one. */
const withoutMarksAsLinks = (note: string): string =>
  sourceOf(parseNote(note).map(each => (each.mark ? { ...each, text: each.text.replace(/^[(:]/, ' $&') } : each)))
