/** Finds the whole values that markup, a style or a script writes, and whether it may compute one. It runs nothing. */
import { extname } from 'node:path'
import { attempt } from 'es-toolkit'
import { unescapeHtml } from '../../../../core/article/markup.ts'
import { ADDRESS_IN_SRCSET } from '../../../../core/file-links.ts'
import { textsOf } from '../../../deck/figures.ts'
import { isOversized } from '../../../deck/files.ts'
import { readText } from '../../../deck/read-text.ts'
import {
  isNativeElement,
  listNodes,
  sourceOfProp,
  textOf,
  type TemplateElement,
  type TemplateProp,
} from '../../../deck/template.ts'
import { isEventHandler, isStyle, roleOf, type Role } from './attributes.ts'
import { isFigureKind } from './loaders.ts'
import { choicesOf, propertiesOf, stringsOf } from './script-strings.ts'

export interface Mention {
  role: Role
  /** Null if the page may compute it. */
  text: string | null
  /** The id of the module that has it, or the path of the file. */
  id?: string
  /** A component or a layout receives it as it is written: no bundler resolves it. */
  isProp?: boolean
}

interface Attribute {
  /** `src` for both `src` and `:src`. A directive keeps its `v-`. */
  name: string
  source: string
  isExpression: boolean
}

interface MarkupOptions {
  /** A component or a compiled slide, rather than plain HTML. */
  isVue?: boolean
  withScripts?: boolean
  /** A component's styles are read in the bundle instead, where their addresses are final. */
  withStyles?: boolean
}

const CSS_COMMENT = /\/\*[^]*?\*\//g
const CSS_URL = /url\(\s*(?:"([^"]*)"|'([^']*)'|((?:[^)\\]|\\.)*?))\s*\)|@import\s*["']([^"']*)/g
/** Also without its scheme, as one writes it on a slide, and without the punctuation that follows. */
const FULL_URL = /(?<![\w.-])(?:https?:\/\/([\w.:-]+)|([\w-]+(?:\.[\w-]+)+))(\/[^\s"<>`]*[\p{L}\d/])/gu
/** The ` 2x` or ` 800w` that follows an address of a `srcset`. */
const IMAGE_SIZE = /\s[\d.]+[xw]\s*(?:,|$)/

/** A script, JSON, a page or a style sheet. Any other file names nothing. */
export function mentionsInFile(path: string): Mention[] {
  if (isOversized(path)) return []
  const extension = extname(path).toLowerCase()
  if (/^\.(?:json|webmanifest|gltf)$/.test(extension)) return mentionsInJson(readText(path))
  if (/^\.[cm]?[jt]sx?$/.test(extension)) return mentionsInScript(readText(path), `script${extension}`)
  if (/^\.(?:x?html?|svg|xml)$/.test(extension)) return mentionsInMarkup(readText(path), { withStyles: true })
  return extension === '.css' ? mentionsInCss(readText(path)) : []
}

export function mentionsInCss(css: string): Mention[] {
  const urls = groupsOf(css.replaceAll(CSS_COMMENT, ''), CSS_URL)
  return urls.map(url => ({ role: 'source', text: url.replaceAll('\\', '') }))
}

export function mentionsInMarkup(markup: string, options: MarkupOptions = {}): Mention[] {
  const { isVue = false, withScripts = true, withStyles = false } = options
  // Most of the strings of a script come here, and have no tag.
  if (!markup.includes('<')) return mentionsInText(unescapeHtml(markup))
  const nodes = listNodes(markup, { isVue })
  const elements = nodes.filter(node => 'tag' in node)
  const [scripts, styles] = ['script', 'style'].map(name => elements.filter(({ tag }) => tag.toLowerCase() === name))
  const codeNodes = new Set([...scripts, ...styles].flatMap(({ children }) => children))
  const codeOf = ({ children }: TemplateElement) => children.map(textOf).join('')
  return [
    ...elements.flatMap(mentionsInElement),
    ...(withScripts ? scripts.flatMap(script => mentionsInScript(codeOf(script))) : []),
    ...(withStyles ? styles.flatMap(style => mentionsInCss(codeOf(style))) : []),
    ...nodes.filter(node => !codeNodes.has(node)).flatMap(node => mentionsInText(textOf(node))),
  ]
}

/** In its attributes, not in its content. */
export function mentionsInElement(element: TemplateElement): Mention[] {
  const isProp = !isNativeElement(element)
  const mentions = element.props.flatMap(prop => mentionsInProp(element, prop)).map(each => ({ ...each, isProp }))
  const kind = roleOf(element, 'name')
  if (!kind || !isFigureKind(kind)) return mentions
  // A figure without a name gets one from `v-bind`, or from the component whose root it is.
  const isNamed = mentions.some(({ role }) => role === kind)
  return isNamed ? mentions : [...mentions, { role: kind, text: null }]
}

/** It may also be a list of images, a style or markup. Whether a browser gets those last two is not known. */
export function mentionsInValue(text: string, role: Role = 'value'): Mention[] {
  const addresses = IMAGE_SIZE.test(text) ? text.match(ADDRESS_IN_SRCSET)! : [text]
  const inner = [...mentionsInCss(text), ...mentionsInMarkup(text)].map((each): Mention => ({ ...each, role: 'value' }))
  return [...addresses.map(address => ({ role, text: address })), ...inner]
}

function mentionsInProp(element: TemplateElement, prop: TemplateProp): Mention[] {
  return attributesOf(prop).flatMap(({ name, source, isExpression }) => {
    const role = roleOf(element, name)
    const isNative = isNativeElement(element)
    const isCss = isNative ? isStyle(name) : name === 'style'
    if (!role || (isCss && !source.includes('url('))) return []
    if (isExpression) return mentionsInExpression(source, role)
    // A handler may have a `return`.
    return isNative && isEventHandler(name) ? mentionsInScript(`() => {${source}\n}`) : mentionsInValue(source, role)
  })
}

/** One, except for `v-bind="{ href: a, download: b }"`. */
function attributesOf(prop: TemplateProp): Attribute[] {
  const source = sourceOfProp(prop)
  if (!('modifiers' in prop)) return [{ name: prop.name, source, isExpression: false }]
  const list = prop.forParseResult?.source
  if (list && 'content' in list) return [{ name: 'v-for', source: list.content, isExpression: true }]
  if (prop.name !== 'bind') return [{ name: `v-${prop.name}`, source, isExpression: true }]
  if (prop.arg && 'isStatic' in prop.arg && prop.arg.isStatic)
    return [{ name: prop.arg.content, source, isExpression: true }]
  const properties = propertiesOf(source) ?? [{ name: 'v-bind', source }]
  return properties.map(property => ({ ...property, isExpression: true }))
}

function mentionsInExpression(expression: string, role: Role): Mention[] {
  const choices = choicesOf(expression)
  if (choices) return choices.flatMap(text => mentionsInValue(text, role))
  const strings = mentionsInScript(expression)
  // A variable that is given to a component is written somewhere else. One that an element loads may hold any name.
  return role === 'value' ? strings : [...strings, { role, text: null }]
}

function mentionsInScript(code: string, file?: string): Mention[] {
  return stringsOf(code, file).flatMap(text => (text === null ? { role: 'value', text } : mentionsInValue(text)))
}

function mentionsInJson(json: string): Mention[] {
  const [, data] = attempt(() => JSON.parse(json) as unknown)
  return textsOf(data).flatMap(text => mentionsInValue(text))
}

/** In the text that people read, a path is likely a server's, so only a full URL counts. */
const mentionsInText = (text: string): Mention[] =>
  groupsOf(text, FULL_URL).map(url => ({ role: 'link', text: `//${url}` }))

const groupsOf = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, ...groups]) => groups.join(''))
