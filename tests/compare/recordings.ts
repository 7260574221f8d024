import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { requireCase } from './command.ts'

/** The `NAME.json` files of a folder. Each holds a plan and what the real program did, but no simulator result. */
export function openRecordings<R extends { plan: { name: string } }>(folder: URL, format: (recording: R) => string) {
  const fileOf = (name: string) => new URL(`${name}.json`, folder)
  const listRecordings = () =>
    readdirSync(folder)
      .filter(file => file.endsWith('.json'))
      .map(file => file.slice(0, -'.json'.length))
      .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  function readRecording(name: string): R {
    requireCase(name, listRecordings())
    return JSON.parse(readFileSync(fileOf(name), 'utf8')) as R
  }
  const writeRecording = (recording: R) => writeFileSync(fileOf(recording.plan.name), format(recording))
  return { listRecordings, readRecording, writeRecording }
}
