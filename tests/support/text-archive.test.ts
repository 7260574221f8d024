import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { formatArchive, parseArchive, unpackArchive } from './text-archive.ts'

const FILES = { 'slides.md': '---\ntitle: Été\n---\n\n<!-- note -->\n\n', 'empty': '', 'pages/a b.md': '\n-- a\n' }

it('gives back each file unchanged', () => {
  expect(parseArchive(`A comment.\n${formatArchive(FILES)}`)).toEqual(FILES)
})

it.each(['no line break', 'a\n-- b --\n'])('refuses %j, which it would change', text => {
  expect(() => formatArchive({ 'a.md': text })).toThrow('a.md')
})

it('unpacks again a file that was deleted or changed', () => {
  const source = mkdtempSync(join(tmpdir(), 'deck-packed-'))
  const archive = join(source, 'deck.txtar')
  writeFileSync(archive, formatArchive(FILES))
  const folder = unpackArchive(archive)
  onTestFinished(() => [source, folder].forEach(each => rmSync(each, { recursive: true })))
  rmSync(join(folder, 'pages'), { recursive: true })
  writeFileSync(join(folder, 'slides.md'), 'changed')

  expect(unpackArchive(archive)).toBe(folder)
  for (const [name, text] of Object.entries(FILES)) expect(readFileSync(join(folder, name), 'utf8')).toBe(text)
})
