/** Parses the talk's printable summary sheet, and any other Markdown that the article shows as blocks. */
import { createMarkdownExit, type MarkdownExit } from 'markdown-exit'
import type { SummaryBlock, SummaryPage } from 'virtual:deck-reading'
import { readDocument, SUMMARY_FILE } from '../deck/source-lines.ts'
import { isDiagram } from '../deck/comments.ts'
import { ROOT } from '../deck/deck.ts'
import { snippetImports, type Origin } from './snippets.ts'

const markdown = createMarkdownExit({ html: true }).use(snippetImports)
type Tokens = ReturnType<typeof markdown.parse>

export const summarySource = (): string => readDocument(ROOT, SUMMARY_FILE)

/** `---` starts a page and a heading starts a section. */
export function parseSummary(source: string): SummaryPage[] {
  const pages: SummaryPage[] = [[]]
  for (const tokens of topLevelBlocks(markdown.parse(source, { origin: { root: ROOT } }))) {
    const [{ type, tag }] = tokens
    const page = pages.at(-1)!
    if (type === 'hr') pages.push([])
    else if (type === 'heading_open')
      page.push({ level: Number(tag[1]), titleHtml: markdown.renderInline(tokens[1].content), blocks: [] })
    else {
      if (page.length === 0) page.push({ level: 1, titleHtml: '', blocks: [] })
      page.at(-1)!.blocks.push(blockOf(tokens, markdown))
    }
  }
  return pages.filter(page => page.length > 0)
}

/** The paragraphs, lists, tables and listings of a Markdown text. Without `origin`, it imports no file. */
export const blocksOf = (source: string, origin?: Origin): SummaryBlock[] =>
  blocksOfTokens(markdown.parse(source, { origin }), markdown)

export const blocksOfTokens = (tokens: Tokens, parser: MarkdownExit): SummaryBlock[] =>
  topLevelBlocks(tokens).map(block => blockOf(block, parser))

function topLevelBlocks(tokens: Tokens): Tokens[] {
  const blocks: Tokens[] = []
  for (const token of tokens) {
    if (token.level === 0 && token.nesting >= 0) blocks.push([])
    blocks.at(-1)!.push(token)
  }
  return blocks
}

function blockOf(tokens: Tokens, parser: MarkdownExit): SummaryBlock {
  const [{ type, info, content }] = tokens
  if (isDiagram({ type, info })) return { kind: 'diagram', source: content }
  if (type === 'fence') return { kind: 'code', name: listingNameOf(info), code: content.trimEnd() }
  if (/^<Architectures\s*\/>$/.test(content.trim())) return { kind: 'comparison' }
  if (/^<Decision\s*\/>$/.test(content.trim())) return { kind: 'decision' }
  return { kind: 'text', html: keepPunctuationWithCode(parser.renderer.render(tokens, parser.options, {})) }
}

/** The word after the language, or Slidev's `[title]`. Its options in braces, such as `{1|2}`, are no name. */
function listingNameOf(info: string): string {
  const [withoutOptions] = info.split('{')
  const title = /\[(.*)\]/.exec(withoutOptions)?.[1]
  return title ?? withoutOptions.trim().split(/\s+/)[1] ?? ''
}

/** Inline code moves to the next line as a whole, which would leave a parenthesis or a full stop behind. */
function keepPunctuationWithCode(html: string): string {
  return html.replaceAll(/(?<!<pre>)[^ \n<>]*<code>[^<]*<\/code>[^ \n<>]*/g, '<span class="with-code">$&</span>')
}
