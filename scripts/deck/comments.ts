/** Removes the comments of the speakers' Markdown where it enters a build. What is written as code stays. */
import { parseSlide } from '@slidev/parser/core'
import type { MarkdownExit } from 'markdown-exit'
import { createSlideParser } from './slide-parser.ts'

interface Comment {
  start: number
  end: number
}

const parser = createSlideParser()

/** On a line of its own, or after the labels of a statement. `%%{` opens a directive. */
const DIAGRAM_COMMENT = String.raw`(?<=^[ \t>]*)%%(?!\{).*|(?<=[ \t;])%%(?!\{)[^"\]\r\n]*$`

const POSSIBLE_COMMENT = [
  String.raw`(?<!\\)<!--[^]*?(?:-->|(?<unclosed>(?![^])))`,
  // `[//]: # (text)` or `[comment]: <> "text"`: the definition of a link that leads nowhere.
  String.raw`(?<=^[ \t>*-]*)\[[^\]\n]*\]:[ \t]*(?:#|<>)[ \t]*(?:\((?:[^()]|\([^()]*\))*\)|"[^"]*"|['"(]).*`,
  String.raw`(?<=^[ \t>*-]*)\[(?://|comment\w*)\]:[ \t]*(?:#|<>).*`,
  `(?<mermaid>${DIAGRAM_COMMENT})`,
].join('|')

/** The parser gives no offset within a line, so this private-use character marks the place that is asked about. */
const PROBE = '\u{F0000}'
const PROBE_COMMENT = `<!--${PROBE}-->`

/** An item, or the indented text of one. */
const LIST_LINE = /^(?:> ?)*(?: ?(?:[-*+]|\d+[.)])\s| {2}|\t)/

const TEXT_KEYS = ['title', 'info', 'source', 'question']

export function withoutComments(markdown: string): string {
  return splitComments(markdown).text
}

/** Whether a token of the Markdown parser is a Mermaid block. */
export function isDiagram({ type, info }: { type: string; info: string }): boolean {
  return type === 'fence' && /^\s*mermaid\b/.test(info)
}

/** @param source a Mermaid file, or a part of one */
export function withoutDiagramComments(source: string): string {
  return source.replace(/^\uFEFF/, '').replaceAll(new RegExp(DIAGRAM_COMMENT, 'gm'), '')
}

/** For Slidev's parser, which reads a diagram imported with `<<<` after the slide has lost its comments. */
export function removeImportedComments(markdown: MarkdownExit): void {
  markdown.core.ruler.push('diagram-comments', ({ tokens }) => {
    for (const token of tokens.filter(isDiagram)) token.content = withoutDiagramComments(token.content)
  })
}

/** Replaces them with spaces, so that offsets and lines do not change. */
export function blankComments(markdown: string): string {
  return splitComments(markdown).comments.reduce(
    (text, { start, end }) => text.slice(0, start) + text.slice(start, end).replaceAll(/./g, ' ') + text.slice(end),
    markdown,
  )
}

/** Cleans the texts of a slide's header. Also sets `title` there if Slidev, which reads it first, got a comment. */
export function removeHeaderComments(frontmatter: Record<string, unknown>, content: string): void {
  for (const key of TEXT_KEYS)
    if (typeof frontmatter[key] === 'string') frontmatter[key] = withoutComments(frontmatter[key])
  if (frontmatter.title || frontmatter.name || frontmatter.src) return
  const [read, meant] = [content, withoutComments(content)].map(text => parseSlide(`---\n---\n${text}`))
  if (read.title === meant.title) return
  frontmatter.title = meant.title ?? ''
  frontmatter.level ??= meant.level
}

/** The text without its comments, and where they were. */
function splitComments(markdown: string): { text: string; comments: Comment[] } {
  const comments: Comment[] = []
  // Each one is removed before the next is judged, since a backtick or a fence in a comment opens no code.
  let text = markdown
  const pattern = new RegExp(POSSIBLE_COMMENT, 'gm')
  for (let match = pattern.exec(markdown); match; match = pattern.exec(markdown)) {
    const before = text.slice(0, match.index - markdown.length)
    const opening = match[0].startsWith('<!--') ? '<!--' : match[0][0]
    if (isComment(match, before + opening + PROBE + markdown.slice(match.index + opening.length))) {
      comments.push({ start: match.index, end: pattern.lastIndex })
      text = joinAround(before, markdown.slice(pattern.lastIndex), { isHtml: opening === '<!--' })
    } else pattern.lastIndex = match.index + opening.length
  }
  return { text, comments }
}

/** The parser would take the guide's `<Script />` for a script that never ends. */
const parsable = (markdown: string) => markdown.replaceAll('<Script', '<Component')

function isComment(match: RegExpExecArray, probed: string): boolean {
  const { groups = {} } = match
  const tokens = parser.parse(parsable(probed), {}).flatMap(token => token.children ?? token)
  const { type = '', info = '', content = '' } = tokens.find(token => token.content.includes(PROBE)) ?? {}
  // Slidev shows only the blocks of code that such a block holds.
  if (type === 'fence' && info.includes('magic-move')) return isComment(match, content)
  if (groups.mermaid) return isDiagram({ type, info })
  if (type === 'html_block') return !/^\s*<script\b/.test(content)
  // Within a sentence, a `<!--` that nothing closes is text.
  return groups.unclosed === undefined && !['fence', 'code_block', 'code_inline'].includes(type)
}

/** Joins the texts on either side of a comment. An empty line replaces an HTML comment that kept two blocks apart. */
function joinAround(before: string, after: string, { isHtml }: { isHtml: boolean }): string {
  const above = before.slice(0, before.lastIndexOf('\n') + 1)
  const lineStart = before.slice(above.length)
  const rest = after.replace(/^[ \t]+/, '')
  const lineEnd = /^(?:\r?\n|$)/.exec(rest)?.[0]
  if (/[^ \t>]/.test(lineStart)) {
    // Two spaces at the end of a line would be a line break.
    if (lineEnd !== undefined) return before.replace(/[ \t]+$/, '') + rest
    return before + (/[ \t]$/.test(before) ? rest : after)
  }
  const below = lineEnd === undefined ? lineStart + rest : rest.slice(lineEnd.length)
  const joined = above + below
  if (!isHtml) return joined
  const separated = above + lineStart.trimEnd() + (lineEnd || '\n') + below
  const html = render(before + PROBE_COMMENT + after)
  // In a Magic Move block, the parser sees the comment as code.
  if (!html.includes(PROBE_COMMENT) || continuesListOrTable(html, above, below)) return joined
  const expected = html.replace(PROBE_COMMENT, '')
  // An empty line does not end a block of indented code.
  if (html.includes(`</pre>${PROBE_COMMENT}<pre>`) && render(separated) !== expected) return `${before}<!---->${after}`
  return [expected, render(separated)].includes(render(joined)) ? joined : separated
}

/** Without white space, for comparing structures. */
const render = (markdown: string) => parser.render(parsable(markdown)).replaceAll(/\s/g, '')

/** @param html the whole text, with the probe in the comment's place */
function continuesListOrTable(html: string, above: string, below: string): boolean {
  const [htmlAbove, htmlBelow] = html.split(PROBE_COMMENT)
  if (/<\/[ou]l>$/.test(htmlAbove)) return LIST_LINE.test(below)
  const lines = [above.trimEnd().split('\n').at(-1)!, below.split('\n')[0]]
  // A row has a leading bar if the previous one has. A sentence may hold a bar too, in a command.
  const row = /^[\s>]*\|/.test(lines[0]) ? /^[\s>]*\|/ : /^(?:[^`]|`[^`]*`)*\|/
  return lines.every(line => row.test(line)) && !htmlBelow.startsWith('<table>')
}
