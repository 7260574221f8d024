/** Writes Slidev's extensions of Markdown as HTML that needs neither its components nor its styles. */
import { attempt } from 'es-toolkit'
import { renderToString } from 'katex'
import type { MarkdownExit } from 'markdown-exit'
import { unescapeHtml } from '../../../core/article/markup.ts'
import { escapeHtml } from '../../../core/html.ts'
import { titleAlerts } from '../alert-titles.ts'
import { footnotesInPlace } from './footnotes.ts'

/** KaTeX gives it to the element around a formula. */
export const FORMULA_CLASS = 'katex'

const MAGIC_MOVE = /^````(?:md|markdown) magic-move.*([\s\S]*?)^````/gm
const TASK_MARK = /^\[([ x])\] /i
const FORMULA_SOURCE = /<annotation .*<\/annotation>/s

/** For a parser that has `slidevSyntax`. */
export function plainHtml(markdown: MarkdownExit): void {
  titleAlerts(markdown, (_, title) => `**${title}**  `)
  markdown.use(footnotesInPlace).use(taskBoxes).use(formulasAsMathMl)
}

/** The steps of a Magic Move are listings, which may be imported. */
export const withoutMagicMoves = (source: string): string => source.replaceAll(MAGIC_MOVE, '$1')

function taskBoxes(markdown: MarkdownExit): void {
  markdown.core.ruler.after('block', 'task-boxes', ({ tokens }) => {
    for (const [index, token] of tokens.entries()) {
      const opensItem = token.type === 'inline' && tokens[index - 2]?.type === 'list_item_open'
      if (opensItem) token.content = token.content.replace(TASK_MARK, (_, mark) => (mark === ' ' ? '☐ ' : '☑ '))
    }
  })
}

/** A browser draws MathML without KaTeX's fonts. A formula that KaTeX cannot read stays as it is written. */
function formulasAsMathMl(markdown: MarkdownExit): void {
  markdown.renderer.rules.formula = (tokens, index) => {
    const { content, markup, block } = tokens[index]
    const options = { output: 'mathml', displayMode: block, strict: false } as const
    const [, mathMl] = attempt(() => renderToString(unescapeHtml(content), options))
    const html = mathMl?.replace(FORMULA_SOURCE, '') ?? escapeHtml(markup)
    return block ? `<p>${html}</p>\n` : html
  }
}
