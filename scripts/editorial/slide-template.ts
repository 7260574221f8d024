/** The Vue template that Slidev makes of a slide's Markdown, in pieces that remember their line. */
import type { MarkdownExit } from 'markdown-exit'
import { createSlideParser, SLOT_LINE, withLiteralCode } from '../deck/slide-parser.ts'

export interface Piece {
  html: string
  /** In the slide's Markdown, from 0. */
  line: number
  /** Markdown has left it as the speaker wrote it. */
  isRawHtml?: boolean
}

const markdown = createSlideParser().use(readSlots)

export function templateOf(content: string): Piece[] {
  const pieces: Piece[] = [{ html: '<Layout>', line: 0 }]
  let line = 0
  let slotEnd = ''
  for (const token of markdown.parse(content, {})) {
    // Closing tags and table cells have no line of their own.
    line = token.map?.[0] ?? line
    if (token.type === 'slot') {
      pieces.push({ html: `${slotEnd}<template #${token.content}>`, line })
      slotEnd = '</template>'
      continue
    }
    const html = withLiteralCode(markdown.renderer.render([token], markdown.options, {}))
    pieces.push({ html, line, isRawHtml: token.type === 'html_block' })
  }
  return [...pieces, { html: `${slotEnd}</Layout>`, line }]
}

function readSlots({ block }: MarkdownExit): void {
  block.ruler.before(
    'fence',
    'slot',
    (state, line, _, isLookahead) => {
      const text = state.src.slice(state.bMarks[line], state.eMarks[line])
      if (text.search(SLOT_LINE) !== 0) return false
      if (isLookahead) return true
      Object.assign(state.push('slot', '', 0), { content: text.trim().slice(2, -2).trim(), map: [line, line + 1] })
      state.line = line + 1
      return true
    },
    // A slot needs no empty line after these blocks.
    { alt: ['paragraph', 'reference', 'blockquote', 'list'] },
  )
}
