/** Parses and formats user-entered times such as "3,5", "3.5 s", "1 min 20", "1:20" and "2 j 3 h". */

const MICROS_PER_MS = 1_000
const UNITS: readonly (readonly [names: RegExp, micros: number])[] = [
  [/^(?:j|jours?|d)$/, 86_400_000 * MICROS_PER_MS],
  [/^(?:h|heures?)$/, 3_600_000 * MICROS_PER_MS],
  [/^(?:m|mn|min|minutes?|:|′|')$/, 60_000 * MICROS_PER_MS],
  [/^(?:s|sec|secondes?|″|")$/, 1_000 * MICROS_PER_MS],
  [/^(?:ms|millisecondes?)$/, MICROS_PER_MS],
]
/** Position of seconds in `UNITS`. */
const SECONDS_INDEX = 3

/** Returns µs, or null if invalid. A bare number is in seconds, or in the next smaller unit after another number. */
export function parseTime(text: string): number | null {
  // Drops a leading "t =" and the spaces that separate thousands.
  const normalized = text
    .toLowerCase()
    .replace(/^\s*t\s*=/, '')
    .replaceAll(/(\d)\s(?=\d{3}(?!\d))/g, '$1')
  // Each part is a number and an optional unit. Together they must cover the whole text.
  const parts = [...normalized.matchAll(/\s*(\d+(?:[.,]\d*)?|[.,]\d+)\s*([a-z:′″'"]*)/g)]
  if (parts.length === 0 || parts.map(([whole]) => whole).join('') !== normalized.trimEnd()) return null
  let unitIndex = SECONDS_INDEX - 1
  let sum = 0
  for (const [, number, name] of parts) {
    unitIndex =
      name === ''
        ? parts.length === 1
          ? SECONDS_INDEX
          : unitIndex + 1
        : UNITS.findIndex(([names]) => names.test(name))
    if (unitIndex < 0 || unitIndex >= UNITS.length) return null
    sum += Number(number.replace(',', '.')) * UNITS[unitIndex][1]
  }
  return Math.round(sum / MICROS_PER_MS) * MICROS_PER_MS
}
