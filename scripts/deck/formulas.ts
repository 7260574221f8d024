/** Reads `$…$` and `$$` blocks as `formula` tokens. KaTeX draws them, so neither Markdown nor Vue reads their signs. */
import type { MarkdownExit } from 'markdown-exit'

/** A `$` with a space on the side of the formula is text, and so are those of `5$/mois` and of `$HOME/$USER`. */
const INLINE_FORMULA = /(?<!\d)\$(?:\$(?<wide>[^$]+)\$|(?!\s)(?<narrow>[^$]*[^\s$\\]))\$(?![\dA-Z{])/y

/** The first line may say which lines to highlight, as in `$$ {1|2}`. */
const BLOCK_FORMULA =
  /^\s*\$\$(?:[ \t]*\{[\w\s,;|*-]*\}(?:[ \t]*\{.*\})?[ \t]*\n)?(?<formula>(?:\\[^]|[^$\\])+)\$\$[ \t]*$/my

export function formulas(markdown: MarkdownExit): void {
  markdown.inline.ruler.after('escape', 'formula', (state, isLookahead) => {
    if (state.src[state.pos] !== '$') return false
    const isInExpression = state.src.lastIndexOf('{{', state.pos) > state.src.lastIndexOf('}}', state.pos)
    const match = matchAt(INLINE_FORMULA, state.src.slice(0, state.posMax), state.pos)
    if (isInExpression || !match) return false
    const { wide, narrow } = match.groups!
    if (!isLookahead) Object.assign(state.push('formula', '', 0), { content: wide ?? narrow, markup: match[0] })
    state.pos += match[0].length
    return true
  })

  markdown.block.ruler.after(
    'blockquote',
    'formula',
    (state, line, endLine, isLookahead) => {
      if (!state.src.startsWith('$$', state.bMarks[line] + state.tShift[line])) return false
      const match = matchAt(BLOCK_FORMULA, state.getLines(line, endLine, state.blkIndent, false), 0)
      if (!match) return false
      if (isLookahead) return true
      state.line = line + match[0].split('\n').length
      const fields = { content: match.groups!.formula, markup: match[0], map: [line, state.line] }
      Object.assign(state.push('formula', '', 0), fields)
      return true
    },
    // A formula needs no empty line after these blocks.
    { alt: ['paragraph', 'reference', 'blockquote', 'list'] },
  )

  // The checks read a slide's tags, of which a formula has none.
  markdown.renderer.rules.formula = () => ''
}

function matchAt(stickyPattern: RegExp, text: string, offset: number): RegExpExecArray | null {
  stickyPattern.lastIndex = offset
  return stickyPattern.exec(text)
}
