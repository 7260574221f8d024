/** Slidev's `<<< @/file#region` imports, for the Markdown that Slidev does not render: the article and the sheet. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { dirname, extname, join } from 'node:path'
import { FENCED_CODE } from '../../core/markdown-code.ts'
import { withoutComments } from './comments.ts'
import { ROOT } from './deck.ts'

interface Origin {
  /** The Markdown file, from the root. A path without `@/` starts from its folder. */
  readonly file?: string
  /** Slidev itself reports a slide's missing file, and shows all of one that lacks the region. */
  readonly isSlide?: boolean
}

const IMPORT = String.raw`^(?<indent>[ \t]*)<<<[ \t]*(?<path>[^\s#{]+)(?:#(?<region>[\w-]+))?(?<words>[^{\r\n]*).*$`
/** The first alternative skips fenced code. */
const IMPORT_LINE = new RegExp(`${FENCED_CODE}|${IMPORT}`, 'gm')
/** Every kind of comment in which Slidev reads a mark. */
const COMMENT_START = String.raw`(?:#pragma|#|//|<!--)\s*#?|(?:[/(]\*|--|::|@?REM)\s*#`
/** No capital after a space: `# Region Paris` is an ordinary comment. */
const KEYWORD = String.raw`(?!(?<=\s)[A-Z])(?<end>[eE]nd ?)?[rR]egion\b`
const MARK = new RegExp(String.raw`^\s*(?:${COMMENT_START})${KEYWORD}\s*(?<name>\S*?)\s*(?:$|-->|\*[/)])`)

/**
 * Replaces each import by a code block. The words after the path become those of the fence. A diagram loses its
 * comments.
 *
 * @throws Error if a file or a region does not exist, except on a slide
 */
export function withSnippets(markdown: string, root = ROOT, { file = '', isSlide }: Origin = {}): string {
  return markdown.replaceAll(IMPORT_LINE, (line, ...rest: unknown[]) => {
    const { indent = '', path, region, words = '' } = rest.at(-1) as Record<string, string | undefined>
    if (path === undefined) return line
    const isFromRoot = path.startsWith('@/')
    const source = isFromRoot ? path.slice(2) : join(dirname(file), path)
    const lines = readLines(join(root, source))
    // Without `@/`, or indented, the line may be no import.
    if (!lines && (isSlide || !isFromRoot || indent)) return line
    if (!lines) throw new Error(`Cannot quote ${source}: there is no such file.`)
    const quoted = region ? findRegion(lines, region) : lines
    if (!quoted && !isSlide)
      throw new Error(`Cannot quote ${source}: it needs “# region ${region}” and “# endregion ${region}”.`)
    const code = (quoted ?? lines).join('\n')
    const fence = '~'.repeat(Math.max(3, ...(code.match(/~{3,}/g) ?? []).map(run => run.length)) + 1)
    const info = words.trim() || extname(path).slice(1)
    return withoutComments(`${fence}${info}\n${code}\n${fence}`).replaceAll(/^/gm, indent)
  })
}

const readLines = (path: string) =>
  existsSync(path) && statSync(path).isFile() ? readFileSync(path, 'utf8').trimEnd().split(/\r?\n/) : undefined

/** Its lines, without their common indentation. The closing mark may leave out the name. */
function findRegion(lines: readonly string[], region: string): string[] | undefined {
  const marks = lines.map(line => MARK.exec(line)?.groups)
  const start = marks.findIndex(mark => mark?.name === region)
  const namedEnd = marks.findIndex((mark, i) => i > start && mark?.name === region)
  const end = namedEnd >= 0 ? namedEnd : marks.findIndex((mark, i) => i > start && mark?.end && !mark.name)
  if (start < 0 || end < 0) return undefined
  const quoted = lines.slice(start + 1, end).filter(line => !MARK.test(line))
  const indent = Math.min(...quoted.filter(line => line.trim()).map(line => line.search(/\S/)))
  return quoted.map(line => line.slice(indent))
}
