/**
 * Valibot helpers that validate untrusted data and report the first error as one French sentence. Custom checks carry
 * equivalent JSON Schema metadata, so that the published schema rejects the same input. Anything but a tree of plain
 * values (cycles, class instances, prototype keys) is rejected before a schema sees it.
 */
import * as v from 'valibot'
import { DAY, HOUR, type Micros } from './time.ts'

export const DEPTH_LIMIT = 16
export const VALUE_LIMIT = 100_000
const PATH_LIMIT = 80

/** The first error ("« sites.0 » doit être un objet"), or null. `rootName` labels a top-level error. */
export function firstIssue(schema: v.GenericSchema, candidate: unknown, rootName: string): string | null {
  return firstValidationErrorWithPath(schema, candidate, rootName)?.message ?? null
}

export function firstValidationErrorWithPath(
  schema: v.GenericSchema,
  candidate: unknown,
  rootName: string,
): { readonly path: readonly { readonly key: unknown }[]; readonly message: string } | null {
  const nonPlain = findNonPlain(candidate, [], { remaining: VALUE_LIMIT })
  if (nonPlain)
    return {
      path: nonPlain.path.map(key => ({ key })),
      message: formatError(nonPlain.path.join('.'), nonPlain.problem, rootName),
    }
  const result = v.safeParse(schema, candidate, { abortEarly: true })
  if (result.success) return null
  const [issue] = result.issues
  // Missing and unknown fields carry the message of their parent object, which would mislead.
  const problem =
    issue.received === 'undefined' ? 'manque' : issue.expected === 'never' ? 'n’est pas un champ connu' : issue.message
  return { path: issue.path ?? [], message: formatError(v.getDotPath(issue) ?? '', problem, rootName) }
}

export function formatError(path: string, problem: string, rootName: string): string {
  const printablePath =
    [...path.slice(0, PATH_LIMIT)].map(c => (PRINTABLE.test(c) ? c : '\ufffd')).join('') +
    (path.length > PATH_LIMIT ? '…' : '')
  return `${printablePath === '' ? rootName : `« ${printablePath} »`} ${problem}`
}

interface NonPlainValue {
  readonly path: readonly string[]
  readonly problem: string
}

/** Keys that allow prototype pollution. */
const RESERVED_KEYS = ['__proto__', 'constructor', 'prototype']

function findNonPlain(value: unknown, path: readonly string[], budget: { remaining: number }): NonPlainValue | null {
  if (--budget.remaining < 0) return { path: [], problem: `compte plus de ${VALUE_LIMIT} valeurs` }
  if (typeof value === 'function' || typeof value === 'symbol' || typeof value === 'bigint')
    return { path, problem: 'n’est pas une donnée' }
  if (typeof value !== 'object' || value === null) return null
  if (path.length >= DEPTH_LIMIT) return { path, problem: `est imbriqué à plus de ${DEPTH_LIMIT} niveaux` }
  const isArray = Array.isArray(value)
  const keys = Object.keys(value)
  if (isArray ? keys.length !== value.length : !isPlain(value)) return { path, problem: 'n’est pas une donnée simple' }
  for (const key of keys) {
    if (RESERVED_KEYS.includes(key)) return { path: [...path, key], problem: 'n’est pas un champ connu' }
    const nonPlain = findNonPlain((value as Record<string, unknown>)[key], [...path, key], budget)
    if (nonPlain) return nonPlain
  }
  return null
}

/** An object literal, of this realm or another (a structured clone's), or one without a prototype. */
function isPlain(value: object): boolean {
  const prototype = Object.getPrototypeOf(value) as object | null
  return prototype === null || (Object.getPrototypeOf(prototype) === null && Object.hasOwn(prototype, 'isPrototypeOf'))
}

/**
 * Excludes control characters, lone surrogates and bidirectional overrides (U+202A–E, U+2066–9), which could disguise a
 * name.
 */
const PRINTABLE = /^[^\u0000-\u001f\u007f-\u009f\u202a-\u202e\u2066-\u2069\ud800-\udfff]*$/u

/** A string of `min` to `max` characters, counted in code points as in JSON Schema. */
export function text(max: number, min: 0 | 1 = 1, allowed = PRINTABLE) {
  return v.pipe(
    v.string('doit être un texte'),
    v.minLength(min, 'ne peut pas être vide'),
    v.check(
      value => value.length <= max || (value.length <= 2 * max && [...value].length <= max),
      `dépasse ${max} caractères`,
    ),
    v.check(value => allowed.test(value), 'contient un caractère invisible'),
    v.metadata({ maxLength: max, pattern: allowed.source }),
  )
}

interface ErrorWording {
  /** Unit named when a number is expected, such as "µs". */
  readonly unit?: string
  readonly typeMessage?: string
  readonly below?: string
  readonly above?: string
}

export function integer(
  min: number,
  max: number,
  { unit = '', below: minMessage = '', above: maxMessage = '' }: ErrorWording = {},
) {
  const typeMessage = `doit être un nombre entier${unit === '' ? '' : ` de ${unit}`}`
  const defaultMinMessage =
    min === 0 ? 'ne peut pas être négatif' : min === 1 ? 'doit être positif' : `doit être d’au moins ${min}`
  return v.pipe(
    v.number(typeMessage),
    v.integer(typeMessage),
    v.minValue(min, minMessage || defaultMinMessage),
    v.maxValue(max, maxMessage || `dépasse ${groupDigits(max)}`),
  )
}

export function groupDigits(n: number): string {
  return String(n).replace(/\B(?=(\d{3})+$)/g, ' ')
}

/** Maximum duration of a setting, µs: it must fit a 32-bit random draw. */
const MAX_SETTING = HOUR
/** Maximum duration of a story's step or of a daily period, µs. */
const MAX_PERIOD = DAY

/** A duration or an instant in integer µs, at most an hour. */
export function micros(min = 0, minMessage = '') {
  return duration(min, MAX_SETTING, minMessage, 'dépasse une heure')
}

/** A duration or an instant in integer µs, at most a day. */
export function dayMicros(min = 0, minMessage = '') {
  return duration(min, MAX_PERIOD, minMessage, 'dépasse un jour')
}

/** A time since the start of a run, in integer µs. A story that waits for a nightly backup lasts more than a day. */
export const runTime = () => duration(0, 7 * DAY, '', 'dépasse une semaine')

/** `isDuration` tells `normalize` to accept a text with a unit, such as "500ms". `$comment` is for the JSON Schema. */
function duration(min: number, max: number, minMessage: string, maxMessage: string) {
  const schema: v.GenericSchema<Micros> = integer(min, max, { unit: 'µs', below: minMessage, above: maxMessage })
  return Object.assign(v.pipe(schema, v.metadata({ $comment: 'µs' })), { isDuration: true })
}

export const optionalBoolean = v.optional(v.boolean('doit être vrai ou faux'))

export function fraction() {
  return v.pipe(
    v.number('doit être un nombre'),
    v.minValue(0, 'doit aller de 0 à 1'),
    v.maxValue(1, 'doit aller de 0 à 1'),
  )
}

export function list<F extends v.GenericSchema>(
  item: F,
  min: number,
  max: number,
  { typeMessage = 'doit être une liste', below: minMessage = 'est vide', above: maxMessage = '' }: ErrorWording = {},
) {
  return v.pipe(
    v.array(item, typeMessage),
    v.minLength(min, minMessage),
    v.maxLength(max, maxMessage || `compte plus de ${max} éléments`),
  )
}

/** An object with only these fields. If all of them are optional, wrap it in `rejectArrays`. */
export function fields<E extends v.ObjectEntries>(entries: E) {
  return v.strictObject(entries, 'doit être un objet')
}

/** Rejects arrays, which valibot would accept as an object with no required field. */
export function rejectArrays<F extends v.GenericSchema<object>>(schema: F) {
  return v.pipe(
    v.custom<v.InferInput<F> & object>(value => !Array.isArray(value), 'doit être un objet'),
    schema,
  )
}

export const optionalFields = <E extends v.ObjectEntries>(entries: E) => v.optional(rejectArrays(fields(entries)))

/** The data that a schema accepts. */
export type DataOf<Schema extends v.GenericSchema> = DeepReadonly<v.InferOutput<Schema>>

type DeepReadonly<T> = T extends number ? T : { readonly [Key in keyof T]: DeepReadonly<T[Key]> }

export type ActionSchemas = Readonly<Record<string, v.GenericSchema>>
