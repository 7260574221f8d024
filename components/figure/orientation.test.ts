import { expect, it } from 'vitest'
import { wrapForPortrait } from './orientation.ts'

it('wraps a long command at a space, indents the rest and keeps a single prompt', () => {
  expect(wrapForPortrait([{ text: 'etcdutl snapshot restore sauvegarde.db', kind: 'command' }])).toEqual([
    { text: 'etcdutl snapshot restore', kind: 'command' },
    { text: '  sauvegarde.db', kind: 'output' },
  ])
})

it('leaves a short line as it is, with its spacing', () => {
  const lines = [{ text: '  a  b', kind: 'error' }] as const
  expect(wrapForPortrait(lines)).toEqual(lines)
})
