/** Guards every build from inside Slidev, so that no command can publish a private cue by skipping our checks. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import process from 'node:process'
import { lookup } from 'mrmime'
import type { Plugin, ResolvedConfig } from 'vite'
import { readAllSlides } from '../../editorial/all-slides.ts'
import { checkPageSyntax } from '../../editorial/page-syntax.ts'
import { listProblems } from '../../editorial/report.ts'
import { readDeck, ROOT, type Problem } from '../deck.ts'
import { OWN_COMMAND_ENV } from '../slidev.ts'
import { findPublishedCues } from './output.ts'
import { checkPrivateMarks, checkUnshownFiles } from './sources.ts'
import { privateCueWarning } from './warning.ts'

/** Must be the last plugin, so that it sees the prerendered pages. */
export function privateCueGuard(root = ROOT): Plugin {
  let config: ResolvedConfig
  const isOwnCommand = Boolean(process.env[OWN_COMMAND_ENV])
  return {
    name: 'deck:private-cues',
    // `slidev export` prints from a development server.
    apply: (_, { command }) => command === 'build' || process.argv[2] === 'export',
    async configResolved(resolved) {
      config = resolved
      // Our commands have already reported these, and `npm start` goes on despite them.
      if (isOwnCommand && !process.env.DECK_PUBLIC) return
      const all = await readAllSlides(root)
      const problems = [...checkPageSyntax(all, root), ...checkPrivateMarks(all, root)]
      stopOn(problems.filter(({ fatal }) => fatal))
      if (isOwnCommand) return
      const unshownFiles = checkUnshownFiles((await readDeck(root)).slides, all, root)
      for (const line of listProblems([...problems, ...unshownFiles])) console.warn(line)
    },
    generateBundle: {
      order: 'post',
      async handler(_, bundle) {
        if (!process.env.DECK_PUBLIC) return
        const files = new Map(readPublicTexts(root))
        for (const [name, file] of Object.entries(bundle))
          if (mayHoldText(name))
            files.set(name, file.type === 'chunk' ? file.code : Buffer.from(file.source).toString())
        stopOn(findPublishedCues(await readAllSlides(root), files, root))
      },
    },
    async writeBundle() {
      if (isOwnCommand) return
      const warning = await privateCueWarning(config.build.outDir, 'npm run build -- --public', process.argv, root)
      if (warning) console.warn(warning)
    },
  }
}

function stopOn(problems: readonly Problem[]): void {
  const message = listProblems(problems).join('\n')
  // Slidev prints the stack, which would bury the file and the line.
  if (message) throw Object.assign(new Error(message), { stack: message })
}

const mayHoldText = (name: string): boolean => !/^(?:image\/(?!svg)|video|audio|font)/.test(lookup(name) ?? '')

function readPublicTexts(root: string): [string, string][] {
  const folder = join(root, 'public')
  return (existsSync(folder) ? readdirSync(folder, { recursive: true, withFileTypes: true }) : [])
    .filter(entry => entry.isFile() && mayHoldText(entry.name))
    .map(({ parentPath, name }) => join(parentPath, name))
    .map(path => [relative(root, path), readFileSync(path, 'utf8')])
}
