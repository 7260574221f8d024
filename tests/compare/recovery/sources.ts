/** What the drill runs: the recovery script, with the commands that its guide prints. */
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8')

export const readScript = () => read('public/reprise.sh')
/** Version 1.1.0. Needs the repository's history. */
export const readReleasedScript = () =>
  execFileSync('git', ['show', 'aaf31d1a:public/reprise.sh'], { cwd: import.meta.dirname, encoding: 'utf8' })
export const readGuide = () => read('docs/reprise.md')

/** The calls of the script in a Markdown text, as inline code or as lines of a code block. */
export function commandsOf(guide: string): string[] {
  return [...new Set(guide.match(/(?<=^|`)reprise\.sh [^`\r\n]+/gm))]
}

/** The guide's commands that add the taint to A's workers, then remove it. */
export const taintCommandsOf = (guide: string): string[] => guide.match(/^kubectl taint [^\r\n]+/gm) ?? []
