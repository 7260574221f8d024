/**
 * Size limits for JSON text, checked in one pass before parsing. `JSON.parse` would take half a minute and a gigabyte
 * on ten million brackets.
 */
import { DEPTH_LIMIT, groupDigits, VALUE_LIMIT } from '../kernel/schema.ts'

/** Maximum length of a file, in characters. */
export const FILE_LIMIT = 20_000_000
const TOO_LONG = `il dépasse ${FILE_LIMIT / 1e6} millions de caractères`

/** Checks a file before it is read. A character takes at most three bytes of UTF-8. */
export function validateFileSize(bytes: number): string | null {
  return bytes > 3 * FILE_LIMIT ? TOO_LONG : null
}

/**
 * Returns the limit that the text exceeds, as a French clause about the file (« il … »), or null. Syntax is left to the
 * parser; strings and comments are skipped as the parser skips them.
 *
 * @param maxValues containers count as values
 */
export function validateJsonLimits(text: string, maxValues = VALUE_LIMIT): string | null {
  if (text.length > FILE_LIMIT) return TOO_LONG
  let depth = 0
  let valueCount = 1
  for (let i = 0; i < text.length; i++) {
    switch (text[i]) {
      case '"':
        i = endOfString(text, i)
        break
      case ',':
        valueCount++
        break
      case '[':
      case '{':
        if (++depth > DEPTH_LIMIT) return `il est imbriqué à plus de ${DEPTH_LIMIT} niveaux`
        while (isSpace(text[i + 1])) i++
        if (!isClosingBracket(text[i + 1])) valueCount++
        break
      case ']':
      case '}':
        depth--
        break
      case '/':
        i = endOfComment(text, i)
    }
    if (valueCount > maxValues) return `il compte plus de ${groupDigits(maxValues)} valeurs`
  }
  return null
}

const isSpace = (char: string) => char === ' ' || char === '\n' || char === '\r' || char === '\t'
const isClosingBracket = (char: string) => char === ']' || char === '}'

/** Index of the quote that closes the string at `from`. */
export function endOfString(text: string, from: number): number {
  // Most strings have no escaped quote, and a native search is much faster on a large file.
  const quote = text.indexOf('"', from + 1)
  if (quote >= 0 && text[quote - 1] !== '\\') return quote
  let i = from + 1
  while (i < text.length && text[i] !== '"') i += text[i] === '\\' ? 2 : 1
  return i
}

/** Index of the last character of the comment at `from`, or `from` if no comment starts there. */
function endOfComment(text: string, from: number): number {
  const terminator = text[from + 1] === '/' ? '\n' : text[from + 1] === '*' ? '*/' : null
  if (terminator === null) return from
  const terminatorIndex = text.indexOf(terminator, from + 2)
  return terminatorIndex < 0 ? text.length : terminatorIndex + terminator.length - 1
}
