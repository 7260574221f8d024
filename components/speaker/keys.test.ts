import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { SHORTCUTS } from './keys.ts'

it('docs/orateurs/presenter.md lists every shortcut', () => {
  const guide = readFileSync(new URL('../../docs/orateurs/presenter.md', import.meta.url), 'utf8')
  const listed = guide
    .split('\n')
    .filter(line => line.startsWith('| `'))
    .flatMap(line => line.split('|')[1].match(/`[^`]+`/g) ?? [])
  expect(SHORTCUTS.flatMap(([names]) => names).filter(name => !listed.includes(`\`${name}\``))).toEqual([])
})
