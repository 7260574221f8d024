/** Parses a YAML file, keeping the position of each value. Import it dynamically: the parser is large. */
import { isMap, isNode, isSeq, parseDocument, visit, type Document, type ErrorCode } from 'yaml'
import { joinDecimalCommas } from './decimal-commas.ts'
import { positionAt, syntaxError, WRONG_ENCODING, type ParsedFile, type Path } from './text-file.ts'
import { withPlainSpaces } from './yaml-spaces.ts'

/** In characters. Enough for a scenario with the maximum number of steps. */
const MAX_LENGTH = 300_000

const QUOTES_OR_INDENT = 'un texte qui contient « : » s’écrit entre guillemets droits ; sinon, vérifiez l’indentation'
const CAUSES: Partial<Record<ErrorCode, string>> = {
  BAD_DQ_ESCAPE: 'ce texte contient une barre « \\ » à doubler',
  BAD_INDENT: 'l’indentation est irrégulière, ou un crochet ou une accolade reste à fermer',
  BAD_SCALAR_START: 'ce texte s’écrit entre guillemets droits',
  BLOCK_AS_IMPLICIT_KEY: QUOTES_OR_INDENT,
  BLOCK_IN_FLOW: 'il manque une virgule, ou des guillemets droits autour d’un texte',
  DUPLICATE_KEY: 'ce champ est écrit deux fois',
  MISSING_CHAR: 'il manque un guillemet, une virgule, un tiret ou un deux-points suivi d’une espace',
  MULTILINE_IMPLICIT_KEY: 'il manque un deux-points suivi d’une espace, ou l’indentation est irrégulière',
  MULTIPLE_DOCS: 'un fichier ne contient qu’un scénario',
  TAB_AS_INDENT: 'l’indentation se fait avec des espaces, pas des tabulations',
}

export const causeOfYamlError = (code: ErrorCode) => CAUSES[code] ?? QUOTES_OR_INDENT

export function parseYaml(source: string): ParsedFile {
  if (source.length > MAX_LENGTH) return { ok: false, error: `il dépasse ${MAX_LENGTH} caractères` }
  if (source.includes('\0')) return WRONG_ENCODING
  const text = withPlainSpaces(source.replace(/\r\n?/g, '\n'))

  try {
    const document = parseDocument(text, { merge: true, prettyErrors: false, logLevel: 'error' })
    const [error] = document.errors
    if (error) {
      const position = positionAt(text, startOfQuotedText(document, error.pos[0]))
      return syntaxError('YAML', position, causeOfYamlError(error.code))
    }
    return {
      ok: true,
      value: joinDecimalCommas(document.toJS()),
      locate: path => positionAt(text, offsetOf(document, path)),
    }
  } catch (error) {
    // An alias is undefined or expands too much, or the nesting is too deep.
    return { ok: false, error: `ce n’est pas du YAML : ${(error as Error).message}` }
  }
}

/** The parser reports an unclosed quote where it gave up, which can be lines after the mistake. */
function startOfQuotedText(document: Document, errorOffset: number): number {
  let offset = errorOffset
  visit(document, {
    Scalar(_key, { type, range }) {
      if (type?.startsWith('QUOTE') && range?.[1] === errorOffset) offset = range[0]
    },
  })
  return offset
}

/** Where the field or item at `path` starts, or its nearest ancestor if it is missing. */
function offsetOf(document: Document, path: Path): number {
  for (let depth = path.length - 1; depth >= 0; depth--) {
    const parent = document.getIn(path.slice(0, depth), true)
    const node = isMap(parent)
      ? parent.items.find(({ key }) => String(key) === path[depth])?.key
      : isSeq(parent) && parent.items[Number(path[depth])]
    if (isNode(node) && node.range) return node.range[0]
  }
  return document.contents?.range?.[0] ?? 0
}
