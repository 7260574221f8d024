/** The durations that the talk assumes (`scenarios/durees.yaml`), and their use in scenarios and texts as `$name`. */
import * as v from 'valibot'
import { spanText } from '../kernel/durations.ts'
import { parseDuration } from '../kernel/parse-duration.ts'
import { dayMicros, fields, micros } from '../kernel/schema.ts'
import { SECOND, type Micros } from '../kernel/time.ts'
import type { Scenario } from '../run/scenario.ts'
import { DEFAULT_BOOT_DURATION, type PlatformDescription } from '../worlds/platform/description.ts'
import { isFields } from './merge.ts'

const TOO_SHORT = 'doit être une durée d’au moins une seconde, comme « 90s » ou « 5min »'
const duration = dayMicros(SECOND, TOO_SHORT)

export const durationsSchema = v.pipe(
  fields({
    decision: duration,
    restore: duration,
    commands: duration,
    vmStart: micros(SECOND, TOO_SHORT),
    appFailover: v.optional(duration),
    appRestore: v.optional(duration),
    backupAge: duration,
    backupInterval: duration,
  }),
  v.forward(
    v.check(({ backupAge, backupInterval }) => backupAge < backupInterval, 'doit rester sous « backupInterval »'),
    ['backupAge'],
  ),
)

export type Durations = v.InferOutput<typeof durationsSchema>

/** For a file written before these durations existed. */
export const DEFAULT_DURATIONS = { appFailover: 8 * 60 * SECOND, appRestore: 353 * 60 * SECOND }

const TEXT_FIELDS = ['title', 'cue', 'label', 'question', 'text']

/** Writes each `$name` of a text as a French duration. Other names are left as they are. */
export function fillText(text: string, durations: Durations): string {
  return text.replace(/\$\w+/g, reference => {
    const value = valueOf(reference, durations)
    return value === null ? reference : spanText(value)
  })
}

/** Replaces the references in a scenario's data: by words in its texts, and by a duration with its unit elsewhere. */
export function fillData(value: unknown, durations: Durations, field = ''): unknown {
  if (Array.isArray(value)) return value.map(item => fillData(item, durations))
  if (isFields(value))
    return Object.fromEntries(Object.entries(value).map(([name, child]) => [name, fillData(child, durations, name)]))
  if (typeof value !== 'string' || !value.includes('$')) return value
  if (TEXT_FIELDS.includes(field)) return fillText(value, durations)
  const sum = sumOf(value, durations)
  return sum === null ? value : `${sum}us`
}

/** Gives `vmStart` to each VM without `boot`. The simulator's default stays implicit, so no revision changes. */
export function withVmStart(scenario: Scenario, { vmStart }: Durations): Scenario {
  const description = scenario.description as Partial<PlatformDescription>
  if (!description.vms || vmStart === DEFAULT_BOOT_DURATION) return scenario
  return { ...scenario, description: { ...description, vms: description.vms.map(vm => ({ boot: vmStart, ...vm })) } }
}

/** Evaluates "$backupAge - 1min", down to zero at most. Null if a term is not a duration. */
function sumOf(expression: string, durations: Durations): Micros | null {
  let sum = 0
  for (const signedTerm of expression.split(/(?=[+-])/)) {
    const term = signedTerm.replace(/^[+-]/, '').trim()
    const value = valueOf(term, durations) ?? parseDuration(term)
    if (value === null) return null
    sum += signedTerm.startsWith('-') ? -value : value
  }
  return Math.max(0, sum)
}

function valueOf(reference: string, durations: Durations): Micros | null {
  return Object.entries(durations).find(([name]) => `$${name}` === reference)?.[1] ?? null
}
