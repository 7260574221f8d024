/** Asks each command for its help, in a copy of the project that has a site and a slide that cannot be read. */
import { realpathSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { listFiles } from '../../scripts/deck/files.ts'
import { runCommand } from '../release/commands.ts'
import { createDeck, write } from '../support/deck-files.ts'
import { copyProject } from '../support/project.ts'

function createProject(): string {
  const root = realpathSync(createDeck({}))
  copyProject(root, createDeck({ 'slides.md': '---\ntitle: [\n---\n' }))
  return write(root, { 'dist/index.html': 'Le site.', 'private/site/index.html': 'Le vôtre.' })
}

const datesOf = (root: string) =>
  listFiles(root, { ignore: ['node_modules'] }).map(file => `${file} ${statSync(join(root, file)).mtimeMs}`)

const OWN_WORDS = {
  'start': '--no-build',
  'dev': '--remote',
  'build': '--with-pdfs',
  'export': '--format',
  'outline': '--speech',
  'archive': 'scénarios',
  'schemas': 'Mermaid',
  'sim': '--seed',
  'reference': 'docs/reference',
  'known-code': 'known-code',
}

it('prints each command’s own help, and changes nothing', async () => {
  const root = createProject()
  const before = datesOf(root)
  for (const [name, word] of Object.entries(OWN_WORDS)) {
    const lines = [
      [name, '--help'],
      [name, '--cut', 'court', '-h'],
    ]
    const results = await Promise.all(lines.map(line => runCommand(line, { cwd: root })))
    expect(results, name).toEqual(lines.map(() => ({ out: expect.stringContaining(word), err: '', exit: 0 })))
  }
  expect(datesOf(root)).toEqual(before)
})
