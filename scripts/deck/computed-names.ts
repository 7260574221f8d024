/**
 * Finds the names that a slide may compute, as in `/photos/${n}.png` or `'/photos/' + n + '.png'`, and says how much of
 * a given name it leaves unwritten. Nothing compiles a withheld slide, so its text is searched rather than parsed.
 */

/** A fixed text, the values of a written `v-for` list, or null for a variable that may hold anything. */
type Part = readonly string[] | null

export interface Template {
  parts: Part[]
  /** The values that the slide writes between quotes, which a variable probably holds. */
  quoted: ReadonlySet<string>
}

const STRING = String.raw`'[^'\n]*'|"[^"\n]*"|\x60[^\x60\n]*\x60`
const PARENTHESES = String.raw`\((?:[^()\n]|\([^()\n]*\))*\)`
const OPERAND = String.raw`${STRING}|${PARENTHESES}|(?<![\w$.])[\w$](?:[\w$.]|${PARENTHESES}|\[[^[\]\n]*\])*`
const SUM = new RegExp(String.raw`(?:${OPERAND})(?:\s*\+\s*(?:${OPERAND}))+`, 'g')
const OPERANDS = new RegExp(OPERAND, 'g')

/** A backtick may be Markdown's, so each one is tried as the opening one. */
const TEMPLATE = /(?<=`)[^`]*\$\{[^`]*(?=`)/g
const VARIABLE = /\$\{([^{}]*)\}/g
const QUOTED = /(?<=(['"`]))[^'"`\n]+(?=\1)/g
const LOOP = /v-for=(["'])\s*\(?\s*([\w$]+)[^"']*?\s(?:in|of)\s+((?:(?!\1)[^])*)/g
const LITERAL = String.raw`'[^']*'|"[^"]*"|\d+`
const WRITTEN_LIST = new RegExp(String.raw`^\[(?:\s*(?:${LITERAL})\s*(?:,\s*|(?=\])))*\]$`)

/** Stands for a variable while a template is split into addresses. It is a private-use character. */
const HOLE = '\u{F0000}'
const CSS_URL = /url\(['"]?(.*?)['"]?\)/g
/** The ` 2x` or ` 800w` that follows an address of a `srcset`. */
const IMAGE_SIZE = /\s[\d.]+[xw]\s*(?:,\s*|$)/

/** @param texts those of one slide: its own, and those of its components and scripts */
export function templatesOf(texts: readonly string[]): Template[] {
  const quoted = new Set(texts.flatMap(text => text.match(QUOTED) ?? []).map(simplified))
  return texts.flatMap(text => {
    const sources = [...(text.match(TEMPLATE) ?? []), ...(text.match(SUM) ?? []).map(templateOfSum)]
    return sources.flatMap(source => partsOfAddresses(source, text)).map(parts => ({ parts, quoted }))
  })
}

/**
 * How many letters and digits of a file's name the closest template leaves to its variables. Infinity if none matches.
 *
 * @param spellings the ways to write that name
 */
export function countUnwritten(templates: readonly Template[], spellings: readonly string[]): number {
  const counts = spellings.map(simplified).flatMap(spelling => {
    // A template such as `${folder}/${name}.png` says nothing of the files that it means.
    const stemLength = countLetters(spelling.replace(/\.\w+$/, ''))
    return templates.map(template => countUnwrittenIn(template, spelling)).filter(count => count < stemLength)
  })
  return Math.min(...counts)
}

function countUnwrittenIn({ parts, quoted }: Template, spelling: string): number {
  const hasWrittenParts = parts.every(part => part?.some(text => spelling.includes(text)) ?? true)
  if (!hasWrittenParts) return Infinity
  /** The lowest count for the parts so far, by the length of the spelling that they match. */
  let counts = new Map([[0, 0]])
  for (const part of parts) {
    const next = new Map<number, number>()
    for (const [start, count] of counts)
      for (const text of matchesOf(part, spelling.slice(start))) {
        const isWritten = part !== null || quoted.has(text)
        const total = isWritten ? count : count + countLetters(text)
        next.set(start + text.length, Math.min(total, next.get(start + text.length) ?? Infinity))
      }
    counts = next
  }
  return counts.get(spelling.length) ?? Infinity
}

/** The starts of `rest` that a part may stand for. */
function matchesOf(part: Part, rest: string): readonly string[] {
  if (part) return part.filter(text => rest.startsWith(text))
  return Array.from({ length: rest.length + 1 }, (_, length) => rest.slice(0, length))
}

/** `'/photos/' + n` gives `/photos/${n}`. */
function templateOfSum(sum: string): string {
  const isString = (operand: string) => /^['"`]/.test(operand)
  const operands = sum.match(OPERANDS)!
  if (!operands.some(isString)) return ''
  return operands.map(operand => (isString(operand) ? operand.slice(1, -1) : `\${${operand}}`)).join('')
}

/** A template is usually one address, but may be a style or a list of images. */
function partsOfAddresses(template: string, text: string): Part[][] {
  const variables = [...template.matchAll(VARIABLE)].map(([, expression]) => expression.trim())
  let index = 0
  const marked = template.replaceAll(VARIABLE, () => `${HOLE}${index++}${HOLE}`)
  const urls = [...marked.matchAll(CSS_URL)].map(([, url]) => url)
  const addresses = urls.length > 0 ? urls : marked.split(IMAGE_SIZE)
  const paths = addresses.map(address => address.replaceAll(/^(?:\.\.?\/)+|[?#].*/g, '')).filter(Boolean)
  return paths.map(path =>
    path.split(HOLE).map((piece, place) => {
      const isVariable = place % 2 === 1
      return isVariable ? valuesOfLoops(variables[Number(piece)], text) : [simplified(piece.replaceAll('%20', ' '))]
    }),
  )
}

/** Null unless each loop on this variable writes its values, as `n in 3` and `name in ['a', 'b']` do. */
function valuesOfLoops(variable: string, text: string): Part {
  const loops = [...text.matchAll(LOOP)].filter(([, , name]) => name === variable)
  const lists = loops.map(([, , , list]) => valuesOfList(list.trim()))
  return lists.length > 0 && lists.every(list => list !== null) ? lists.flat() : null
}

function valuesOfList(list: string): Part {
  if (/^\d{1,3}$/.test(list)) return Array.from({ length: Number(list) }, (_, index) => String(index + 1))
  if (!WRITTEN_LIST.test(list)) return null
  const literals = list.match(new RegExp(LITERAL, 'g')) ?? []
  return literals.map(literal => simplified(literal.replaceAll(/^['"]|['"]$/g, '')))
}

const countLetters = (text: string) => text.replaceAll(/[^\p{L}\d]/gu, '').length

/** macOS and Windows ignore case, and an accent has two encodings. */
const simplified = (text: string) => text.normalize().toLowerCase()
