/** Finds the whole values that markup, a style or a script writes, and whether it may compute one. It runs nothing. */
import { extname } from 'node:path'
import { attempt, pascalCase } from 'es-toolkit'
import { parseSync, Visitor, type ESTree } from 'vite'
import { unescapeHtml } from '../../../../core/article/markup.ts'
import { ADDRESS_ATTRIBUTES, ADDRESS_IN_SRCSET } from '../../../../core/file-links.ts'
import { textsOf } from '../../../deck/figures.ts'
import { isOversized } from '../../../deck/files.ts'
import { TAGS } from '../../../deck/modules/known-code.ts'
import { readText } from '../../../deck/read-text.ts'

/**
 * What receives the value. A browser follows a `link`, and loads a `source`. A `value`, such as a prop or a variable,
 * may be a path, a name, or neither.
 */
export type Role = 'link' | 'source' | 'value' | 'picture' | 'diagram' | 'scenario'

export interface Mention {
  role: Role
  /** Null if the page may compute it. */
  text: string | null
  /** The id of the module that has it, or the path of the file. */
  id?: string
}

const COMMENT = /<!--[^]*?-->/g
const SCRIPT = /(<script\b(?:[^>"]|"[^"]*")*>)([^]*?)<\/script>/gi
const TAG = /<([a-z][\w:-]*)((?:"[^"]*"|'[^']*'|[^<>"'])*)>/gi
/** Captures Vue's prefix, the name, then the value with double, single or no quotes. */
const ATTRIBUTE = /\s(v-bind:?|v-on:|v-|[:@#])?([\w:.-]*)(?:\s*=\s*(?:"([^"]*)"|'([^']*)'|([^\s"'<>]+)))?/g
const CSS_URL = /url\(\s*(?:"([^"]*)"|'([^']*)'|((?:[^)\\]|\\.)*?))\s*\)|@import\s*["']([^"']*)/g
/** Also without its scheme, as one writes it on a slide, and without the punctuation that follows. */
const FULL_URL = /(?<![\w.-])(?:https?:\/\/([\w.:-]+)|([\w-]+(?:\.[\w-]+)+))(\/[^\s"<>`]*[\p{L}\d/])/gu
/** `'a'`, or `condition ? 'a' : 'b'`. */
const CHOICE_OF_STRINGS = /^(?:[^?]+\?\s*'[^'\\]*'\s*:)*\s*'[^'\\]*'\s*$/
/** Attributes and directives that load nothing, even if their value is the name of a file. */
const INERT_NAME = /^(?:alt|title|label|code|class|id|key|aria-.*|if|else-if|show)$/
/** The props through which the deck's own components load something. */
const DECK_PROPS: Partial<Record<string, Role>> = {
  'Picture.name': 'picture',
  'Schema.name': 'diagram',
  'Link.to': 'link',
}

const groupsOf = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, ...groups]) => groups.join(''))

export const mentionsInCss = (css: string): Mention[] =>
  groupsOf(css.replaceAll(/\/\*[^]*?\*\//g, ''), CSS_URL).map(url => ({
    role: 'source',
    text: url.replaceAll('\\', ''),
  }))

/** HTML, or a Vue component. In the text that people read, a path is likely a server's, so only a full URL counts. */
export function mentionsInMarkup(source: string, { withScripts = true } = {}): Mention[] {
  const code = source.replaceAll(COMMENT, '')
  const markup = code.replaceAll(SCRIPT, '$1').replaceAll(/<style\b[^]*?<\/style>/g, '')
  const scripts = withScripts ? [...code.matchAll(SCRIPT)] : []
  const urls = groupsOf(unescapeHtml(markup.replaceAll(TAG, ' ')), FULL_URL)
  return [
    ...[...markup.matchAll(TAG)].flatMap(([, tag, attributes]) => mentionsInTag(tag, attributes)),
    ...scripts.flatMap(([, , script]) => mentionsInScript(script)),
    ...urls.map((url): Mention => ({ role: 'link', text: `//${url}` })),
  ]
}

function mentionsInTag(tag: string, attributes: string): Mention[] {
  const mentions = [...attributes.matchAll(ATTRIBUTE)].flatMap(([, prefix, name, ...quoted]): Mention[] => {
    const [role, value] = [roleOf(tag, name), unescapeHtml(quoted.join(''))]
    if (!role || prefix === '#' || (name === 'style' && !value.includes('url('))) return []
    if (!prefix) return mentionsInValue(value, role)
    if (CHOICE_OF_STRINGS.test(value))
      return groupsOf(value, /(?:^|[?:])\s*'([^']*)'(?=\s*(?::|$))/g).flatMap(text => mentionsInValue(text, role))
    const code = name === 'for' ? value.replace(/^.*?\s(?:in|of)\s/s, '') : value
    return [...mentionsInScript(code), ...(role === 'value' ? [] : [{ role, text: null }])]
  })
  // A figure without a name gets one from `v-bind`, or from the component whose root it is.
  const role = roleOf(tag, 'name')
  const isUnnamed = (role === 'picture' || role === 'diagram') && !mentions.some(each => each.role === role)
  return isUnnamed ? [...mentions, { role, text: null }] : mentions
}

/** Undefined if the attribute can name nothing. Another component's `src` may mean anything. */
function roleOf(tag: string, name: string): Role | undefined {
  if (INERT_NAME.test(name)) return undefined
  if (!/[A-Z-]|^schema$/.test(tag))
    return name === 'href' ? 'link' : ADDRESS_ATTRIBUTES.includes(name) ? 'source' : 'value'
  const component = pascalCase(tag)
  return TAGS.includes(component) && name !== 'for' ? DECK_PROPS[`${component}.${name}`] : 'value'
}

/** It may also be a list of images, a style or markup. Whether a browser gets those last two is not known. */
export function mentionsInValue(text: string, role: Role = 'value'): Mention[] {
  const addresses = /\s[\d.]+[xw]\s*(?:,|$)/.test(text) ? text.match(ADDRESS_IN_SRCSET)! : [text]
  const inner = [...mentionsInCss(text), ...mentionsInMarkup(text)].map((each): Mention => ({ ...each, role: 'value' }))
  return [...addresses.map(address => ({ role, text: address })), ...inner]
}

/** A script or an expression may compute a path as soon as it joins texts, or cannot be parsed. */
export function mentionsInScript(code: string, file = 'script.ts'): Mention[] {
  const { program, errors } = parseSync(file, /^\s*\{/.test(code) ? `(${code}\n)` : code)
  const isNumber = (node: ESTree.Node) => node.type === 'Literal' && typeof node.value === 'number'
  const texts: (string | null)[] = errors.length > 0 ? [null] : []
  /** Something is added to these, so none is a whole path. */
  const starts = new Set<ESTree.Node>()
  function visitOperation({
    operator,
    left,
    right,
  }: ESTree.AssignmentExpression | ESTree.BinaryExpression | ESTree.PrivateInExpression): void {
    if (!operator.startsWith('+') || isNumber(left) || isNumber(right)) return
    starts.add(left.type === 'BinaryExpression' ? left.right : left)
    texts.push(null)
  }
  new Visitor({
    AssignmentExpression: visitOperation,
    BinaryExpression: visitOperation,
    Identifier: ({ name }) => void (/^(?:join|concat|replace(?:All)?)$/.test(name) && texts.push(null)),
    Literal: node => void (typeof node.value === 'string' && !starts.has(node) && texts.push(node.value)),
    TemplateLiteral: ({ quasis }) => void texts.push(quasis.at(-1)!.value.cooked, ...(quasis.length > 1 ? [null] : [])),
  }).visit(program)
  return texts.flatMap(text => (text === null ? { role: 'value', text } : mentionsInValue(text)))
}

/** A script, JSON, a page or a style sheet. Any other file names nothing. */
export function mentionsInFile(path: string): Mention[] {
  const extension = isOversized(path) ? '' : extname(path).toLowerCase()
  if (/^\.(?:json|webmanifest|gltf)$/.test(extension))
    return textsOf(attempt(() => JSON.parse(readText(path)) as unknown)[1]).flatMap(text => mentionsInValue(text))
  if (/^\.[cm]?[jt]sx?$/.test(extension)) return mentionsInScript(readText(path), `script${extension}`)
  if (!/^\.(?:x?html?|svg|xml|css)$/.test(extension)) return []
  return [...mentionsInMarkup(readText(path)), ...mentionsInCss(readText(path).replaceAll(COMMENT, ''))]
}
