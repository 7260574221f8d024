/** Finds the layouts and components that some slides use, by their names, where no bundler has compiled them. */
import { globSync } from 'node:fs'
import { extname, parse } from 'node:path'
import { withoutComments } from './comments.ts'
import { textsOf } from './figures.ts'
import { FEATURES } from './modules/features.ts'
import { readSource, withoutCode } from './source-lines.ts'
import { elementsOf, listNodes, parseMarkdownTags, sourceOfProp, textOf, type TemplateElement } from './template.ts'

/** A slide or a file. */
export interface Code {
  /** Without its comments. */
  text: string
  /** Of the layouts and components that it may use. */
  names: string[]
}

const SCRIPT_COMMENT = /(?<=^|\s)(?:\/\*[^]*?\*\/|\/\/.*)/g
const IMPORTED_NAME = /(?<=\/)[\w-]+(?=\.vue)/g
/** Comark writes a component as `:name` or `::name`. */
const COMARK_NAME = /(?<=\B:)[\w-]+/g

const DECK_FOLDERS = [...FEATURES, 'composables/', 'core/', 'sim/', '../']

/** @param file relative to the project's folder */
export const isInDeckFolder = (file: string): boolean => DECK_FOLDERS.some(folder => file.startsWith(folder))

export function codeOfSlide({ content, frontmatter }: { content: string; frontmatter: object }): Code {
  const { text, names } = codeOfMarkdown(content)
  return { text: text + JSON.stringify(frontmatter), names: [...names, ...textsOf(frontmatter, ['layout'])] }
}

export function codeOfFile(file: string, root: string): Code {
  const { raw } = readSource(root, file)
  const extension = extname(file)
  if (extension === '.md') return codeOfMarkdown(withoutComments(raw))
  if (extension !== '.vue' && extension !== '.html') return codeOf(raw.replaceAll(SCRIPT_COMMENT, ''), [])
  const nodes = listNodes(raw, { isVue: extension === '.vue' })
  const elements = nodes.filter(node => 'tag' in node)
  const texts = [...nodes.map(textOf), ...elements.flatMap(({ props }) => props.map(sourceOfProp))]
  return codeOf(texts.join('\n').replaceAll(SCRIPT_COMMENT, ''), elements)
}

/**
 * The layouts and components that `users` lead to, at any depth, by their file.
 *
 * @param isSkipped of a file that is neither read nor followed
 */
export function findUsedComponents(
  users: readonly Code[],
  root: string,
  isSkipped = (_file: string) => false,
): Map<string, Code> {
  const files = globSync('{components,layouts}/**/*.{vue,md}', { cwd: root }).map(file => file.replaceAll('\\', '/'))
  const filesByKey = Map.groupBy(files, file => keyOf(parse(file.replace(/\/index\.vue$/, '')).name))
  const used = new Map<string, Code>()
  function visit({ names }: Code): void {
    for (const file of names.flatMap(name => filesByKey.get(keyOf(name)) ?? [])) {
      if (used.has(file) || isSkipped(file)) continue
      const code = codeOfFile(file, root)
      used.set(file, code)
      visit(code)
    }
  }
  users.forEach(visit)
  return used
}

/** `<ChezNous>` is also written `<chez-nous>`. */
const keyOf = (name: string) => name.replaceAll('-', '').toLowerCase()

function codeOfMarkdown(markdown: string): Code {
  const { text, names } = codeOf(withoutCode(markdown), elementsOf(parseMarkdownTags(markdown).nodes))
  return { text, names: [...names, ...(text.match(COMARK_NAME) ?? [])] }
}

function codeOf(text: string, elements: readonly TemplateElement[]): Code {
  return { text, names: [...elements.flatMap(namesOf), ...(text.match(IMPORTED_NAME) ?? [])] }
}

/** Its tag, and the words of its `is`. */
function namesOf({ tag, props }: TemplateElement): string[] {
  const choices = props.filter(prop => ('modifiers' in prop ? prop.rawName?.endsWith(':is') : prop.name === 'is'))
  return [tag, ...choices.flatMap(prop => sourceOfProp(prop).match(/[\w-]+/g) ?? [])]
}
