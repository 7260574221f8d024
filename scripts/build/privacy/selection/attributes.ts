/** Says which attributes may name a file, a drawing or a scenario. */
import { pascalCase } from 'es-toolkit'
import { ADDRESS_ATTRIBUTES } from '../../../../core/file-links.ts'
import { TAGS } from '../../../deck/modules/known-code.ts'
import type { TemplateElement } from '../../../deck/template.ts'
import { DRAWING_COMPONENTS, type FigureKind } from './loaders.ts'

/**
 * What receives the value. A browser follows a `link`, and loads a `source`. A `value`, such as a prop or a variable,
 * may be a path, a name, or neither.
 */
export type Role = 'link' | 'source' | 'value' | FigureKind

/** Attributes and directives that load nothing, even if their value is the name of a file. */
const INERT_NAME = /^(?:alt|title|label|code|class|id|key|aria-.*|if|else-if|show|slot)$/

/**
 * Undefined if the attribute can name nothing.
 *
 * @param name of the attribute, whether or not it is bound, or of a directive without its `v-`
 */
export function roleOf({ tag }: TemplateElement, name: string): Role | undefined {
  if (INERT_NAME.test(name)) return undefined
  const isComponent = /[A-Z-]|^schema$/.test(tag)
  return isComponent ? roleOnComponent(pascalCase(tag), name) : roleOnElement(name)
}

function roleOnElement(name: string): Role {
  if (name === 'href') return 'link'
  return ADDRESS_ATTRIBUTES.includes(name) ? 'source' : 'value'
}

function roleOnComponent(component: string, name: string): Role | undefined {
  // The props of another component, even its `src`, may mean anything.
  if (!TAGS.includes(component) || name === 'for') return 'value'
  if (component === 'Link' && name === 'to') return 'link'
  return name === 'name' ? DRAWING_COMPONENTS[component] : undefined
}
