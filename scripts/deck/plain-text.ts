/** A line of Markdown without its markup, for terminals, titles and metadata. */
import { createMarkdownExit } from 'markdown-exit'
import { unescapeHtml } from '../../core/article/markup.ts'

const markdown = createMarkdownExit({ html: true })

/** Code, which is captured, or else the call of a footnote: `[^1]` or `^[its text]`. */
const CODE_OR_FOOTNOTE = /(`[^`]*`)|\[\^[^\]\s]+\]|\^\[(?:[^[\]]|\[[^[\]]*\])*\]/g

export function plainTitle(title: string | undefined, no: number): string {
  return plainText(title?.replaceAll(CODE_OR_FOOTNOTE, '$1') ?? '') || `Diapositive ${no}`
}

export function plainText(line: string): string {
  return unescapeHtml(
    markdown
      .renderInline(line)
      .replaceAll(/<br\s*\/?>/g, ' ')
      .replaceAll(/<[^>]+>/g, ''),
  ).trim()
}
