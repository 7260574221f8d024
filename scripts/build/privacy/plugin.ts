/** Guards a public build from inside Slidev, so that `npx slidev build` skips none of our checks. */
import { existsSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import process from 'node:process'
import type { Plugin } from 'vite'
import type { Problem } from '../../deck/deck.ts'
import { isPublic, OWN_COMMAND_ENV } from '../../deck/audience.ts'
import type { BuildReport } from './build-report.ts'
import { closingLines } from './closing-lines.ts'
import { listFiles } from '../../deck/files.ts'
import { findPrivateFiles } from './output.ts'
import { refuseUnpublishable, stopOn } from './refusals.ts'

/** @param report that of the same build, which `publishedFiles` fills in */
export function privateCueGuard(root: string, report: BuildReport): Plugin {
  const isOwnCommand = Boolean(process.env[OWN_COMMAND_ENV])
  return {
    name: 'deck:private-cues',
    // `slidev export` prints from a development server.
    apply: (_, { command }) => isPublic() && (command === 'build' || process.argv[2] === 'export'),
    async configResolved() {
      if (!isOwnCommand) await refuseUnpublishable(root)
    },
    async writeBundle() {
      stopOn(await removePrivateFiles(resolve(root, this.environment.config.build.outDir), root))
      if (!isOwnCommand) for (const line of await closingLines(report, root)) console.warn(line)
    },
  }
}

/** Returns one problem for each. */
async function removePrivateFiles(folder: string, root: string): Promise<Problem[]> {
  return (await findPrivateFiles(folder, listFiles(folder), root)).map(({ file, cue }) => {
    rmSync(join(folder, file))
    const name = existsSync(join(root, 'public', file)) ? `public/${file}` : file
    const message = cue
      ? `le texte de cette note privée serait publié dans ${name} : supprimez sa copie ou, s’il n’a rien de privé, reformulez la note`
      : 'ce fichier serait publié avec un passage [privé] : retirez le passage, ou le fichier'
    return { file: name, line: 1, ...cue, message }
  })
}
