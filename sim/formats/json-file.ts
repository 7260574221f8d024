/**
 * Reads JSON as editors and shells save it: comments, trailing commas, typographic quotes and
 * no-break spaces. Errors give a position and a cause.
 */
import { findNodeAtLocation, getNodeValue, parseTree, printParseErrorCode, visit, type Node } from 'jsonc-parser'
import { VALUE_LIMIT } from '../kernel/schema.ts'
import { validateJsonLimits } from './json.ts'
import { positionAt, syntaxError, WRONG_ENCODING, type ParsedFile, type Path, type Position } from './text-file.ts'

/** @param maxValues containers count as values */
export function parseJson(text: string, maxValues = VALUE_LIMIT): ParsedFile {
  const limitError = validateJsonLimits(text, maxValues)
  if (limitError) return { ok: false, error: limitError }
  try {
    return { ok: true, value: JSON.parse(text) as unknown, locate: path => locateIn(text, parseTree(text), path) }
  } catch {
    /* Not strict JSON: use the tolerant parser below. */
  }
  if (text.includes('\0')) return WRONG_ENCODING
  const normalized = toPlainJson(text)
  const error = validateJsonLimits(normalized, maxValues) ?? firstError(normalized)
  if (typeof error === 'string') return { ok: false, error }
  const root = error ? undefined : parseTree(normalized, [], PARSE_OPTIONS)
  if (error || !root) {
    const issue = error ?? { code: 'ValueExpected', offset: 0 }
    return syntaxError('JSON', positionAt(normalized, issue.offset), causeOf(normalized, issue))
  }
  return { ok: true, value: getNodeValue(root), locate: path => locateIn(normalized, root, path) }
}

const PARSE_OPTIONS = { allowTrailingComma: true }

interface SyntaxIssue {
  readonly code: string
  readonly offset: number
}

/** Aborts at the first error, because error recovery could recurse past the checked depth. */
function firstError(text: string): SyntaxIssue | null {
  const issues: SyntaxIssue[] = []
  try {
    visit(
      text,
      {
        onError(code, offset) {
          issues.push({ code: printParseErrorCode(code), offset })
          throw new Error('stop')
        },
      },
      PARSE_OPTIONS,
    )
  } catch (error) {
    if (issues.length === 0) throw error
  }
  return issues[0] ?? null
}

function locateIn(text: string, root: Node | undefined, path: Path): Position {
  for (let length = path.length; root && length > 0; length--) {
    const node = findNodeAtLocation(root, path.slice(0, length))
    // Point at the field's name, not its value.
    if (node) return positionAt(text, node.parent?.type === 'property' ? node.parent.offset : node.offset)
  }
  return positionAt(text, root?.offset ?? 0)
}

const CAUSES: Readonly<Record<string, string>> = {
  InvalidNumberFormat: 'ce nombre est mal écrit',
  PropertyNameExpected: 'il faut ici un nom de champ entre guillemets',
  ValueExpected: 'il manque une valeur',
  ColonExpected: 'il manque un deux-points',
  CommaExpected: 'il manque une virgule',
  CloseBraceExpected: 'il manque une accolade fermante',
  CloseBracketExpected: 'il manque un crochet fermant',
  EndOfFileExpected: 'le fichier continue après sa fin',
  UnexpectedEndOfComment: 'ce commentaire n’est jamais fermé',
  UnexpectedEndOfString: 'ce texte n’est pas fermé sur sa ligne',
  UnexpectedEndOfNumber: 'ce nombre est mal écrit',
  InvalidUnicode: 'ce texte contient un « \\u » mal écrit',
  InvalidEscapeCharacter: 'ce texte contient une barre « \\ » à doubler',
  InvalidCharacter: 'ce texte contient un caractère invisible',
}

function causeOf(text: string, { code, offset }: SyntaxIssue): string {
  if (/\d,$/.test(text.slice(0, offset)) && /^\d/.test(text.slice(offset)))
    return 'un nombre s’écrit avec un point, pas une virgule'
  const word = /^[^\s,:{}[\]"]{1,24}/.exec(text.slice(offset, offset + 24))?.[0] ?? ''
  return CAUSES[code] ?? `« ${word} » n’est ni un nombre ni un texte entre guillemets`
}

/**
 * Matches, in order: a line comment, a block comment, a "string", a 'string', a “string”, a ‘string’, a keyword, or
 * unusual whitespace. The three groups capture the content of the non-JSON strings. Since ’ is also an apostrophe, it
 * closes a string only before a comma, a colon or a closing bracket.
 */
const TOKENS =
  /\/\/[^\n\r]*|\/\*(?:[^]*?\*\/|[^]*$)|"(?:[^"\\\n\r]|\\[^])*"|'((?:[^'\\\n\r]|\\[^])*)'|“([^“”\n\r]*)”|‘((?:[^‘\n\r](?!’\s{0,9}[,:\]}]))*[^‘\n\r])’(?=\s{0,9}[,:\]}])|\b(?:true|false|null|none)\b|[^\S \t\n\r]+/gi

/** Converts quotes, whitespace and keywords to JSON's, keeping them on the same line. */
function toPlainJson(text: string): string {
  return text.replace(TOKENS, (token: string, ...groups: (string | undefined)[]) => {
    const quoted = groups.slice(0, 3).find(group => group !== undefined)
    if (quoted !== undefined) return `"${quoted.replace(/\\'|"/g, quote => (quote === '"' ? '\\"' : "'"))}"`
    // Comments and JSON strings are matched only so that their content stays unchanged.
    if (/^[/"]/.test(token)) return token
    return /^\s/.test(token) ? ' '.repeat(token.length) : token.toLowerCase().replace('none', 'null')
  })
}
