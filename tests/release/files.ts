/** Reads the previous release's fixtures, and formats the new ones. */
import { readdirSync, readFileSync } from 'node:fs'
import { readFixture } from '../support/released/fixtures.ts'
import { RELEASES } from '../support/released/releases.ts'

/** Texts, by path in a release's folder. */
export type Files = Record<string, string>

export const FIXTURES_FOLDER = 'tests/support/released'
export const PREVIOUS_FOLDER = `${FIXTURES_FOLDER}/${RELEASES.at(-1)}`

export const readPreviousCases = <T>(name: string) => readFixture<T[]>(`${RELEASES.at(-1)}/${name}`)

export function readPreviousFiles(subfolder: string): Files {
  const paths = readdirSync(`${PREVIOUS_FOLDER}/${subfolder}`).map(name => `${subfolder}/${name}`)
  return Object.fromEntries(paths.map(path => [path, readFileSync(`${PREVIOUS_FOLDER}/${path}`, 'utf8')]))
}

/** One item per line, down to `depth` levels, so that `diff` can compare two releases. */
export const formatJson = (value: object, depth = 1): string => `${formatValue(value, depth)}\n`

function formatValue(value: unknown, depth: number): string {
  if (depth === 0 || typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (Array.isArray(value)) return `[\n${value.map(item => formatValue(item, depth - 1)).join(',\n')}\n]`
  const fields = Object.entries(value).map(([key, item]) => `${JSON.stringify(key)}:${formatValue(item, depth - 1)}`)
  return `{\n${fields.join(',\n')}\n}`
}
