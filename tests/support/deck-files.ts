/** Small decks on disk, for the checks that read files. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { onTestFinished } from 'vitest'

export type Files = Record<string, string | Buffer>

export function write(root: string, files: Files): string {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
  return root
}

export function createDeck(files: Files): string {
  const root = mkdtempSync(join(tmpdir(), 'deck-outline-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  return write(root, files)
}
