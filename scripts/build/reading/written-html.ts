/** Renders the parts of a slide's written version, with the extensions of Markdown that the slide itself has. */
import { createMarkdownExit } from 'markdown-exit'
import type { SummaryBlock } from 'virtual:deck-reading'
import { escapePlaceholders } from '../../../core/notes/markdown.ts'
import { slidevSyntax } from '../../deck/slide-parser.ts'
import { snippetImports } from '../snippets.ts'
import { blocksOfTokens } from '../summary.ts'
import { environmentWith, footnotesOf } from './footnotes.ts'
import { plainHtml, withoutMagicMoves } from './plain-html.ts'

const markdown = createMarkdownExit({ html: true }).use(slidevSyntax).use(snippetImports).use(plainHtml)

export interface WrittenRenderer {
  blocksOf: (part: string) => SummaryBlock[]
  captionOf: (line: string) => string
}

/**
 * @param file the slide's, from which its imports start
 * @param texts those that may define a footnote: a picture often comes between a call and its definition
 */
export function createWrittenRenderer(file: string, texts: readonly string[]): WrittenRenderer {
  const footnotes = footnotesOf(markdown, texts.map(escapePlaceholders))
  return {
    blocksOf(part) {
      const environment = { ...environmentWith(footnotes), origin: { file } }
      return blocksOfTokens(markdown.parse(withoutMagicMoves(part), environment), markdown)
    },
    captionOf: line => markdown.renderInline(line, environmentWith(footnotes)),
  }
}
