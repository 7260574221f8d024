/** Tells the elements that the audience never sees, from their attributes, classes and style properties. */
import { mapKeys } from 'es-toolkit/object'
import { normalizeClass, normalizeStyle } from 'vue'
import { isFalse, valuesOf, type TemplateElement } from './template.ts'

const CONDITIONS = ['v-if', 'v-else-if', 'v-show']
const HIDING_STYLES = {
  'display': /^none\b/i,
  'visibility': /^(?:hidden|collapse)\b/i,
  'content-visibility': /^hidden\b/i,
}
const HIDING_CLASS = /^!?(?:hidden|invisible)!?$/
/** Such as `md:block`. */
const SHOWING_CLASS = /\w:(?:block|flex|grid|inline|visible)\b/
const WINDOW_CONDITION = /\bisPresenter\b|\$renderContext\b/
const NOT_PRESENTER = /^v-(?:if|else-if|show)=["']!\s*[\w$.]*isPresenter["']$/

/** The attribute, class or style that hides it in every window. */
export function findHiding(element: TemplateElement): string | undefined {
  // UnoCSS also takes an attribute for a class, and SVG takes one for a style.
  const attributes = element.props.flatMap(prop => ('modifiers' in prop ? [] : prop.name.toLowerCase()))
  const bound = valuesOf(element, 'hidden').some(Boolean) ? ['hidden'] : []
  const classes = [...normalizeClass(valuesOf(element, 'class')).split(/\s+/), ...attributes, ...bound]
  const style = mapKeys(normalizeStyle(valuesOf(element, 'style')) as object, (_, key) => String(key).toLowerCase())
  const [styleHiding] = Object.entries(HIDING_STYLES).flatMap(([name, hiding]) =>
    [style[name], ...valuesOf(element, name)].flatMap(value =>
      hiding.test(String(value)) ? `${name}: ${String(value)}` : [],
    ),
  )
  return (
    CONDITIONS.find(name => valuesOf(element, name).some(isFalse)) ??
    styleHiding ??
    (classes.some(name => SHOWING_CLASS.test(name)) ? undefined : classes.find(name => HIDING_CLASS.test(name)))
  )
}

/**
 * The condition that may show the element, or its alternative, to the presenter alone.
 *
 * @param next the element that follows it, which may be its `v-else`
 */
export function findWindowCondition(element: TemplateElement, next: TemplateElement | undefined): string | undefined {
  const has = (other: TemplateElement | undefined, attribute: RegExp) =>
    other?.props.some(({ loc }) => attribute.test(loc.source))
  if (/^render-?when$/i.test(element.tag)) {
    const hasFallback = element.children.some(child => 'tag' in child && has(child, /^(?:#|v-slot:)fallback\b/))
    if (hasFallback || !has(element, /^:?context=.*\b(?:main|slide|visible|print)\b/s)) return element.tag
  }
  return element.props
    .filter(prop => 'modifiers' in prop && (!NOT_PRESENTER.test(prop.loc.source) || has(next, /^v-else/)))
    .flatMap(({ loc }) => WINDOW_CONDITION.exec(loc.source) ?? [])[0]
}
