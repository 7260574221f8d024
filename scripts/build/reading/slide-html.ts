/**
 * A slide's Markdown as the plain HTML that the reading page shows beside its picture: sentences,
 * lists, tables and listings, without the title, the notes, the clicks, the components and the styles.
 */
import { createMarkdownExit } from 'markdown-exit'
import type { BoardBlock } from 'virtual:deck-reading'
import { escapeHtml } from '../../../core/html.ts'
import { isDiagram } from '../../deck/comments.ts'
import { findHiding } from '../../deck/hidden-elements.ts'
import { mapMarkdownImages } from '../../deck/image-references.ts'
import { createSlideParser, SLOT_LINE, withLiteralCode } from '../../deck/slide-parser.ts'
import { withoutCode } from '../../deck/source-lines.ts'
import {
  elementsOf,
  parseMarkdownTags,
  parseTemplate,
  valuesOf,
  type TemplateElement,
  type TemplateNode,
} from '../../deck/template.ts'
import { snippetImports, type Origin } from '../snippets.ts'
import { FOOTNOTE } from './footnotes.ts'
import { FORMULA_CLASS, plainHtml, withoutMagicMoves } from './plain-html.ts'

const markdown = createSlideParser().use(snippetImports).use(plainHtml)
const lineParser = createMarkdownExit({ html: true })

/** These tags only time, place or link what they hold. Any other component may never show its content. */
const WRAPPER = /^(?:v-?(?:clicks?|after|switch|drag)|template|transform|auto-?fit-?text|link|AskedTitle)$/i
/** Components, drawings and media, which only the slide's picture shows. */
const FIGURE = /[A-Z:-]|^(?:svg|canvas|video|audio|iframe|object)$/
const KEPT_ATTRIBUTES = ['href', 'lang', 'colspan', 'rowspan', 'start']

const IMAGE = /<img\b(?:[^>"]|"[^"]*")*>/g

/** @param slideTitle Slidev takes it from the first heading, whatever its level */
export function slideHtml(content: string, origin: Origin = {}, slideTitle?: string): string {
  // An image's path would not parse if it had spaces.
  const prose = withoutMagicMoves(mapMarkdownImages(content, () => 'image'))
    // A comment keeps the lists of adjacent slots from merging.
    .replaceAll(SLOT_LINE, '<!---->')
  const tokens = markdown.parse(prose, environmentOf(origin)).filter(token => !isDiagram(token))
  const html = markdown.renderer.render(tokens, markdown.options, {})
  // A `{{` that nothing closes is text.
  const { nodes } = parseTemplate(withLiteralCode(html).replaceAll(/\{(?=\{(?![^<]*\}\}))/g, '&#123;'))
  const firstHeading = tokens.findIndex(({ type }) => type === 'heading_open')
  const isTitledByHeading = firstHeading >= 0 && tokens[firstHeading + 1].content === slideTitle
  const titleTag = isTitledByHeading ? tokens[firstHeading].tag : 'h1'
  const title = elementsOf(nodes).find(({ tag }) => tag === titleTag)

  function htmlOf(node: TemplateNode): string {
    if (!('tag' in node)) return 'content' in node && typeof node.content === 'string' ? escapeHtml(node.content) : ''
    const { tag, children } = node
    if (node === title || tag === 'style' || tag === 'script' || isFigure(node) || findHiding(node)) return ''
    if (tag === 'img') return escapeHtml(attributeOf(node, 'alt') ?? '')
    if (attributeOf(node, 'class') === FORMULA_CLASS) return node.loc.source
    if (tag === 'br' || tag === 'hr') return `<${tag}>`
    const inner = children.map(htmlOf).join('')
    // An empty cell holds its column's place.
    if (WRAPPER.test(tag) || (inner.trim() === '' && tag !== 'td' && tag !== 'th')) return inner
    const attributes = KEPT_ATTRIBUTES.filter(name => attributeOf(node, name)).map(
      name => ` ${name}="${escapeHtml(attributeOf(node, name)!)}"`,
    )
    return `<${tag}${attributes.join('')}>${inner}</${tag}>`
  }
  // The article gives the slide a heading of its own, without markup.
  const titleNotes = title?.children.map(htmlOf).join('').match(FOOTNOTE)
  const aboutTitle = titleNotes ? `<p>Note${titleNotes.join('')}</p>` : ''
  return asSectionText((nodes.map(htmlOf).join('') + aboutTitle).trim())
}

/** The source of each Mermaid diagram that a slide holds or imports. */
export function diagramSourcesOf(content: string, origin: Origin): string[] {
  return markdown
    .parse(content, environmentOf(origin))
    .filter(isDiagram)
    .map(token => token.content)
}

const environmentOf = (origin: Origin) => ({ origin: { ...origin, isSlide: true } })
const isFigure = ({ tag }: TemplateElement) => FIGURE.test(tag) && !WRAPPER.test(tag)
const attributeOf = (element: TemplateElement, name: string) =>
  valuesOf(element, name).find(value => typeof value === 'string')
const figuresOf = (content: string) => elementsOf(parseMarkdownTags(content).nodes).filter(isFigure)

/** Whether the slide shows something that its HTML lacks, such as a component or a computed value. */
export const hasFigure = (content: string): boolean =>
  figuresOf(content).length > 0 || withoutCode(content).includes('{{')

export const componentAlts = (content: string): string[] =>
  figuresOf(content).flatMap(figure => attributeOf(figure, 'alt') ?? [])

/** Undefined without a `<Board>`, or if its placings are not written out in the tag. */
export function boardOf(content: string, click: number): BoardBlock | undefined {
  const board = figuresOf(content).find(({ tag }) => tag === 'Board')
  const [placings] = board ? valuesOf(board, 'placings') : []
  const placing: unknown = Array.isArray(placings) && placings[Math.min(click, placings.length - 1)]
  if (!board || typeof placing !== 'string') return undefined
  return {
    placing,
    bet: valuesOf(board, 'bet').some(value => value === '' || value === true),
    versus: attributeOf(board, 'versus'),
  }
}

/** A line that is no part of a slide's text, such as a definition of the glossary. */
export function inlineHtml(line: string): string {
  return lineParser.renderInline(line)
}

/** Replaces images by their description, since only frames are drawn, and puts headings below the slide's h3. */
export function asSectionText(html: string): string {
  return html
    .replaceAll(IMAGE, tag => /\salt="([^"]*)"/.exec(tag)?.[1].replaceAll('<', '&lt;') ?? '')
    .replaceAll(/<(\/?)h[1-6]>/g, '<$1h4>')
}
