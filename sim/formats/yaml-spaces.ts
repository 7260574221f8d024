/**
 * YAML takes a no-break space for a letter. French keyboards and web pages put them where it needs a space, but
 * captions need theirs. To tell the two apart, the file is copied token by token before it is parsed.
 * As in YAML's specification, “flow” means inside brackets, and “block” outside.
 */

const NO_BREAK_SPACES = /[\u00A0\u202F]/g
const QUOTED = /"(?:[^"\\]|\\[^])*"|'(?:[^']|'')*'/y
const QUOTED_KEY = new RegExp(String.raw`(?:${QUOTED.source})(?=[^\S\n]*:)`, 'y')
const BLOCK_KEY = /[^"'](?:(?! #).)*?(?<=\S)(?=[^\S\n]*:(?!\S))/y
const FLOW_KEY = /[^"'][^,[\]{}\n]*?(?<=\S)(?=\s*:\s)/y
const FLOW_TEXT = /(?:(?! #)[^,[\]{}\n])+(?<=\S)/y
/** A comment, an anchor, a tag or the start of a document. */
const ANNOTATION = /#.*|[&!][^\s,\]}]*|^---/my
/** « Attention : la suite », with no-break spaces. As a list's item or on the line below a key, it is a text. */
const SENTENCE = /(?:\p{Lu}\p{Ll}|[\p{L}’]+ \p{L})[^:\n]*\s:[\u00A0\u202F][^\s"'[{]/uy

/** Replaces the no-break spaces between keys, values and punctuation. Texts and positions do not change. */
export function withPlainSpaces(yaml: string): string {
  if (yaml.search(NO_BREAK_SPACES) < 0) return yaml
  /** Its length is also the reading position in `yaml`. */
  let result = ''
  const openBrackets: string[] = []
  /** Of the last key or dash outside brackets. */
  let parentColumn = 0
  let lineStart = 0
  let followsKey = false

  function peek(pattern: RegExp): string {
    pattern.lastIndex = result.length
    return pattern.exec(yaml)?.[0] ?? ''
  }
  /** Returns the token that was copied, or '' if the pattern does not match here. */
  function copy(pattern: RegExp, convert = (text: string) => text): string {
    const text = peek(pattern)
    result += convert(text)
    return text
  }
  /** In a text of several lines, only an indentation that is too short without its no-break spaces is replaced. */
  const reindent = (text: string) => text.replace(new RegExp(`\n(?! {${parentColumn + 1}})[^\\S\n]+`, 'g'), toSpaces)

  function copyKey(plainKey: RegExp): boolean {
    followsKey = Boolean((copy(QUOTED_KEY) || copy(plainKey)) && copy(/\s*:/y, toSpaces))
    return followsKey
  }
  function copyBlockPart(): void {
    const column = result.length - lineStart
    const isText = followsKey || (column > parentColumn && peek(SENTENCE))
    if (!isText && (copy(/-(?!\S)/y) || copyKey(BLOCK_KEY))) parentColumn = column
    else if (!copy(QUOTED, reindent)) copy(blockTextPattern(parentColumn + 1), reindent)
  }
  function copyFlowPart(): void {
    if (copy(/[\]}]/y)) openBrackets.pop()
    else if (copy(/,/y)) followsKey = false
    else if (!followsKey && openBrackets.at(-1) === '{' && copyKey(FLOW_KEY)) return
    else if (!copy(QUOTED, reindent)) copy(FLOW_TEXT)
  }

  while (result.length < yaml.length) {
    if (copy(/\s*\n/y, toSpaces) && openBrackets.length === 0) {
      lineStart = result.length
      followsKey = false
    }
    copy(/\s*/y, toSpaces)
    if (copy(ANNOTATION)) continue
    if (peek(/[[{]/y)) {
      openBrackets.push(copy(/./y))
      followsKey = false
    } else if (openBrackets.length > 0) copyFlowPart()
    else copyBlockPart()
  }
  return result
}

/** The rest of the line, and the following lines that have at least this indentation. */
const blockTextPattern = (indentation: number) => new RegExp(String.raw`.+(?:\s*\n[^\S\n]{${indentation}}.*)*`, 'y')

const toSpaces = (text: string) => text.replace(NO_BREAK_SPACES, ' ')
