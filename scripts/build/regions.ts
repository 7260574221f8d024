/**
 * Finds the lines that Slidev shows for `<<< @/file#region`. Slidev exports no function for it, so
 * `snippets-slidev.test.ts` compares the two.
 */

interface MarkSyntax {
  /** What precedes the keyword. */
  readonly before: string
  /** What follows the region's name. */
  readonly after?: string
  readonly keywords?: readonly [start: string, end: string]
}

const SYNTAXES: readonly MarkSyntax[] = [
  // `#region` also fits the next syntax, but Slidev reads it as this one.
  { before: '#', keywords: ['[Rr]egion', '[Ee]nd ?[Rr]egion'] },
  { before: String.raw`#\s*#?` },
  { before: String.raw`#pragma\s+` },
  { before: String.raw`//\s*#?` },
  { before: String.raw`(?:--|::|@?REM)\s*#` },
  { before: String.raw`<!--\s*#?`, after: '-->' },
  { before: String.raw`/\*\s*#`, after: String.raw`\*/` },
  { before: String.raw`\(\*\s*#`, after: String.raw`\*\)` },
]

const STYLES = SYNTAXES.map(({ before, after = '$', keywords = ['region', 'endregion'] }) => {
  const [start, end] = keywords.map(keyword => new RegExp(String.raw`^\s*${before}${keyword}\b(?<name>.*?)\s*${after}`))
  return { start, end }
})

/**
 * The first region of that name, without its marks and its common indentation. Only marks in the style of its opening
 * one count. Undefined if it is missing or never closed.
 */
export function regionOf(lines: readonly string[], name: string): string[] | undefined {
  const styleOpenedBy = (line: string) => STYLES.find(({ start }) => nameIn(line, start) === name)
  const first = lines.findIndex(styleOpenedBy)
  if (first < 0) return undefined
  const { start, end } = styleOpenedBy(lines[first])!
  const kept: string[] = []
  let depth = 0
  for (const line of lines.slice(first)) {
    const [opened, closed] = [nameIn(line, start), nameIn(line, end)]
    if (opened === undefined && closed === undefined) kept.push(line)
    if (opened === name) depth++
    // An unnamed mark closes this region, even if it was meant for an inner one.
    if (closed === name || closed === '') depth--
    if (depth === 0) return withoutCommonIndent(kept)
  }
  return undefined
}

/** Empty for an unnamed mark, and undefined if the line is not that mark. */
const nameIn = (line: string, mark: RegExp) => mark.exec(line)?.groups!.name.trim()

function withoutCommonIndent(lines: readonly string[]): string[] {
  const indent = Math.min(...lines.map(line => line.search(/[^ \t]/)).filter(column => column >= 0))
  return lines.map(line => line.slice(indent))
}
