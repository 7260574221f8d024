/**
 * `npm run build`: checks the slides, then builds the static deck into `dist/`.
 *
 * `--single-file`, `--with-pdfs` and the options of `options.ts` are handled here. Others, such as `--base /talk/`, go
 * to `slidev build`.
 */
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import process from 'node:process'
import { exitWithNpm } from '../exit-with-npm.ts'
import { ROOT, type Problem } from './deck.ts'
import { runMain } from '../main.ts'
import { checkDeck } from '../editorial/outline.ts'
import { listProblems } from '../editorial/report.ts'
import { applyDeckOptions, splitOptions } from './options.ts'
import { recordBuild, replaceBuild } from './out-folder.ts'
import { listFiles } from './privacy/files.ts'
import { checkLeftovers } from './privacy/output.ts'
import { closingLines } from './privacy/warning.ts'
import { withProgress } from './progress.ts'
import { inlineDeck, SINGLE_FILE_OPTIONS, SINGLE_FILE_ENV } from './single-file.ts'
import { PDFS_ENV } from './site/constants.ts'
import { addPdfs } from './site/pdfs.ts'
import { addPreviews } from './site/previews.ts'
import { runSlidev } from './slidev.ts'

export const DIST = join(ROOT, 'dist')

/** Temporary builds stay inside the project, or Vite prints a warning. */
const CACHE = join(ROOT, 'node_modules/.cache')

const OPTIONS = {
  'out': { type: 'string', short: 'o' },
  'single-file': { type: 'boolean' },
  'with-pdfs': { type: 'boolean' },
} as const

/**
 * Builds the deck into a folder.
 *
 * @param args options for `slidev build`, or `--single-file`
 * @throws Error naming a failed build, or options that exclude each other
 */
async function buildTo(folder: string, args: string[]): Promise<void> {
  const { values, rest } = splitOptions(args, OPTIONS)
  if (!values['single-file']) {
    await runSlidev(['build', ...rest, '--out', folder], values['with-pdfs'] ? { [PDFS_ENV]: '1' } : {})
    // Without it, GitHub Pages leaves out of a branch the files whose names start with “_”, as some scripts' do.
    return writeFileSync(join(folder, '.nojekyll'), '')
  }
  const conflictingOption = args.find(arg => /^--(?:base|router-mode|with-pdfs)(?:=|$)/.test(arg))
  if (conflictingOption)
    throw new Error(`--single-file goes without ${conflictingOption.split('=')[0]}: a file has no address of its own.`)
  await runSlidev(['build', ...rest, ...SINGLE_FILE_OPTIONS, '--out', folder], { [SINGLE_FILE_ENV]: '1' })
  await inlineDeck(folder)
}

/**
 * Builds the deck in a temporary folder, calls `use` with it, then deletes it.
 *
 * @param args options for `slidev build`, or `--single-file`
 */
export async function withBuiltDeck(args: string[], use: (folder: string) => void | Promise<void>): Promise<void> {
  mkdirSync(CACHE, { recursive: true })
  const folder = mkdtempSync(join(CACHE, 'deck-'))
  const remove = (): void => rmSync(folder, { recursive: true, force: true })
  process.once('exit', remove)
  try {
    await buildTo(folder, args)
    await use(folder)
  } finally {
    process.off('exit', remove)
    remove()
  }
}

/**
 * Writes the deck as one HTML file.
 *
 * @param destination a file name, or a folder whose other files are left alone
 * @param args options for `slidev build`
 */
export async function writeSingleFile(destination: string, args: string[] = []): Promise<void> {
  await withBuiltDeck([...args, '--single-file'], folder => {
    const file = /\.html?$/i.test(destination) ? destination : join(destination, 'index.html')
    mkdirSync(dirname(file), { recursive: true })
    copyFileSync(join(folder, 'index.html'), file)
  })
}

/**
 * Builds the deck into `--out` or `dist/`, which a failed or interrupted build leaves unchanged.
 *
 * @param args options for `slidev build`, or `--single-file`
 * @returns in a public build, the other files of `--out`
 * @throws Error if one of those holds a private cue
 */
export async function buildDeck(args: string[]): Promise<Problem[]> {
  const { out, 'single-file': isSingleFile, 'with-pdfs': hasPdfs } = splitOptions(args, OPTIONS).values
  const destination = resolve(ROOT, out ?? DIST)
  let otherFiles: string[] = []
  if (out !== undefined && isSingleFile) {
    await writeSingleFile(destination, args)
    // The folder may be anyone's desktop, so only the place of an earlier site's scripts is searched.
    otherFiles = listFiles(join(destination, 'assets')).map(file => `assets/${file}`)
  } else {
    if ([resolve(ROOT), join(ROOT, 'public')].includes(destination))
      throw new Error('--out désigne vos sources : choisissez un dossier à part, comme exports/site.')
    await withBuiltDeck(args, async folder => {
      if (hasPdfs) await addPdfs(folder)
      await addPreviews(folder)
      if (!isSingleFile) recordBuild(folder)
      if (destination === DIST) emptyDist()
      otherFiles = replaceBuild(folder, destination)
    })
  }
  const leftovers = await checkLeftovers(out ?? DIST, otherFiles, ROOT)
  const errors = leftovers.filter(({ fatal }) => fatal)
  if (errors.length > 0) throw new Error(listProblems(errors).join('\n'))
  return leftovers
}

/** Keeps `.git`, as Vite does: `dist/` may be a checkout of a publishing branch. */
function emptyDist(): void {
  const oldEntries = existsSync(DIST) ? readdirSync(DIST).filter(name => name !== '.git') : []
  for (const name of oldEntries) rmSync(join(DIST, name), { recursive: true, force: true })
}

async function main(): Promise<void> {
  exitWithNpm()
  const args = applyDeckOptions()
  await withProgress('Vérification des diapositives', checkDeck)
  const leftovers = await withProgress('Construction', () => buildDeck(args))
  console.log('La présentation est construite.')
  const output = splitOptions(args, OPTIONS).values.out ?? 'dist/'
  const warning = await closingLines(output, 'npm run build -- --public', { args, leftovers })
  if (warning) console.log(warning)
}

if (import.meta.main) await runMain(main)
