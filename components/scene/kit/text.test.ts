import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { fitText, wrapTerminalLines, measureText } from './text.ts'

it('tries wrapping first, then a smaller font, then truncation', () => {
  const text = 'control-plane-paris1'
  expect(fitText(text, { size: 24, width: 200, lines: 2 })).toEqual({ size: 24, lines: ['control-plane-', 'paris1'] })
  expect(fitText(text, { size: 24, width: 200 }).lines).toEqual([text])
  expect(fitText(text, { size: 24, width: 80 }).lines[0]).toMatch(/^con.*….*is1$/)
})

it('never exceeds the width or the number of lines', () => {
  const options = fc.record({
    size: fc.integer({ min: 16, max: 60 }),
    width: fc.integer({ min: 40, max: 400 }),
    lines: fc.integer({ min: 1, max: 3 }),
    mono: fc.boolean(),
  })
  fc.assert(
    fc.property(fc.string({ maxLength: 60, size: 'max' }), options, (text, fit) => {
      const { size, lines } = fitText(text, fit)
      expect(lines.length).toBeLessThanOrEqual(fit.lines)
      for (const line of lines) expect(measureText(line, size, fit.mono)).toBeLessThanOrEqual(fit.width)
    }),
    { seed: 1 },
  )
})

it('wraps a long command under its prompt, and leaves alone the lines that fit', () => {
  const fitting = [{ text: '  attributes: zone', kind: 'changed' }, { text: '' }] as const
  const command = { text: 'etcdutl snapshot restore sauvegarde.db', kind: 'command' } as const
  expect(wrapTerminalLines([command, ...fitting], 500, 20)).toEqual([
    { text: 'etcdutl snapshot restore', kind: 'command' },
    { text: '  sauvegarde.db', kind: 'output' },
    ...fitting,
  ])
})

it('leaves out a separator where it breaks the line', () => {
  for (const width of [105, 140])
    expect(fitText('C · Nantes · éteint', { size: 21, width, lines: 2 }).lines).toEqual(['C · Nantes', 'éteint'])
})
