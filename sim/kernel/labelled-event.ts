/**
 * Converts a recorded event, stored as numbers, to the readable form that the CLI, the package API and trace files
 * output.
 */
import type { TraceRow } from './trace.ts'
import type { Engine } from './world.ts'

export interface LabelledEvent {
  readonly ms: number
  readonly event: string
  readonly [field: string]: string | number
}

export function labelEvent({ world, state }: Engine, { at, code, fields }: TraceRow): LabelledEvent {
  const event = world.eventTypes[code]
  const labelled = event.fields.map(([name, kind], i) => [
    name,
    world.valueLabels(state, kind)?.[fields[i]] ?? fields[i],
  ])
  return { ms: at / 1_000, event: event.name, ...Object.fromEntries(labelled) }
}
