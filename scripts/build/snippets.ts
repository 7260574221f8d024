/** Slidev's `<<< @/file#region` imports, for the Markdown that Slidev does not render: the article and the sheet. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { REGION_MARK } from '../../core/region-marks.ts'
import { withoutComments } from './comments.ts'
import { ROOT } from './deck.ts'

/** The first alternative skips fenced code. */
const IMPORT_LINE = /^(`{3,}|~{3,})[\s\S]*?^\1|^<<<[ \t]*@\/([^\s#]+)(?:#([\w-]+))?(?:[ \t]+([^{\r\n]*))?.*$/gm

/**
 * Replaces each import by a code block. The words after the path become those of the fence. A diagram loses its
 * comments.
 *
 * @throws Error if a file or a region does not exist
 */
export function withSnippets(markdown: string, root = ROOT): string {
  return markdown.replaceAll(IMPORT_LINE, (line, fence?: string, path = '', region?: string, info = '') =>
    fence ? line : withoutComments(`~~~~${info.trim()}\n${readSnippet(root, path, region)}\n~~~~`),
  )
}

function readSnippet(root: string, path: string, region?: string): string {
  if (!existsSync(join(root, path))) throw new Error(`Cannot quote ${path}: there is no such file.`)
  const lines = readFileSync(join(root, path), 'utf8').trimEnd().split(/\r?\n/)
  if (!region) return lines.join('\n')
  const [start, end] = lines.flatMap((line, i) => (REGION_MARK.exec(line)?.[1] === region ? [i] : []))
  if (end === undefined)
    throw new Error(`Cannot quote ${path}: it needs “# region ${region}” and “# endregion ${region}”.`)
  const quoted = lines.slice(start + 1, end).filter(line => !REGION_MARK.test(line))
  const indent = Math.min(...quoted.filter(line => line.trim()).map(line => line.search(/\S/)))
  return quoted.map(line => line.slice(indent)).join('\n')
}
