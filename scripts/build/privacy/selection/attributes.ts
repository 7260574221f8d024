/** Says which attributes may name a file, a drawing or a scenario. */
import { pascalCase } from 'es-toolkit'
import { TAGS } from '../../../deck/modules/known-code.ts'
import { isNativeElement, valuesOf, type TemplateElement } from '../../../deck/template.ts'
import { DRAWING_COMPONENTS, type FigureKind } from './loaders.ts'

/**
 * What receives the value. A browser follows a `link`, and loads a `source`. A `value`, such as a prop or a variable,
 * may be a path, a name, or neither.
 */
export type Role = 'link' | 'source' | 'value' | FigureKind

type TagsByAttribute = Partial<Record<string, string[]>>

/** On an HTML or SVG element, only these five lists name a file. They are in lower case. */
const LINKS: TagsByAttribute = {
  'href': ['a', 'area', 'link'],
  'xlink:href': ['a'],
  'action': ['form'],
  'formaction': ['button', 'input'],
}
const SOURCES: TagsByAttribute = {
  'src': ['audio', 'embed', 'frame', 'iframe', 'img', 'input', 'script', 'source', 'track', 'video'],
  'srcset': ['img', 'source'],
  'imagesrcset': ['link'],
  'poster': ['video'],
  'data': ['object'],
  'background': ['body', 'table', 'td', 'th'],
  'href': ['feimage', 'image', 'script', 'use'],
  'xlink:href': ['feimage', 'image', 'script', 'use'],
}
/** These load what their `url()` holds. */
const STYLES = ['style', 'fill', 'stroke', 'filter', 'mask', 'clip-path', 'cursor']
/** Markup or code, which may load something in turn. */
const CODE = ['srcdoc', 'innerhtml', 'v-html', 'v-for', 'v-on', 'v-bind']
/** The `<meta>` elements whose `content` another site loads, such as `og:image`. */
const MEDIA_META = /(?:image|video|audio)(?::(?:secure_)?url|:src)?$/i

/** A component may load any prop but these. */
const INERT_PROP = /^(?:alt|title|label|code|class|id|key|aria-.*|v-(?:if|else-if|show|slot))$/

/**
 * Undefined if the attribute can name nothing.
 *
 * @param name of the attribute, whether or not it is bound, or of a directive with its `v-`
 */
export function roleOf(element: TemplateElement, name: string): Role | undefined {
  if (isNativeElement(element)) return roleOnElement(element, name.toLowerCase())
  return INERT_PROP.test(name) ? undefined : roleOnComponent(pascalCase(element.tag), name)
}

export const isStyle = (name: string): boolean => STYLES.includes(name.toLowerCase())

/** Such as `onclick`. */
export const isEventHandler = (name: string): boolean => /^on[a-z]+$/i.test(name)

function roleOnElement(element: TemplateElement, name: string): Role | undefined {
  const tag = element.tag.toLowerCase()
  const isIn = (table: TagsByAttribute) => Object.hasOwn(table, name) && table[name]!.includes(tag)
  if (isIn(LINKS)) return 'link'
  if (isIn(SOURCES)) return 'source'
  if (isStyle(name) || CODE.includes(name) || isEventHandler(name)) return 'value'
  return tag === 'meta' && name === 'content' && isMediaMeta(element) ? 'value' : undefined
}

function isMediaMeta(element: TemplateElement): boolean {
  const names = ['name', 'property'].flatMap(attribute => valuesOf(element, attribute))
  return names.some(name => MEDIA_META.test(String(name)))
}

function roleOnComponent(component: string, name: string): Role | undefined {
  // The props of another component, even its `src`, may mean anything.
  if (!TAGS.includes(component) || name === 'v-for') return 'value'
  if (component === 'Link' && name === 'to') return 'link'
  return name === 'name' ? DRAWING_COMPONENTS[component] : undefined
}
