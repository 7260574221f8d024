/**
 * `npm run build`: checks the slides, then builds the public site into `dist/`, or with `--private` the speakers' into
 * `private/site/`. The options that it does not read, such as `--base /talk/`, go to `slidev build`.
 */
import { cpSync, rmSync } from 'node:fs'
import { join, relative, resolve } from 'node:path'
import process from 'node:process'
import { exitWithNpm } from '../exit-with-npm.ts'
import { ROOT } from '../deck/deck.ts'
import { BUILD_OPTIONS } from '../deck/command-help.ts'
import { runCommand } from '../main.ts'
import { checkDeck } from './check-deck.ts'
import { startBuild } from '../deck/once-per-build.ts'
import { applyDeckOptions, commandArguments, splitOptions } from '../deck/options.ts'
import { findRecorded, refuseOverwriting } from './out-folder.ts'
import { isPublic, selectAudience } from '../deck/audience.ts'
import { listFiles } from '../deck/files.ts'
import { refusePrivateFiles } from './privacy/output.ts'
import type { BuildReport } from './privacy/build-report.ts'
import { closingLines } from './privacy/closing-lines.ts'
import { inlineDeck, SINGLE_FILE_OPTIONS, SINGLE_FILE_ENV } from './single-file.ts'
import { DESTINATION_ENV, NO_PRERENDERING_ENV, PDFS_ENV } from '../deck/modules/constants.ts'
import { takeSlideWarnings } from './export/slide-warnings.ts'
import { addPdfs } from './site/pdfs.ts'
import { addPreviews } from './site/previews.ts'
import { runSlidev, type Check } from './slidev.ts'
import {
  addNoJekyll,
  checkBuiltSite,
  checkDestination,
  createTemporaryFolder,
  DIST,
  PRIVATE_SITE,
  writeSite,
} from './write-site.ts'

export const defaultFolder = (): string => (isPublic() ? DIST : PRIVATE_SITE)

/**
 * Builds the deck into a folder.
 *
 * @param args options for `slidev build`, or `--single-file`
 * @throws Error naming a failed build, or options that exclude each other
 */
async function buildTo(folder: string, args: string[], check?: Check): Promise<BuildReport> {
  const { values, rest } = splitOptions(args, BUILD_OPTIONS)
  if (!values['single-file']) {
    const env = {
      ...(values['with-pdfs'] && { [PDFS_ENV]: '1' }),
      ...(values['without-prerendering'] && { [NO_PRERENDERING_ENV]: '1' }),
    }
    const report = await runSlidevBuild(folder, rest, env, check)
    addNoJekyll(folder)
    return report
  }
  const conflictingOption = args.find(arg => /^--(?:base|router-mode|with-pdfs)(?:=|$)/.test(arg))
  if (conflictingOption)
    throw new Error(`--single-file goes without ${conflictingOption.split('=')[0]}: a file has no address of its own.`)
  const report = await runSlidevBuild(folder, [...SINGLE_FILE_OPTIONS, ...rest], { [SINGLE_FILE_ENV]: '1' }, check)
  await inlineDeck(folder)
  return report
}

/** @throws Error if Slidev fails, or ends without a site */
async function runSlidevBuild(folder: string, args: string[], env: Record<string, string>, check?: Check) {
  // The folder comes first: Slidev reads no option after a `--`, and would then empty `dist/` itself.
  const report = await runSlidev(['build', '--out', folder, ...args], env, check)
  checkBuiltSite(folder)
  return report
}

/**
 * Builds the deck in a temporary folder, calls `use` with it, then deletes it.
 *
 * @param args options for `slidev build`, or `--single-file`
 */
export async function withBuiltDeck(
  args: string[],
  use: (folder: string, report: BuildReport) => void | Promise<void>,
  check?: Check,
): Promise<BuildReport> {
  const folder = createTemporaryFolder()
  const remove = (): void => rmSync(folder, { recursive: true, force: true })
  process.once('exit', remove)
  try {
    const report = await buildTo(folder, args, check)
    await use(folder, report)
    return report
  } finally {
    process.off('exit', remove)
    remove()
  }
}

/**
 * Builds the deck into `--out` or the default folder, which a failed or interrupted build leaves unchanged.
 *
 * @param args options for `slidev build`, or `--single-file`
 * @returns the lines to print last
 */
export async function buildDeck(args: string[], check: Check): Promise<string[]> {
  const { out, 'single-file': isSingleFile, 'with-pdfs': hasPdfs } = splitOptions(args, BUILD_OPTIONS).values
  const destination = resolve(ROOT, out ?? defaultFolder())
  checkDestination(destination)
  process.env[DESTINATION_ENV] = destination
  startBuild()
  let kept: string[] = []
  async function finish(built: string, report: BuildReport): Promise<void> {
    if (isSingleFile && out !== undefined) return writeSingleFile(built, destination)
    // First, since it explains a missing image, on which the PDFs would only fail.
    await addPreviews(built, report)
    if (hasPdfs) await addPdfs(built)
    kept = await writeSite(built, destination)
  }
  console.log('Vérification et compilation des diapositives…')
  const lines = await closingLines(await withBuiltDeck(args, finish, check))
  return [...lines, ...kept, ...takeSlideWarnings()]
}

/** @param destination a file name, or a folder whose other files are left alone */
async function writeSingleFile(built: string, destination: string): Promise<void> {
  const source = join(built, 'index.html')
  const target = /\.html?$/i.test(destination) ? destination : join(destination, 'index.html')
  // The folder may be anyone's desktop, so only the place of an earlier site's scripts is searched.
  const assets = join(destination, 'assets')
  if (isPublic()) await refusePrivateFiles(assets, listFiles(assets), ROOT)
  if (findRecorded(destination, ['index.html']).length === 0) refuseOverwriting([[source, target]])
  cpSync(source, target)
}

async function main(): Promise<void> {
  exitWithNpm()
  const { values } = splitOptions(commandArguments(), { ...BUILD_OPTIONS, public: { type: 'boolean' } })
  if (values.public && values.private) throw new Error('Choisissez entre --public et --private.')
  const args = applyDeckOptions()
  selectAudience(values.private ? 'speakers' : 'public')
  const lines = await buildDeck(args, checkDeck)
  const place = values.out ?? relative(ROOT, defaultFolder())
  console.log(`La présentation est construite dans ${place}, ${isPublic() ? 'sans' : 'avec'} vos notes privées.`)
  for (const line of lines) console.log(line)
}

if (import.meta.main) await runCommand('build', main)
