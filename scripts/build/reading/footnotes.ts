/**
 * Writes each footnote where it is called, in a `<footnote>` element. The article then numbers it with the sources, so
 * that two slides may use the same label.
 */
import type { MarkdownExit, Token } from 'markdown-exit'
import { escapeHtml } from '../../../core/html.ts'

/** The tokens of each `[^label]: …`, by its label. */
export type Footnotes = Map<string, Token[]>

/** `footnotes` belongs to `markdown-it-footnote`. Its `refs` has -1 for a label that is defined but not yet called. */
interface Environment {
  definitions?: Footnotes
  footnotes?: { refs?: Record<string, number>; list?: { tokens?: Token[] }[] }
}

interface Call {
  id: number
  /** Undefined for `^[…]`, which holds its own text. */
  label?: string
  note?: Token[]
}

export const FOOTNOTE = /<footnote>(.*?)<\/footnote>/gs

/** For a parser that reads footnotes, and would list them after the text. */
export function footnotesInPlace(markdown: MarkdownExit): void {
  markdown.core.ruler.at('footnote_tail', state => {
    const environment = state.env as Environment
    const definitions = (environment.definitions ??= new Map<string, Token[]>())
    const inlineNotes = environment.footnotes?.list ?? []
    const inlineTokens = [...inlineTokensOf(state.tokens), ...inlineNotes.flatMap(({ tokens }) => tokens ?? [])]
    state.tokens = takeDefinitions(state.tokens, definitions)
    for (const call of inlineTokens.filter(isCall).map(({ meta }) => meta as Call))
      call.note = call.label === undefined ? inlineNotes[call.id].tokens : definitions.get(call.label)
  })

  /** A note is one paragraph, with the notes that it calls in parentheses. One that calls itself is written once. */
  function noteHtml({ meta }: Token, callers: readonly Token[][] = []): string {
    const { note = [] } = meta as Call
    const chain = [...callers, note]
    const htmlOf = (token: Token): string => {
      if (isCall(token)) return chain.includes((token.meta as Call).note!) ? '' : ` (${noteHtml(token, chain)})`
      if (token.type === 'inline') return `${token.children!.map(htmlOf).join('')} `
      if (['fence', 'code_block'].includes(token.type)) return `<code>${escapeHtml(token.content.trim())}</code> `
      const isStructure = token.block && token.nesting !== 0
      return isStructure ? '' : markdown.renderer.renderInline([token], markdown.options, {})
    }
    return note.map(htmlOf).join('').trim()
  }

  markdown.renderer.rules.footnote_ref = (tokens, index) => `<footnote>${noteHtml(tokens[index])}</footnote>`
}

/** The environment in which a part of a text can call the footnotes that the rest defines. */
export function environmentWith(footnotes: Footnotes = new Map()): Environment {
  const refs = Object.fromEntries(footnotes.keys().map(label => [`:${label}`, -1]))
  return { definitions: new Map(footnotes), footnotes: { refs } }
}

/** Those that these texts define. The last definition of a label wins. */
export function footnotesOf(markdown: MarkdownExit, texts: readonly string[]): Footnotes {
  const environment = environmentWith()
  for (const text of texts) markdown.parse(text, environment)
  return environment.definitions!
}

const isCall = ({ type }: Token) => type === 'footnote_ref'
const inlineTokensOf = (tokens: readonly Token[]) => tokens.flatMap(({ children }) => children ?? [])

/** Moves the definitions to `definitions`, and returns the other tokens. */
function takeDefinitions(tokens: readonly Token[], definitions: Footnotes): Token[] {
  const text: Token[] = []
  const openTexts = [text]
  for (const token of tokens) {
    if (token.type === 'footnote_reference_open') {
      const note: Token[] = []
      definitions.set((token.meta as Call).label!, note)
      openTexts.push(note)
    } else if (token.type === 'footnote_reference_close') openTexts.pop()
    else openTexts.at(-1)!.push(token)
  }
  return text
}
