import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { privateCueWarning } from './warning.ts'

afterEach(() => vi.unstubAllEnvs())

const CUE = 'Bonjour. [privé] Respirer. [/privé]'

it.each([
  { note: CUE, warns: true },
  { note: 'Bonjour. [Privé] Respirer.', warns: true },
  { note: `[si absente]${CUE}[/si]`, warns: true },
  { note: 'Bonjour.\n', warns: false },
  { note: CUE, isPublic: '1', warns: false },
  { note: CUE, args: ['--without-notes'], warns: false },
])('warns only of a build that holds a cue: %j', async ({ note, isPublic, args, warns }) => {
  const root = mkdtempSync(join(tmpdir(), 'cues-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  writeFileSync(join(root, 'slides.md'), `# A\n\n---\n\n# B\n\n<!--\n${note}\n-->\n`)
  vi.stubEnv('DECK_PUBLIC', isPublic)
  const warning = await privateCueWarning('dist/', 'the remedy', args, root)
  expect(warning).toMatch(warns ? /dist\/.*the remedy$/ : /^$/)
})
