/** Finds the files of `pages/` whose slides are in no version of the talk, as a merge can leave one. */
import { realpathSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { AllSlides } from '../deck/all-slides.ts'
import type { Problem } from '../deck/deck.ts'
import { isStrayFile, listFiles } from '../deck/files.ts'

export function checkUnimportedPages({ shown, hidden, imports }: AllSlides, root: string): Problem[] {
  const slides = [...shown, ...hidden, ...imports]
  // On macOS and Windows, `src:` may spell a name in another case.
  const imported = new Set(slides.map(({ filepath }) => realpathSync.native(filepath)))
  const quotations = slides.flatMap(({ content }) => content.match(/^\s*(?:<<<|import\b).*/gm) ?? []).join()
  return listFiles(join(root, 'pages'))
    .filter(name => name.endsWith('.md') && !isStrayFile(name) && !quotations.includes(basename(name)))
    .map(name => `pages/${name}`)
    .filter(file => !imported.has(realpathSync.native(join(root, file))))
    .map(file => ({
      file,
      line: 1,
      message:
        'rien n’importe ce fichier : ses diapositives ne sont pas dans la conférence. Reportez ailleurs ce que vous y ' +
        `avez écrit et supprimez-le, ou donnez-lui un bloc « src: ./${file} » dans slides.md, masqué au besoin par « hide: true »`,
    }))
}
