/**
 * Compact binary encoding of the timed user actions (the log) in a share link. `write…` appends bytes; `read…` reads
 * them, and sets `reader.isMalformed` on malformed input.
 *
 * - An instant is one number: 2 × ms, plus 1 if a remainder follows (1 to 999 µs).
 * - An action is its index + 1 in the table of action shapes, then its values. A new shape is written as 0, then a
 * count, the type and the field names, and is added to the table.
 */
import type { Micros } from '../kernel/time.ts'
import { writeVarint, readVarint, type ByteReader } from './bytes.ts'
import { LOG_LIMIT } from '../run/limits.ts'
import { writeValue, readValue, readShape, type Tables } from './pack.ts'
import type { TimedAction } from '../run/run.ts'

/** `actions` holds action shapes (type, then field names), and grows with each new shape in a link. */
export interface LogTables extends Tables {
  readonly actions: (readonly string[])[]
}

export function writeInstant(bytes: number[], at: Micros): void {
  const ms = Math.floor(at / 1_000)
  writeVarint(bytes, 2 * ms + (at % 1_000 === 0 ? 0 : 1))
  if (at % 1_000 !== 0) writeVarint(bytes, at % 1_000)
}

export function readInstant(reader: ByteReader): Micros {
  const header = readVarint(reader)
  return Math.floor(header / 2) * 1_000 + (header % 2 === 0 ? 0 : readVarint(reader))
}

export function writeAction(bytes: number[], action: TimedAction['action'], tables: LogTables): void {
  const names = Object.keys(action).filter(name => name !== 'type' && action[name] !== undefined)
  const shapeIndex = tables.actions.findIndex(
    ([type, ...fieldNames]) =>
      type === action.type && fieldNames.length === names.length && fieldNames.every(name => names.includes(name)),
  )
  writeVarint(bytes, shapeIndex + 1)
  if (shapeIndex < 0) {
    const shape = [action.type, ...names]
    writeVarint(bytes, shape.length)
    for (const word of shape) writeValue(bytes, word, tables)
    tables.actions.push(shape)
  }
  const orderedNames = shapeIndex < 0 ? names : tables.actions[shapeIndex].slice(1)
  for (const name of orderedNames) writeValue(bytes, action[name], tables)
}

function readAction(reader: ByteReader, tables: LogTables): TimedAction['action'] {
  const [type, ...names] = readShape(reader, tables, tables.actions, 0)
  if (type === undefined) reader.isMalformed = true
  const entries = names.map(name => [name, readValue(reader, tables, 1)] as const)
  return { ...Object.fromEntries(entries), type: reader.isMalformed ? '' : type }
}

/**
 * Reads a count, then that many actions, each timed from the previous one (the first from `from`). Reads at most one
 * action over `LOG_LIMIT`, so that the caller can detect the excess.
 */
export function readLog(reader: ByteReader, tables: LogTables, from: Micros): TimedAction[] {
  const count = readVarint(reader)
  const log: TimedAction[] = []
  let at = from
  for (let i = 1; i <= Math.min(count, LOG_LIMIT + 1) && !reader.isMalformed; i++) {
    at += readInstant(reader)
    log.push({ at, id: `lien-${i}`, action: readAction(reader, tables) })
  }
  return log
}
