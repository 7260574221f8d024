/** Finds the slides whose height depends on the click. `components/slide/fit/` measures them at every click. */
import { globSync } from 'node:fs'
import { basename, parse } from 'node:path'
import { fileURLToPath } from 'node:url'
import { kebabCase } from 'es-toolkit'
import { elementsOf, isNativeElement, parseMarkdownTags, sourceOfProp, type TemplateElement } from './template.ts'

/** Not the one of `deck.ts`, which the preparser would then evaluate at every edit. */
const ROOT = fileURLToPath(new URL('../..', import.meta.url))

const MAGIC_MOVE = /^`{4,}\w+ magic-move/m
/** `v-click` is not here, since what it hides keeps its place. */
const LAYOUT_DIRECTIVES = ['if', 'else-if', 'show', 'for']

/** The components of Vue, of Slidev and of the deck that do nothing but draw. */
const STILL_COMPONENTS = `transition transition-group
  v-after v-click v-click-gap v-clicks v-drag v-drag-arrow v-switch arrow auto-fit-text code-group light-or-dark
  powered-by-slidev slide-current-no slides-total transform
  asked-title inline-icon link picture schema speakers toc`.split(/\s+/)
const PLAYERS = ['script', 'audio', 'video', 'iframe', 'object', 'embed']

export function needsClickCopies(content: string, root = ROOT): boolean {
  const hasMagicMove = MAGIC_MOVE.test(content)
  // Most slides are spared the parser.
  if (!hasMagicMove && !/clicks|switch/i.test(content)) return false
  const elements = elementsOf(parseMarkdownTags(content).nodes)
  if (!hasMagicMove && !elements.some(dependsOnClick)) return false
  // A copy would play a sound or run a speaker's code before its click.
  return !elements.some(element => mayAct(element, root))
}

function dependsOnClick({ tag, props }: TemplateElement): boolean {
  if (kebabCase(tag) === 'v-switch') return true
  const directives = props.filter(prop => 'modifiers' in prop && LAYOUT_DIRECTIVES.includes(prop.name))
  return directives.some(directive => /\bclicks\b/.test(sourceOfProp(directive)))
}

function mayAct(element: TemplateElement, root: string): boolean {
  if (isNativeElement(element)) return PLAYERS.includes(element.tag)
  const name = kebabCase(element.tag)
  return !STILL_COMPONENTS.includes(name) && !isIcon(name, root)
}

/** An icon starts with the name of an installed collection, as `<ph-check>` does. A component of that name wins. */
function isIcon(name: string, root: string): boolean {
  const find = (pattern: string) => globSync(pattern, { cwd: root })
  const collections = find('node_modules/@iconify-json/*').map(folder => kebabCase(basename(folder)))
  if (!collections.some(collection => name.startsWith(`${collection}-`))) return false
  return !find('components/**').some(path => kebabCase(parse(path).name) === name)
}
