/**
 * Fingerprints of what feeds a build and of what it wrote. An outdated deck on stage is worse than a needless build,
 * so every file counts unless it is listed here.
 */
import { createHash, type Hash } from 'node:crypto'
import { readdirSync, readFileSync, realpathSync, statSync, type Stats } from 'node:fs'
import { dirname, join } from 'node:path'
import process from 'node:process'
import { outsideFiles } from './outside-files.ts'

/** What the project's commands, Git and the system write. Paths start at the project's folder. */
const NOT_AN_INPUT =
  /^\/(?:\.git|dist|private\/site|(?:exports|private)\/deux-sites-trois-voix[^/]*|[^/]+\.log|node_modules\/\.(?:cache|slidev|vite|vite-temp))$|\/\.DS_Store$/

/** `dist/` may be a checkout of a publishing branch. */
const NOT_AN_OUTPUT = /^\/\.git$|\/\.DS_Store$/

/** By prefix, because each terminal has variables of its own, such as its window's number. */
const BUILD_VARIABLE = /^(?:DECK|SLIDEV|VITE|NODE|BROWSERSLIST)(?:_|$)/i

/** The folder of an installed package. */
const PACKAGE = /\/node_modules\/(?:@[^/]+\/)?[^/@][^/]*$/

/** The files that can name another one. */
const SOURCE_FILE = /\.(?:md|ya?ml|json[c5]?|vue|html|css|[cm]?[jt]s)$/i

/** A larger file, such as a video, is recognised by its size and dates. */
const MAX_READ_BYTES = 20e6

/**
 * Covers the project's files, the files outside it that they name, the installed packages, Node, the options and the
 * environment.
 *
 * @param args options of the build
 */
export function inputFingerprint(root: string, args: string[], env = process.env): string {
  const variables = Object.entries(env).filter(([name]) => BUILD_VARIABLE.test(name))
  const hash = createHash('sha256').update(JSON.stringify([root, process.version, args, variables.sort()]))
  const named = new Set<string>()
  const add = (file: string, stats: Stats): void => {
    const content = addFile(hash, file, stats)
    if (!content || !SOURCE_FILE.test(file)) return
    for (const other of outsideFiles(content.toString(), dirname(file), root)) named.add(other)
  }
  for (const { path, stats } of walk(root, NOT_AN_INPUT)) {
    // Installing a package sets its `mtime`. Its `ctime` changes whenever another project links to it.
    if (path.includes('/node_modules/')) hash.update(`${path}\0${stats.size}\0${stats.mtimeMs}\0`)
    else add(join(root, path), stats)
  }
  // The set grows during the loop, since these files can name others.
  for (const file of named) add(file, statSync(file))
  return hash.digest('hex')
}

export function outputFingerprint(folder: string): string {
  const hash = createHash('sha256')
  for (const { path, stats } of walk(folder, NOT_AN_OUTPUT)) addFile(hash, join(folder, path), stats)
  return hash.digest('hex')
}

/** Returns the file's content, unless it is too large to read. */
function addFile(hash: Hash, file: string, { size, mtimeMs, ctimeMs }: Stats): Buffer | undefined {
  const content = size <= MAX_READ_BYTES ? readFileSync(file) : undefined
  hash.update(`${file}\0${size}\0`).update(content ?? `${mtimeMs}\0${ctimeMs}\0`)
  return content
}

/**
 * Yields the files under `root` in a fixed order, and follows links. Packages have tens of thousands of files, so
 * their `package.json` stands for them, unless they are linked to a folder that someone may edit.
 *
 * @param linkTargets the folders that links have led to on the way here, to stop at a loop
 */
function* walk(
  root: string,
  excluded: RegExp,
  folder = '',
  linkTargets: string[] = [],
): Generator<{ path: string; stats: Stats }> {
  const entries = readdirSync(root + folder, { withFileTypes: true })
  for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = `${folder}/${entry.name}`
    if (excluded.test(path)) continue
    const stats = statSync(root + path, { throwIfNoEntry: false })
    if (stats?.isFile()) yield { path, stats }
    if (!stats?.isDirectory()) continue
    const target = entry.isSymbolicLink() ? [realpathSync(root + path)] : []
    if (PACKAGE.test(path) && target.every(real => real.includes('node_modules'))) {
      const manifest = statSync(`${root}${path}/package.json`, { throwIfNoEntry: false })
      if (manifest) yield { path: `${path}/package.json`, stats: manifest }
    } else if (!linkTargets.includes(target[0])) yield* walk(root, excluded, path, [...linkTargets, ...target])
  }
}
