/** Splits a slide's notes into passages, each with one click, one speaker and well-formed HTML. */
import { createMarkdownExit } from 'markdown-exit'
import { balanceFragments } from '../../../../core/notes/html-fragments.ts'
import { escapePlaceholders } from '../../../../core/notes/markdown.ts'
import {
  groupPassages,
  parseNote,
  sourceOf,
  SPEAKERS,
  wordsOf,
  type Condition,
  type Speaker,
} from '../../../../core/notes/parse.ts'
import { asSectionText } from '../../reading/slide-html.ts'

export interface Passage {
  /** The number of clicks made before it is said. */
  click: number
  /** 0 for `[A]`, 1 for `[B]`; undefined until the notes name a speaker. */
  voice?: number
  isPrivate: boolean
  html: string
}

/** How a passage depends on the slides that are skipped on stage. */
export interface Variant {
  /** Said only when slides are skipped, instead of the usual words. */
  isReplacement: boolean
  label: string
}

const TEXT_NODE = /(?<=^|>)[^<]+/g

const markdown = createMarkdownExit({ html: true })
// A numbered list that is split between passages keeps its numbers.
markdown.renderer.rules.list_item_open = (tokens, index) =>
  tokens[index].info ? `<li value="${tokens[index].info}">` : '<li>'

/** The notes are rendered before they are split, because a mark may be inside a list or an emphasis. */
export function passagesOf(
  note: string,
  variantOf?: (conditions: readonly Condition[]) => Variant | undefined,
): Passage[] {
  const html = asSectionText(markdown.render(withoutMarksAsLinks(escapePlaceholders(note.normalize()))))
  // A speaker named in a passage goes on only in the version of the talk that says it.
  let usual: Speaker | undefined
  let shortened: Speaker | undefined
  let lastLabel: string | undefined
  const parts = parseNote(html).map(passage => {
    const { click, isPrivate, mark, conditions } = passage
    const variant = variantOf?.(conditions)
    if (mark?.kind === 'speaker' && !isPrivate) {
      if (!variant?.isReplacement) usual = mark.speaker
      if (!variant || variant.isReplacement) shortened = mark.speaker
    }
    const speaker = variant?.isReplacement ? shortened : usual
    const marked = wordsOf(passage).replaceAll(TEXT_NODE, text => {
      if (text.trim() === '') return text
      const label =
        variant?.label === lastLabel ? '' : `<b class="condition">${variant?.label}</b>${/^\s/.test(text) ? '' : ' '}`
      lastLabel = variant?.label
      return variant ? `<span class="${variant.isReplacement ? 'replacement' : 'usual'}">${label}${text}</span>` : text
    })
    return { click, voice: speaker && SPEAKERS.indexOf(speaker), isPrivate, html: marked }
  })
  const groups = groupPassages(
    parts.filter(part => part.html !== ''),
    (a, b) => a.click === b.click && a.voice === b.voice && a.isPrivate === b.isPrivate,
  )
  const fragments = balanceFragments(groups.map(group => group.map(part => part.html).join('')))
  return groups.map(([first], index) => ({ ...first, html: fragments[index] })).filter(passage => passage.html !== '')
}

/** Markdown would read `[A](rires)` as a link, and `[A]: Bonjour` as the definition of one. */
const withoutMarksAsLinks = (note: string): string =>
  sourceOf(parseNote(note).map(each => (each.mark ? { ...each, text: each.text.replace(/^[(:]/, ' $&') } : each)))
