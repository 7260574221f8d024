/** Reads the tags of a slide with Vue's parser, as Slidev does. */
import { parse, type SFCTemplateBlock } from 'vue/compiler-sfc'
import { blankOut, withoutCode } from './source-lines.ts'

export type TemplateNode = NonNullable<SFCTemplateBlock['ast']>['children'][number]
export type TemplateElement = Extract<TemplateNode, { tag: string }>
export type TemplateProp = TemplateElement['props'][number]
type Directive = Extract<TemplateProp, { modifiers: unknown }>
type Expression = NonNullable<Directive['exp']>['ast']

const OPENING = '<template>'
/** `ELEMENT` and `TEMPLATE`, in an enum that `vue/compiler-sfc` does not export. */
const NATIVE_TAG_TYPES: number[] = [0, 3]
/** What Markdown turns into text: links in angle brackets, and a `<` that opens no tag. */
const TEXT_BRACKET = /\]\(<.*?>|\\<|<(?!!--|\/?[a-z][a-z\d-]*(?:\s[^<>]*(?:>|"[^"]*<|='[^']*<)|\/?>))(?=[^\s=\d])/gi

/** The parser reads on after an error. */
export function parseTemplate(html: string): { nodes: TemplateNode[]; errorOffset?: number } {
  const { descriptor, errors } = parse(`${OPENING}${html}</template>`, {
    sourceMap: false,
    templateParseOptions: { whitespace: 'preserve', comments: false },
  })
  const [errorOffset] = errors.flatMap(error => ('loc' in error ? offsetOf(error) : []))
  return { nodes: descriptor.template?.ast?.children ?? [], errorOffset }
}

/** The tags that are written in a Markdown text, outside its code, with their offsets in that text. */
export const parseMarkdownTags = (markdown: string) => parseTemplate(blankOut(withoutCode(markdown), TEXT_BRACKET))

/**
 * Every element and text of a file or of a fragment, in order, with the scripts and styles but no comment.
 *
 * @param isVue false for plain HTML, SVG or XML, in which `{{` is text
 */
export function listNodes(markup: string, { isVue }: { isVue: boolean }): TemplateNode[] {
  const { descriptor } = parse(`${OPENING}${markup}</template>`, {
    sourceMap: false,
    templateParseOptions: {
      whitespace: 'preserve',
      comments: false,
      prefixIdentifiers: false,
      delimiters: isVue ? undefined : ['\0{', '}\0'],
    },
  })
  // No recursion: where a page omits its `</li>` or `</td>`, Vue nests each element in the previous one.
  const pending = descriptor.template?.ast?.children.toReversed() ?? []
  const nodes: TemplateNode[] = []
  for (let node = pending.pop(); node; node = pending.pop()) {
    nodes.push(isVue ? node : asPlainHtml(node))
    if ('tag' in node) for (const child of node.children.toReversed()) pending.push(child)
  }
  return nodes
}

/** An element of HTML, SVG or MathML, or a `<template>`, rather than a component, a `<slot>` or a custom element. */
export const isNativeElement = ({ tagType }: TemplateElement): boolean => NATIVE_TAG_TYPES.includes(tagType)

/** A text with its entities decoded, or a `{{ }}` as it is written. Empty for an element. */
export function textOf(node: TemplateNode): string {
  if ('tag' in node) return ''
  return 'content' in node && typeof node.content === 'string' ? node.content : node.loc.source
}

/** The value of an attribute, or the expression of a directive. */
export const sourceOfProp = (prop: TemplateProp): string =>
  ('modifiers' in prop ? prop.exp && 'content' in prop.exp && prop.exp.content : prop.value?.content) || ''

export const offsetOf = ({ loc }: Partial<Pick<TemplateNode, 'loc'>>): number =>
  Math.max(0, (loc?.start.offset ?? 0) - OPENING.length)

export const elementsOf = (nodes: readonly TemplateNode[]): TemplateElement[] =>
  nodes.flatMap(node => ('tag' in node ? [node, ...elementsOf(node.children)] : []))

/** What `name="…"`, `:name="…"` or a directive such as `v-if` writes out. A computed value is undefined. */
export function valuesOf({ props }: TemplateElement, name: string): unknown[] {
  return props.flatMap(prop => {
    if (!('modifiers' in prop)) return prop.name.toLowerCase() === name ? [prop.value?.content ?? ''] : []
    if (prop.rawName === 'v-bind') return [(literalOf(prop.exp?.ast) as Record<string, unknown> | undefined)?.[name]]
    if (![name, `:${name}`, `v-bind:${name}`].includes(prop.rawName ?? '')) return []
    // Vue does not parse a lone word.
    return [prop.exp?.ast ? literalOf(prop.exp.ast) : KEYWORDS.get(prop.exp?.loc.source ?? '')]
  })
}

/** Whatever the computed values are. */
export const isFalse = (value: unknown): boolean => value !== undefined && !value

/** Vue takes `<IMG>` for a component, whereas a browser ignores case. */
function asPlainHtml(node: TemplateNode): TemplateNode {
  const isCapitalizedHtml = 'tag' in node && /^[A-Z][A-Z\d]*$/.test(node.tag)
  return isCapitalizedHtml ? ({ ...node, tagType: NATIVE_TAG_TYPES[0] } as TemplateElement) : node
}

const KEYWORDS = new Map(Object.entries({ true: true, false: false, null: null }))

function literalOf(node: Expression): unknown {
  if (!node) return undefined
  if (node.type === 'NullLiteral') return null
  if (/^(?:String|Numeric|Boolean)Literal$/.test(node.type) && 'value' in node) return node.value
  if (node.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.raw).join('…')
  if (node.type === 'BinaryExpression' && node.operator === '+') return [node.left, node.right].map(literalOf).join('…')
  if (node.type === 'LogicalExpression' && node.operator === '&&')
    return [node.left, node.right].map(literalOf).find(isFalse)
  if (node.type === 'ArrayExpression') return node.elements.map(literalOf)
  if (node.type !== 'ObjectExpression') return undefined
  const properties = node.properties.filter(property => property.type === 'ObjectProperty')
  return Object.fromEntries(
    properties.map(({ key, value }) => ['name' in key ? key.name : literalOf(key), literalOf(value)]),
  )
}
