/** Tells whether a slide, which Slidev has turned into a Vue component, holds no code of its own. */
import { camelize, capitalize } from 'vue'
import { parse, type SFCTemplateBlock } from 'vue/compiler-sfc'

type Node = NonNullable<SFCTemplateBlock['ast']>['children'][number]
type Attribute = Extract<Node, { tag: string }>['props'][number]

/** Those of text, of simple drawings and of KaTeX. None plays, embeds or runs anything. */
const ELEMENTS =
  `a abbr b blockquote br caption cite code dd del div dl dt em figcaption figure footer h1 h2 h3 h4 h5 h6
  hr i img input kbd label li mark ol p pre q s section small span strong sub sup table tbody td template th thead tr u ul
  circle ellipse g line path polygon polyline rect svg text tspan annotation math semantics mfrac mi mn mo mover mroot
  mrow mspace msqrt mstyle msub msubsup msup mtable mtd mtext mtr munder munderover`.split(/\s+/)
const DIRECTIVES = ['after', 'bind', 'click', 'else', 'else-if', 'if', 'show', 'slot']
/** An event handler, markup, another component, or a computed name. */
const ACTIVE_ATTRIBUTE = /^(?::|\.|v-bind:)?(?:on|is$|inner|outer)|\[/i

/** Strings, an object's keys, and the values that are the same in every window. */
const VALUE =
  /'[^'\\]*'|"[^"\\]*"|(?<=[{,]\s*)\w+(?=\s*:)|\b(?:true|false)\b|\$(?:clicks|page|frontmatter|slidev\.configs)(?:\.\w+)*/g
/** Without parentheses, backticks or a lone `=`, an expression calls and assigns nothing. */
const NUMBER_OR_OPERATOR = /[=!]==?|[<>]=?|[\d\s.,:?!&|+*[\]{}-]/g

/** @param components the names of those that it may use */
export function isPlainSlide(source: string, components: readonly string[]): boolean {
  function isPlain(node: Node): boolean {
    if (!('tag' in node)) return 'content' in node && (typeof node.content === 'string' || isData(node.content.loc))
    const isKnownTag = ELEMENTS.includes(node.tag) || components.includes(capitalize(camelize(node.tag)))
    return isKnownTag && node.props.every(isPlainAttribute) && node.children.every(isPlain)
  }
  const { template, script, scriptSetup, cssVars } = parse(source).descriptor
  return !script && !scriptSetup && cssVars.length === 0 && template?.ast?.children.every(isPlain) === true
}

function isPlainAttribute(attribute: Attribute): boolean {
  if (ACTIVE_ATTRIBUTE.test(attribute.loc.source.split('=')[0].trim())) return false
  if ('value' in attribute) return true
  // Slidev writes this for `::right::`. It only declares a name.
  if (attribute.name === 'slot' && attribute.exp?.loc.source === 'slotProps') return true
  // `:name` alone stands for `:name="name"`.
  return DIRECTIVES.includes(attribute.name) && (attribute.exp ? isData(attribute.exp.loc) : attribute.name !== 'bind')
}

/** Vue would decode an entity, which could then end a string. */
const isData = ({ source }: { source: string }): boolean =>
  !/&[#\w]+;/.test(source) && source.replaceAll(VALUE, ' ').replaceAll(NUMBER_OR_OPERATOR, '') === ''
