/** Guards every build from inside Slidev, so that no command can publish a private cue by skipping our checks. */
import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import process from 'node:process'
import type { Plugin, ResolvedConfig } from 'vite'
import { readAllSlides } from '../../editorial/all-slides.ts'
import { checkPageSyntax } from '../../editorial/page-syntax.ts'
import { listProblems } from '../../editorial/report.ts'
import { readDeck, ROOT, type Problem } from '../deck.ts'
import { isPublic, OWN_COMMAND_ENV } from './audience.ts'
import { listFiles } from './files.ts'
import { findPrivateFiles } from './output.ts'
import { checkPrivateMarks } from './sources.ts'
import { checkHiddenSlideFiles } from './unshown.ts'
import { closingLines } from './warning.ts'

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
      if (isOwnCommand && !isPublic()) return
      const all = await readAllSlides(root)
      const problems = [...checkPageSyntax(all, root), ...checkPrivateMarks(all, root)]
      stopOn(problems.filter(({ fatal }) => fatal))
      if (isOwnCommand) return
      const hiddenSlideFiles = checkHiddenSlideFiles((await readDeck(root)).slides, all, root)
      for (const line of listProblems([...problems, ...hiddenSlideFiles])) console.warn(line)
    },
    async writeBundle() {
      const { outDir } = config.build
      if (isPublic()) stopOn(await checkFolder(resolve(root, outDir), root))
      if (isOwnCommand) return
      for (const line of await closingLines(root)) console.warn(line)
    },
  }
}

async function checkFolder(folder: string, root: string): Promise<Problem[]> {
  return (await findPrivateFiles(folder, listFiles(folder), root)).map(({ file, cue }) => {
    const name = existsSync(join(root, 'public', file)) ? `public/${file}` : file
    const message = cue
      ? `le texte de cette note privée serait publié dans ${name} : supprimez sa copie ou, s’il n’a rien de privé, reformulez la note`
      : 'ce fichier serait publié avec un passage [privé] : retirez le passage, ou le fichier'
    return { file: name, line: 1, ...cue, message, fatal: true }
  })
}

function stopOn(problems: readonly Problem[]): void {
  const message = listProblems(problems).join('\n')
  // Slidev prints the stack, which would bury the file and the line.
  if (message) throw Object.assign(new Error(message), { stack: message })
}
