/**
 * Splits kubectl's JSON or YAML output into objects. The readers in sim/formats do not fit: dumps are a thousand times
 * larger than scenarios, and errors must not quote them. Each `value` comes with the offset of its `end` in the text.
 */
import { visit } from 'jsonc-parser'
import { parseDocument } from 'yaml'
import { endOfString } from '../../formats/json.ts'
import { formatPosition, positionAt } from '../../formats/text-file.ts'
import { InputError, LIMITS } from '../model/limits.ts'

const SPACE = 0x20
const TRUNCATED_MESSAGE =
  'le fichier est tronqué. Refaites l’export en le redirigeant vers un fichier, avec > cluster.json'
const INVALID_JSON_MESSAGE = 'ce n’est pas du JSON valide. Refaites l’export avec -o json > cluster.json'
const TOO_DEEP_MESSAGE = `l’imbrication dépasse ${LIMITS.depth} niveaux`
/** A line with too much indentation or too many `- ` and `? ` markers, or too many `[` and `{` in a row. */
const TOO_DEEP_YAML_PATTERN = new RegExp(`^[ ?-]{${4 * LIMITS.depth}}|(?:[[{] ?){${LIMITS.depth + 1}}`, 'm')

const errorAt = (text: string, offset: number, cause: string) =>
  new InputError(`Lecture impossible ${formatPosition(positionAt(text, offset))} : ${cause}.`)

export function* readJson(text: string) {
  let [depth, start] = [0, 0]
  for (let i = 0; i < text.length; i++) {
    // Most of kubectl's output is indentation.
    while (text.charCodeAt(i) === SPACE) i++
    const character = text[i]
    if (character === '"') {
      // Skips the string, whose brackets do not count.
      i = endOfString(text, i)
    } else if (character === '{' || character === '[') {
      if (++depth > LIMITS.depth) throw errorAt(text, i, TOO_DEEP_MESSAGE)
    } else if ((character === '}' || character === ']') && --depth <= 0) {
      yield { value: parseJsonRange(text, start, i + 1), end: i }
      start = i + 1
    }
  }
  if (text.slice(start).trim() !== '') yield { value: parseJsonRange(text, start, text.length), end: text.length }
}

function parseJsonRange(text: string, start: number, end: number): unknown {
  const range = text.slice(start, end)
  try {
    return JSON.parse(range)
  } catch {
    // The native message differs between engines and quotes the input.
    const onError = (_code: number, offset: number, length: number) => {
      const isAtEnd = end === text.length && range.slice(offset + length).trim() === ''
      throw errorAt(text, start + offset, isAtEnd ? TRUNCATED_MESSAGE : INVALID_JSON_MESSAGE)
    }
    visit(range, { onError }, { disallowComments: true })
    throw errorAt(text, start, INVALID_JSON_MESSAGE)
  }
}

export function* readYaml(text: string) {
  // The second alternative separates lists that were appended with `>>`.
  for (const [start, end] of splitBefore(text, 0, text.length, /^---(?=\s)|^apiVersion: v1\nitems:/gm)) {
    const document = text.slice(start, end)
    const itemsHeader = /^items:\n(?=- )/m.exec(document)
    // kubectl writes `kind` after the items. Without this check, a list cut short would be valid YAML.
    const kind = /^kind: +["']?(\w*List)/m.exec(document)?.[1]
    if (/^items:/m.test(document) && kind === undefined) throw errorAt(text, end, TRUNCATED_MESSAGE)
    // A document with an anchor (`&name`) is parsed whole, because an item may refer to another.
    if (itemsHeader === null || /[:-] &[\w-]+(?: |$)/m.test(document)) {
      yield { value: parseYamlRange(text, start, end), end }
      continue
    }
    // One item at a time, because the parser's syntax tree is many times larger than its text.
    const itemsStart = start + itemsHeader.index + itemsHeader[0].length
    const length = text.slice(itemsStart, end).search(/^(?:kind|metadata|apiVersion):/m)
    const itemsEnd = length < 0 ? end : itemsStart + length
    const parts: unknown[] = []
    for (const [from, to] of splitBefore(text, itemsStart, itemsEnd, /^- /gm)) {
      parts.push(parseYamlRange(text, from, to))
      // Only the progress: the items stay in one list, whose nodes are compared with those of the other lists.
      yield { value: undefined, end: to }
    }
    yield { value: { kind, items: parts.flat() }, end: itemsEnd }
    yield { value: parseYamlRange(text, itemsEnd, end), end }
  }
}

function* splitBefore(text: string, start: number, end: number, pattern: RegExp): Generator<[number, number]> {
  let from = start
  for (const { index } of text.slice(start, end).matchAll(pattern)) {
    yield [from, start + index]
    from = start + index
  }
  yield [from, end]
}

function parseYamlRange(text: string, start: number, end: number): unknown {
  if (end - start > LIMITS.yamlChunkCharacters)
    throw errorAt(text, start, `cet objet YAML dépasse ${LIMITS.yamlChunkCharacters / 1e6} Mo. Exportez avec -o json`)
  const range = text.slice(start, end)
  const tooDeepOffset = range.search(TOO_DEEP_YAML_PATTERN)
  if (tooDeepOffset >= 0) throw errorAt(text, start + tooDeepOffset, TOO_DEEP_MESSAGE)
  const document = parseDocument(range, { merge: true, prettyErrors: false, logLevel: 'error' })
  const [error] = document.errors
  if (error)
    throw errorAt(
      text,
      start + error.pos[0],
      'ce YAML est tronqué, mal indenté ou répète un champ. Exportez avec -o json',
    )
  try {
    return document.toJS({ maxAliasCount: LIMITS.aliases })
  } catch {
    throw errorAt(text, start, `un alias YAML est inconnu ou développé plus de ${LIMITS.aliases} fois`)
  }
}
