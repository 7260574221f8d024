/** Several text files in one, like Go's txtar: each file follows a line `-- path --`. */
import { createHash } from 'node:crypto'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'

type TextByPath = Record<string, string>

const HEADER = /^-- (.+) --\n/m

/** @throws Error if a file would not come back unchanged */
export function formatArchive(files: TextByPath): string {
  const sections = Object.entries(files).map(([path, text]) => {
    if (text !== '' && !text.endsWith('\n')) throw new Error(`${path} does not end with a line break.`)
    if (HEADER.test(text)) throw new Error(`${path} has a line that would start another file.`)
    return `-- ${path} --\n${text}`
  })
  return sections.join('')
}

/** What precedes the first file is a comment. */
export function parseArchive(archive: string): TextByPath {
  const [, ...parts] = archive.split(HEADER)
  const files: TextByPath = {}
  for (let i = 0; i < parts.length; i += 2) files[parts[i]] = parts[i + 1]
  return files
}

/** Returns a temporary folder with the archive's files. All test processes share it, so copy it before any change. */
export function unpackArchive(archivePath: string): string {
  const archive = readFileSync(archivePath, 'utf8')
  const hash = createHash('sha256').update(archivePath).update(archive).digest('hex').slice(0, 12)
  const folder = join(realpathSync(tmpdir()), `deck-archive-${hash}`)
  // Each file is checked, because the system deletes old temporary files one by one.
  for (const [name, text] of Object.entries(parseArchive(archive))) {
    const path = join(folder, name)
    if (!existsSync(path) || readFileSync(path, 'utf8') !== text) writeAtomically(path, text)
  }
  return folder
}

/** Another process may be reading the file. */
function writeAtomically(path: string, text: string): void {
  const staging = mkdtempSync(join(tmpdir(), 'deck-unpacking-'))
  writeFileSync(join(staging, 'file'), text)
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 })
  renameSync(join(staging, 'file'), path)
  rmSync(staging, { recursive: true })
}
