/** A site is built in a temporary folder, then replaces the earlier one. No file of the user's is deleted. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, relative, resolve, sep } from 'node:path'
import process from 'node:process'
import type { Plugin } from 'vite'
import { isPublic, OWN_COMMAND_ENV } from '../deck/audience.ts'
import { readDeck, ROOT } from '../deck/deck.ts'
import { isHostFile, listFiles } from '../deck/files.ts'
import { DESTINATION_ENV } from '../deck/modules/constants.ts'
import { runMain } from '../main.ts'
import { withFolderLock } from './folder-lock.ts'
import { LICENCES_FILE } from './licences.ts'
import { findRecorded, findSiteFiles, recordSlides, replaceFiles } from './out-folder.ts'
import { refusePrivateFiles } from './privacy/output.ts'

export const DIST = join(ROOT, 'dist')
export const PRIVATE_SITE = join(ROOT, 'private/site')

/** Temporary builds stay inside the project, or Vite prints a warning. */
const CACHE = join(ROOT, 'node_modules/.cache')

export function createTemporaryFolder(): string {
  mkdirSync(CACHE, { recursive: true })
  return mkdtempSync(join(CACHE, 'deck-'))
}

/** Without it, GitHub Pages leaves out of a branch the files whose names start with “_”, as some scripts' do. */
export const addNoJekyll = (folder: string): void => writeFileSync(join(folder, '.nojekyll'), '')

export function checkDestination(destination: string): void {
  const [topFolder] = relative(ROOT, destination).split(sep)
  if (['', 'public'].includes(topFolder))
    throw new Error('--out désigne vos sources : choisissez un dossier à part, comme exports/site.')
  if (!isPublic() && ['dist', 'exports', 'lib'].includes(topFolder))
    throw new Error(`${topFolder}/ ne reçoit que des fichiers publics : retirez --private, ou changez --out.`)
}

/** With some options, such as `--version`, Slidev succeeds without building anything. */
export function checkBuiltSite(built: string): void {
  const isSite = existsSync(join(built, 'index.html')) && holdsThisDeck(built)
  if (!isSite) throw new Error('Avec ces options, Slidev n’a pas construit le site : rien n’a été remplacé.')
}

/** Returns a line that names the files which stay beside the site, apart from the host's, if there are any. */
export function writeSite(built: string, folder: string): Promise<string[]> {
  return withFolderLock(folder, async () => {
    if (folder === PRIVATE_SITE) rmSync(folder, { recursive: true, force: true })
    const earlier = folder === DIST || holdsThisDeck(folder) ? findSiteFiles(folder) : findRecorded(folder)
    const others = listFiles(folder).filter(file => !earlier.includes(file))
    // Like Slidev, keep the host's own redirections.
    const keepsRedirects = others.includes('_redirects') && !existsSync(join(ROOT, 'public/_redirects'))
    const files = listFiles(built).filter(file => file !== '_redirects' || !keepsRedirects)
    const kept = others.filter(file => !files.includes(file))
    if (isPublic()) await refusePrivateFiles(folder, kept, ROOT)
    replaceFiles(built, files, folder, earlier)
    recordSlides(folder, (await readDeck()).slides)
    const names = kept.filter(file => !isHostFile(file)).map(file => relative(ROOT, join(folder, file)))
    return names.length > 0 ? [`Vos fichiers restent dans le dossier : ${names.join(', ')}.`] : []
  })
}

/** Rather than the site of another project. */
function holdsThisDeck(folder: string): boolean {
  const licences = join(folder, LICENCES_FILE)
  return existsSync(licences) && readFileSync(licences, 'utf8').includes('@slidev/client')
}

/** Makes `npx slidev build` write its folder as `npm run build` does, whereas Vite would first empty it. */
export function siteReplacement(): Plugin {
  return {
    name: 'deck:write-site',
    apply: (_, { command }) => command === 'build' && !process.env[OWN_COMMAND_ENV],
    config({ build }) {
      const destination = resolve(ROOT, build?.outDir ?? DIST)
      checkDestination(destination)
      process.env[DESTINATION_ENV] = destination
      const built = createTemporaryFolder()
      process.once('exit', () => rmSync(built, { recursive: true, force: true }))
      async function finish(): Promise<void> {
        checkBuiltSite(built)
        addNoJekyll(built)
        for (const line of await writeSite(built, destination)) console.log(line)
      }
      // Slidev adds files after Vite's last hook. If it fails, it exits without this event.
      process.once('beforeExit', code => void (code === 0 && runMain(finish)))
      return { build: { outDir: built } }
    },
  }
}
