/**
 * Tests `--cut MINUTES`, which makes a shorter talk. A slide with `cut: N` is left out at N minutes or fewer. Below, A
 * has no `cut:`, B has 45, D has 30, and C and D are imported by a slide with 20.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { createDeck } from '../../tests/support/deck-files.ts'
import { selectCut, selectedCut } from './cut.ts'
import { readDeck } from './deck.ts'

afterEach(() => vi.unstubAllEnvs())

it.each([
  [undefined, 'ABCD'],
  [50, 'ABCD'],
  [45, 'ACD'],
  [40, 'ACD'],
  [30, 'AC'],
  [20, 'A'],
])('--cut %s keeps the slides %s', async (cut, titles) => {
  const root = mkdtempSync(join(tmpdir(), 'deck-cut-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  writeFileSync(join(root, 'slides.md'), '# A\n\n---\ncut: 45\n---\n# B\n\n---\nsrc: ./page.md\ncut: 20\n---\n')
  writeFileSync(join(root, 'page.md'), '# C\n\n---\ncut: 30min\n---\n# D\n')
  expect((await readDeck(root, cut)).slides.map(({ title }) => title).join('')).toBe(titles)
})

it('keeps the slides that have neither “cut” nor “optional”, even if they do not fit', async () => {
  const slides = ['# A', '---\nminutes: 20\n---\n# B', '---\nminutes: 1\ncut: 9\n---\n# C', '---\nminutes: 1\n---\n# D']
  const deck = await readDeck(createDeck({ 'slides.md': slides.join('\n\n') }), 20)
  expect(deck.slides.map(({ title }) => title).join('')).toBe('ABD')
})

it('accepts only a number of minutes', () => {
  vi.stubEnv('DECK_CUT', '')
  for (const text of ['', '0', '-5', 'court']) expect(() => selectCut(text)).toThrow('nombre de minutes')
  selectCut('30min')
  expect(selectedCut()).toBe(30)
})

it.each([
  [undefined, 'a long end'],
  [45, 'a long middle end'],
  [21, 'a long middle end'],
  [20, 'a short end'],
])('--cut %s says “%s”', async (cut, said) => {
  const root = mkdtempSync(join(tmpdir(), 'deck-cut-'))
  onTestFinished(() => rmSync(root, { recursive: true }))
  const note = 'a [max 20]short[/max][min 21]long\n\n[max 45]middle[/max][/min] end'
  writeFileSync(join(root, 'slides.md'), `# A\n\n<!--\n${note}\n-->\n`)
  expect((await readDeck(root, cut)).slides[0].note?.replaceAll(/\s+/g, ' ')).toBe(said)
})
