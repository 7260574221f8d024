import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { stating } from '../../tests/support/stating.ts'
import { FILE_LIMIT, validateJsonLimits, validateFileSize } from './json.ts'

/** Counts the values of parsed data, containers included, and their nesting depth. */
function measure(value: unknown): { values: number; depth: number } {
  if (typeof value !== 'object' || value === null) return { values: 1, depth: 0 }
  const parts = Object.values(value).map(measure)
  return {
    values: parts.reduce((sum, part) => sum + part.values, 1),
    depth: 1 + Math.max(0, ...parts.map(part => part.depth)),
  }
}

it('counts the same values and depth as the parsed data has', () => {
  fc.assert(
    fc.property(fc.jsonValue(), fc.nat(20), fc.constantFrom(0, 1, 4), (inner, levels, indent) => {
      let value: unknown = inner
      for (let i = 0; i < levels; i++) value = i % 2 === 0 ? [value] : { 'a': value, '["': '\\' }
      const { values, depth } = measure(value)
      const json = JSON.stringify(value, null, indent)
      expect(validateJsonLimits(json, values)).toEqual(depth > 16 ? stating('imbriqué', 16) : null)
      if (depth <= 16) expect(validateJsonLimits(json, values - 1)).toContain('valeurs')
    }),
    { seed: 1, numRuns: 300 },
  )
})

it('leaves syntax errors to the parser', () => {
  for (const text of ['', '"', '"\\', '[', ']]]', '[1', '{"a":', '\u0000']) expect(validateJsonLimits(text)).toBeNull()
})

it('rejects an oversized file before reading it', () => {
  expect(validateFileSize(FILE_LIMIT)).toBeNull()
  expect(validateFileSize(3 * FILE_LIMIT + 1)).toEqual(stating('dépasse', 20, 'millions'))
  expect(validateJsonLimits(' '.repeat(FILE_LIMIT + 1))).toEqual(stating('dépasse', 20, 'millions'))
})

it('makes the CLI reject deep nesting without parsing it', () => {
  const folder = mkdtempSync(join(tmpdir(), 'json-'))
  const file = join(folder, 'nested.json')
  writeFileSync(file, '['.repeat(1_000_000))
  const { stderr, status } = spawnSync(process.execPath, ['sim/cli.ts', 'run', file], { encoding: 'utf8' })
  rmSync(folder, { recursive: true })
  expect(stderr).toEqual(stating(file, 'imbriqué', 16))
  expect(status).toBe(2)
})
