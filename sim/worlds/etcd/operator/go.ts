/**
 * Parsing and formatting that match Go's standard library, whose output appears in etcdctl's messages: strconv errors,
 * time.ParseDuration, time.Duration.String and %q.
 */

type ParseResult<T> = { readonly value: T } | { readonly error: string }

/** Quotes a string like Go's `%q`. */
export const quote = (text: string) => JSON.stringify(text)
const strconvError = (goFunction: string, text: string, reason: string) => ({
  error: `strconv.${goFunction}: parsing ${quote(text)}: ${reason}`,
})

/** strconv.ParseInt (or ParseUint) in base ten. Beyond 2^53 - 1 it is out of range here. */
export function parseInteger(text: string, unsigned = false): ParseResult<number> {
  const goFunction = unsigned ? 'ParseUint' : 'ParseInt'
  if (!(unsigned ? /^\d+$/ : /^[+-]?\d+$/).test(text)) return strconvError(goFunction, text, 'invalid syntax')
  const value = Number(text)
  return Number.isSafeInteger(value)
    ? { value: value === 0 ? 0 : value }
    : strconvError(goFunction, text, 'value out of range')
}

/** strconv.ParseInt in base sixteen, used for lease ids. */
export function parseHex(text: string): ParseResult<number> {
  if (!/^[0-9a-f]+$/i.test(text)) return strconvError('ParseInt', text, 'invalid syntax')
  const value = Number.parseInt(text, 16)
  return Number.isSafeInteger(value) ? { value } : strconvError('ParseInt', text, 'value out of range')
}

const TRUE_SPELLINGS = ['1', 't', 'T', 'true', 'TRUE', 'True']
const FALSE_SPELLINGS = ['0', 'f', 'F', 'false', 'FALSE', 'False']

export function parseBool(text: string): ParseResult<boolean> {
  if (TRUE_SPELLINGS.includes(text)) return { value: true }
  return FALSE_SPELLINGS.includes(text) ? { value: false } : strconvError('ParseBool', text, 'invalid syntax')
}

/** Go's duration units in µs; nanoseconds are not modelled. */
const MICROS_BY_UNIT: Readonly<Record<string, number>> = {
  us: 1,
  µs: 1,
  ms: 1_000,
  s: 1_000_000,
  m: 60_000_000,
  h: 3_600_000_000,
}
/** A day: longer than any run. */
const MAX_DURATION_US = 86_400_000_000

/** time.ParseDuration: "5s", "1m30s", "1.5s"; µs. */
export function parseDuration(text: string): ParseResult<number> {
  if (text === '0') return { value: 0 }
  const parts = [...text.matchAll(/(\d+(?:\.\d*)?|\.\d+)([a-zµ]*)/g)]
  if (parts.length === 0 || parts.map(p => p[0]).join('') !== text)
    return { error: `time: invalid duration ${quote(text)}` }
  let totalUs = 0
  for (const [, amount, unit] of parts) {
    if (unit === '') return { error: `time: missing unit in duration ${quote(text)}` }
    if (!Object.hasOwn(MICROS_BY_UNIT, unit))
      return { error: `time: unknown unit ${quote(unit)} in duration ${quote(text)}` }
    totalUs += Number(amount) * MICROS_BY_UNIT[unit]
  }
  return totalUs <= MAX_DURATION_US
    ? { value: Math.round(totalUs) }
    : { error: `time: invalid duration ${quote(text)}` }
}

/** time.Duration.String of a whole number of µs: "845µs", "1.2ms", "5.001s", "1m0.5s". */
export function formatDuration(micros: number): string {
  if (micros === 0) return '0s'
  if (micros < 1_000) return `${micros}µs`
  if (micros < 1_000_000) return `${micros / 1_000}ms`
  const minutes = Math.floor(micros / 60_000_000)
  const seconds = `${(micros - minutes * 60_000_000) / 1_000_000}s`
  if (minutes === 0) return seconds
  return minutes < 60 ? `${minutes}m${seconds}` : `${Math.floor(minutes / 60)}h${minutes % 60}m${seconds}`
}
