import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { stating } from '../../tests/support/stating.ts'
import { parseJson } from './json-file.ts'
import { formatPosition } from './text-file.ts'

const valueOrError = (text: string) => {
  const parsed = parseJson(text)
  return parsed.ok ? parsed.value : parsed.error.replaceAll('\u00a0', ' ')
}

it.each([
  ['{"a": 1,}', { a: 1 }],
  ['[1, 2, ]', [1, 2]],
  ['// why\r\n{"a": /* [ " */ 1}', { a: 1 }],
  ["{'a': 'l\\'eau \"vive\"'}", { a: 'l\'eau "vive"' }],
  ['{“a” : “l’été”, ‘b’: ‘l’été’}', { a: 'l’été', b: 'l’été' }],
  ['{"a": True, "b": FALSE, "c": None}', { a: true, b: false, c: null }],
  ['\ufeff{\u00a0"a": "\u00a0"}', { a: '\u00a0' }],
])('accepts the non-standard JSON %s', (text, value) => {
  expect(valueOrError(text)).toEqual(value)
})

it.each([
  ['', [1, 1, 'manque', 'valeur']],
  ['{\n  "a": 1\n  "b": 2\n}', [3, 3, 'manque', 'virgule']],
  ['{"a" 1}', [1, 6, 'manque', 'deux-points']],
  ['{"a":\r\n0,5}', [2, 3, 'nombre', 'point', 'virgule']],
  ['{"a": [1,2', [1, 11, 'manque', 'crochet']],
  ['{a: 1}', [1, 2, 'a', 'nombre', 'texte', 'guillemets']],
  ['{"a": "x\n"}', [1, 7, 'texte', 'fermé']],
  ['{"a": "C:\\dir"}', [1, 7, 'texte', '\\']],
  ['{}\n{}', [2, 1, 'continue']],
])('rejects %j with a position and a cause', (text, facts) => {
  expect(valueOrError(text)).toEqual(stating('JSON', ...facts))
})

it('locates a value, or its parent when it is missing', () => {
  const parsed = parseJson('{\n  // why\n  "story": [\n    { "plus": 1, },\n    { "plus": 2 }\n  ]\n}')
  if (!parsed.ok) throw new Error(parsed.error)
  expect([['story', 1, 'plus'], ['story', 1, 'cue'], ['seed'], []].map(parsed.locate).map(formatPosition)).toEqual([
    'ligne 5, colonne 7',
    'ligne 5, colonne 5',
    'ligne 1, colonne 1',
    'ligne 1, colonne 1',
  ])
})

it('agrees with JSON.parse when comments and trailing commas are added', () => {
  const noise = fc.constantFrom('', ' ', '\r\n', '// "it’s" [\n', "/* {' */", '\u00a0', '\ufeff')
  fc.assert(
    fc.property(
      fc.jsonValue({ maxDepth: 4 }),
      fc.array(noise, { minLength: 1, maxLength: 8 }),
      fc.boolean(),
      (value, noises, hasTrailingComma) => {
        let i = 0
        // Insert whitespace or a comment at the start of every line.
        const text = JSON.stringify(value, null, 1).replaceAll(/\n */g, () => `\n${noises[i++ % noises.length]}`)
        expect(
          valueOrError(
            noises[0] + (hasTrailingComma ? text.replaceAll(/(["\d}\]el])(\n[^\n]*[\]}])$/g, '$1,$2') : text),
          ),
        ).toEqual(JSON.parse(JSON.stringify(value)))
      },
    ),
    { seed: 20, numRuns: 1_000 },
  )
})

it('rejects huge malformed input without overflowing the stack', () => {
  const deep = '['.repeat(1_000_000)
  for (const text of [
    deep,
    `"\n${deep}`,
    `'${deep}`,
    `{a${deep}`,
    `/*${deep}`,
    `//\n${deep}`,
    `“${deep}`,
    '‘’ '.repeat(100_000),
    '“'.repeat(100_000),
    '/*'.repeat(100_000),
  ])
    expect(typeof valueOrError(text)).toBe('string')
})
