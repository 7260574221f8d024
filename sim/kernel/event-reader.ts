/** Lets an invariant follow the events of one kind as they are recorded. */
import { readFields, type EventFields } from './event-table.ts'
import { codeAt, firstRetainedRow, rowAt } from './trace.ts'
import type { EventType, Kernel } from './world.ts'

/** Returns a function that lists the events of one kind recorded since its previous call. */
export function followEvents<Fields extends EventType['fields']>(event: { readonly fields: Fields }, code: number) {
  let row = 0
  return ({ trace }: Kernel) => {
    const events: EventFields<Fields[number][0]>[] = []
    for (row = Math.max(row, firstRetainedRow(trace)); row < trace.count; row++)
      if (codeAt(trace, row) === code) events.push(readFields(event, rowAt(trace, row).fields))
    return events
  }
}
