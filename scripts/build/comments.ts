/** Removes the comments of the speakers' Markdown where it enters a build. What is written as code stays. */
import { parseSlide } from '@slidev/parser/core'
import { createMarkdownExit } from 'markdown-exit'

interface Comment {
  start: number
  end: number
}

const parser = createMarkdownExit({ html: true })

const POSSIBLE_COMMENT = [
  String.raw`(?<!\\)<!--[^]*?(?:-->|(?<unclosed>(?![^])))`,
  // `[//]: # (text)` or `[comment]: <> "text"`: the definition of a link that leads nowhere.
  String.raw`(?<=^[ \t>*-]*)\[[^\]\n]*\]:[ \t]*(?:#|<>)[ \t]*(?:\((?:[^()]|\([^()]*\))*\)|"[^"]*"|['"(]).*`,
  String.raw`(?<=^[ \t>*-]*)\[(?://|comment\w*)\]:[ \t]*(?:#|<>).*`,
  // On a line of its own, or after the labels of a statement. `%%{` opens a directive.
  String.raw`(?<mermaid>(?<=^[ \t>]*)%%(?!\{).*|(?<=[ \t;])%%(?!\{)[^"\]\r\n]*$)`,
].join('|')

/** The parser gives no offset within a line, so this private-use character marks the place that is asked about. */
const PROBE = '\u{F0000}'

const TEXT_KEYS = ['title', 'info', 'source', 'question']

export function withoutComments(markdown: string): string {
  return findComments(markdown).reduceRight(removeComment, markdown)
}

/** Replaces them with spaces, so that offsets and lines do not change. */
export function blankComments(markdown: string): string {
  return findComments(markdown).reduce(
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

function findComments(markdown: string): Comment[] {
  const comments: Comment[] = []
  const pattern = new RegExp(POSSIBLE_COMMENT, 'gm')
  for (let match = pattern.exec(markdown); match; match = pattern.exec(markdown)) {
    const probeOffset = match.index + (match[0].startsWith('<!--') ? '<!--'.length : 1)
    const probed = markdown.slice(0, probeOffset) + PROBE + markdown.slice(probeOffset)
    // A backtick or a fence in an earlier comment opens no code.
    if (isComment(match, comments.reduceRight(removeComment, probed)))
      comments.push({ start: match.index, end: pattern.lastIndex })
    else pattern.lastIndex = probeOffset
  }
  return comments
}

function isComment(match: RegExpExecArray, probed: string): boolean {
  const { groups = {} } = match
  // The parser would take the guide's `<Script />` for a script that never ends.
  const tokens = parser.parse(probed.replaceAll('<Script', '<Component'), {}).flatMap(token => token.children ?? token)
  const { type = '', info = '', content = '' } = tokens.find(token => token.content.includes(PROBE)) ?? {}
  // Slidev shows only the blocks of code that such a block holds.
  if (type === 'fence' && info.includes('magic-move')) return isComment(match, content)
  if (groups.mermaid) return type === 'fence' && /^\s*mermaid\b/.test(info)
  if (type === 'html_block') return !/^\s*<script\b/.test(content)
  // Within a sentence, a `<!--` that nothing closes is text.
  return groups.unclosed === undefined && !['fence', 'code_block', 'code_inline'].includes(type)
}

/** A comment that fills its lines takes them along, so that a table or a list goes on after it. */
function removeComment(text: string, { start, end }: Comment): string {
  const before = text.slice(0, start)
  const after = text.slice(end)
  const trimmed = before.replace(/[ \t]+$/, '')
  const startsLine = trimmed === '' || trimmed.endsWith('\n')
  // Two spaces at the end of a line would be a line break, and `---` right under a text would make it a heading.
  if (/^[ \t]*(?:\r?\n|$)/.test(after))
    return trimmed + after.replace(startsLine ? /^[ \t]*(?:\r?\n(?!---))?/ : /^[ \t]*/, '')
  return before + (startsLine || trimmed !== before ? after.trimStart() : after)
}
