import { expect, it } from 'vitest'
import { decodeText } from './decode-text.ts'
import { parseJson } from './json-file.ts'
import { parseYaml } from './yaml-file.ts'

const TEXT = 'cue: L’élu du cœur, à 3 €'
const WINDOWS_1252 = 'cue: L\x92\xe9lu du c\x9cur, \xe0 3 \x80'

it.each([
  ['UTF-8', Buffer.from(TEXT)],
  ['UTF-8 with a mark', Buffer.from(`\ufeff${TEXT}`)],
  ['UTF-16 LE', Buffer.from(`\ufeff${TEXT}`, 'utf16le')],
  ['UTF-16 BE', Buffer.from(`\ufeff${TEXT}`, 'utf16le').swap16()],
  ['Windows-1252', Buffer.from(WINDOWS_1252, 'latin1')],
])('decodes %s', (_, bytes) => {
  expect(decodeText(bytes)).toBe(TEXT)
})

it.each(['utf8', 'latin1'] as const)('decodes a single accent at the end of a long file, in %s', encoding => {
  expect(decodeText(Buffer.from(`${'a'.repeat(1e6)}é`, encoding)).slice(-2)).toBe('aé')
})

it('decodes an empty file', () => {
  expect(decodeText(new Uint8Array())).toBe('')
})

it.each([parseYaml, parseJson])('names the encoding of a UTF-16 file that has no byte order mark', parse => {
  const text = decodeText(Buffer.from('{ "seed": 1 }', 'utf16le'))
  expect(parse(text)).toMatchObject({ ok: false, error: expect.stringContaining('UTF-16') })
})
