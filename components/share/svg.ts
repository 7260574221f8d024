/**
 * Exports an SVG element as a standalone file: inlines computed styles and fonts, and removes interactive attributes.
 */
import { cssValueOf } from '../../core/css-value.ts'
import { inset } from '../scene/kit/layout.ts'

/** Room around the canvas, for the highlights that extend past it. */
export const MARGIN = 16

const SVG_NAMESPACE = 'http://www.w3.org/2000/svg'

/** CSS properties to inline, each with its initial value, which is omitted from the output. */
const PROPERTIES: Readonly<Record<string, string>> = {
  'fill': 'rgb(0, 0, 0)',
  'fill-opacity': '1',
  'stroke': 'none',
  'stroke-width': '1px',
  'stroke-opacity': '1',
  'stroke-dasharray': 'none',
  'stroke-dashoffset': '0px',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'opacity': '1',
  'paint-order': 'normal',
  'text-anchor': 'start',
  'dominant-baseline': 'auto',
  'letter-spacing': 'normal',
  'visibility': 'visible',
  'font-family': '',
  'font-size': '',
  'font-weight': '400',
  'font-style': 'normal',
  'font-variant-numeric': 'normal',
  'transform': 'none',
  'white-space': 'normal',
}
const PAGE_ATTRIBUTES = /^(?:class|style|tabindex|role|aria-|data-|focusable|id$)/

export interface SvgMetadata {
  readonly title: string
  /** What the picture shows, in words. */
  readonly desc: string
}

/** Returns the source of a standalone SVG file, from a rendered element that has a `viewBox`. */
export async function standaloneSvg(source: SVGSVGElement, { title, desc }: SvgMetadata): Promise<string> {
  const copy = source.cloneNode(true) as SVGSVGElement
  const families = new Set<string>()
  inlineStyles(source, copy, families)
  const { x, y, width, height } = inset(source.viewBox.baseVal, -MARGIN)
  setAttributes(copy, { xmlns: SVG_NAMESPACE, width, height, viewBox: `${x} ${y} ${width} ${height}` })
  const createElement = (name: string, content: string) =>
    Object.assign(document.createElementNS(SVG_NAMESPACE, name), { textContent: content })
  const backgroundRect = createElement('rect', '')
  setAttributes(backgroundRect, { x, y, width, height, fill: cssValueOf('paper') })
  const fonts = await fontFaces(families, source.textContent ?? '')
  copy.prepend(
    createElement('title', title),
    createElement('desc', desc),
    ...(fonts ? [createElement('style', fonts)] : []),
    backgroundRect,
  )
  return new XMLSerializer().serializeToString(copy)
}

export function setAttributes(element: Element, attributes: Readonly<Record<string, string | number>>): void {
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value))
}

function inlineStyles(from: Element, to: Element, families: Set<string>): void {
  const style = getComputedStyle(from)
  // Elements in <defs> are never displayed, but must be kept with their ids.
  const isInDefs = from.closest('defs') !== null
  for (const { name } of [...to.attributes])
    if (PAGE_ATTRIBUTES.test(name) && !(isInDefs && name === 'id')) to.removeAttribute(name)
  const declarations = Object.entries(PROPERTIES).flatMap(([name, initial]) => {
    const value = style.getPropertyValue(name)
    return value === '' || value === initial || (name.startsWith('font') && !hasText(from))
      ? []
      : [`${name}:${value.replaceAll(/url\("?[^#"]*(#[^")]+)"?\)/g, 'url($1)')}`]
  })
  if (declarations.length > 0 && from.localName !== 'svg') to.setAttribute('style', declarations.join(';'))
  if (hasText(from)) for (const family of style.fontFamily.split(',')) families.add(unquoted(family))
  const copies = [...to.children]
  for (const [i, child] of [...from.children].entries()) {
    const isHidden = !isInDefs && child.localName !== 'defs' && getComputedStyle(child).display === 'none'
    if (isHidden || ['title', 'desc', 'style', 'script'].includes(child.localName)) copies[i].remove()
    else inlineStyles(child, copies[i], families)
  }
}

function hasText(element: Element): boolean {
  return element.localName === 'text' || element.localName === 'tspan'
}

const unquoted = (family: string) => family.trim().replaceAll(/^["']|["']$/g, '')

/**
 * Returns @font-face rules that embed the font files needed for the text. A font that cannot be fetched is skipped, and
 * the viewer falls back to its own.
 */
async function fontFaces(families: ReadonlySet<string>, text: string): Promise<string> {
  const faces = [...document.styleSheets]
    .flatMap(rulesOf)
    .filter((rule): rule is CSSFontFaceRule => rule instanceof CSSFontFaceRule)
    .filter(
      ({ style }) =>
        families.has(unquoted(style.getPropertyValue('font-family'))) &&
        !/italic|oblique/.test(style.getPropertyValue('font-style')),
    )
    .filter(({ style }) => coversText(style.getPropertyValue('unicode-range'), text))
  const rules = await Promise.all(
    faces.map(async ({ style, parentStyleSheet }) => {
      const fontUrl = /url\("?([^")]+)"?\)/.exec(style.getPropertyValue('src'))?.[1]
      if (fontUrl === undefined) return ''
      try {
        const data = await dataUri(new URL(fontUrl, parentStyleSheet?.href ?? document.baseURI).href)
        const descriptors = ['font-weight', 'unicode-range', 'size-adjust']
          .filter(name => style.getPropertyValue(name) !== '')
          .map(name => `${name}:${style.getPropertyValue(name)};`)
        return `@font-face{font-family:"${unquoted(style.getPropertyValue('font-family'))}";src:url(${data});${descriptors.join('')}}`
      } catch {
        return ''
      }
    }),
  )
  return rules.join('')
}

function rulesOf(sheet: CSSStyleSheet): CSSRule[] {
  try {
    return [...sheet.cssRules]
  } catch {
    // Cross-origin style sheets cannot be read.
    return []
  }
}

/** Whether a `unicode-range` includes any character of the text. An empty range includes all. */
export function coversText(range: string, text: string): boolean {
  if (range.trim() === '') return true
  const spans = range.split(',').map(part => {
    const [from, to = from] = part.trim().replace(/^u\+/i, '').split('-')
    return [parseInt(from.replaceAll('?', '0'), 16), parseInt(to.replaceAll('?', 'f'), 16)] as const
  })
  return [...text].some(character => {
    const code = character.codePointAt(0) as number
    return character.trim() !== '' && spans.some(([from, to]) => code >= from && code <= to)
  })
}

const dataUriCache = new Map<string, Promise<string>>()

function dataUri(url: string): Promise<string> {
  const cached = dataUriCache.get(url)
  if (cached) return cached
  const request = fetch(url).then(async response => {
    if (!response.ok) throw new Error(`${response.status}`)
    const bytes = new Uint8Array(await response.arrayBuffer())
    let binary = ''
    for (const byte of bytes) binary += String.fromCharCode(byte)
    return `data:font/woff2;base64,${btoa(binary)}`
  })
  dataUriCache.set(url, request)
  request.catch(() => dataUriCache.delete(url))
  return request
}
