import { openRecordings } from '../recordings.ts'
import type { Outcome } from './observation.ts'
import type { Plan } from './plan.ts'

export interface Recording extends Outcome {
  readonly versions: { readonly kubernetes: string; readonly etcd: string }
  readonly plan: Plan
}

export const { listRecordings, readRecording, writeRecording } = openRecordings(
  new URL('recorded/', import.meta.url),
  formatRecording,
)

/** JSON with one line per field, and per checkpoint. */
export function formatRecording({ statuses, ...others }: Recording): string {
  const fields = Object.entries(others).map(([key, value]) => `  "${key}": ${JSON.stringify(value)},\n`)
  const checkpoints = statuses.map(status => `    ${JSON.stringify(status)}`)
  return `{\n${fields.join('')}  "statuses": [\n${checkpoints.join(',\n')}\n  ]\n}\n`
}
