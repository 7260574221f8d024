/** Finds the slides whose height depends on the click. `components/slide/fit/` measures them at every click. */
import { elementsOf, parseMarkdownTags, type TemplateElement } from './template.ts'

/** `v-click` is not here, since what it hides keeps its place. */
const CHANGES_LAYOUT = /^`{4,}\w+ magic-move|<v-?switch\b|\bv-(?:if|else-if|show|for)="[^"]*\bclicks\b/im

/** The components that do nothing but draw. */
const STILL_COMPONENTS =
  /^(?:v-?(?:clicks?|after|switch|drag)|Arrow|AskedTitle|InlineIcon|Link|Picture|Schema|Transform)$/i
const COMPONENT_OR_PLAYER = /[A-Z:-]|^(?:script|component|audio|video|iframe|object|embed)$/

export function needsClickCopies(content: string): boolean {
  if (!CHANGES_LAYOUT.test(content)) return false
  // A copy would play a sound or run a speaker's code before its click.
  return !elementsOf(parseMarkdownTags(content).nodes).some(mayAct)
}

const mayAct = ({ tag }: TemplateElement) => COMPONENT_OR_PLAYER.test(tag) && !STILL_COMPONENTS.test(tag)
