/**
 * A scenario step can wait for an event, such as `{ event: 'role-changed', where: { to: 'leader' } }`. The trace stores
 * events as rows of numbers, so this module compiles the names in such a condition to numbers.
 */
import { suggestName } from '../kernel/nearest-name.ts'
import type { TraceRow } from '../kernel/trace.ts'
import type { AnyWorld } from '../kernel/world.ts'
import type { Wait } from './scenario.ts'

export interface EventMatcher {
  readonly code: number
  /** Field position and the number it must hold. */
  readonly fields: readonly (readonly [position: number, value: number])[]
}

/** Throws if the condition names an unknown event, field or value. */
export function compileEventMatcher(world: AnyWorld, state: unknown, condition: Wait): EventMatcher {
  const [event = '', eventNames] = [condition.event, world.eventTypes.map(({ name }) => name)]
  const code = eventNames.indexOf(event)
  if (code < 0) throw new Error(`l’événement « ${event} » n’existe pas${suggestName(event, eventNames)}`)
  const eventType = world.eventTypes[code]
  const fieldNames = eventType.fields.map(([name]) => name)
  const fields = Object.entries(condition.where ?? {}).map(([name, value]) => {
    const position = fieldNames.indexOf(name)
    if (position < 0)
      throw new Error(`l’événement « ${event} » n’a pas de champ « ${name} »${suggestName(name, fieldNames)}`)
    const labels = world.valueLabels(state, eventType.fields[position][1])
    const encodedValue = typeof value === 'number' ? value : labels ? labels.indexOf(value) : -1
    if (encodedValue < 0 && typeof value === 'string')
      throw new Error(`« ${value} » n’est pas une valeur de « ${name} »${suggestName(value, labels ?? [])}`)
    return [position, encodedValue] as const
  })
  return { code, fields }
}

export function matchesEvent(matcher: EventMatcher, { code, fields }: TraceRow): boolean {
  return code === matcher.code && matcher.fields.every(([position, value]) => fields[position] === value)
}
