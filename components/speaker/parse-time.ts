/** Parses the times typed in the timer form. */

const DAY_MS = 86_400_000

/** Accepts « 37:20 », « 37 », « 37 min 20 », « 1 h 02 » and « −2:00 ». Returns null for invalid text. */
export function parseRemainingSeconds(text: string): number | null {
  // Captures the sign, hours, minutes and seconds. A digit is an hour only before « h » or before two colons.
  const match = /^([-−–]?)(?=\d)(?:(\d)(?:h|:(?=\d+:)))?(\d{1,3})?(?:(?:min|mn|m|[:.'’])(?:([0-5]\d)s?)?)?$/.exec(
    compact(text),
  )
  if (!match) return null
  const [hours, minutes, seconds] = match.slice(2).map(part => Number(part ?? 0))
  return (match[1] ? -1 : 1) * (3600 * hours + 60 * minutes + seconds)
}

/** Reads « 14:05 », « 14h05 » or « 14 h » as the epoch ms nearest to `now`. Returns null for invalid text. */
export function parseTimeOfDay(text: string, now: number): number | null {
  const match = /^([01]?\d|2[0-3])(?:[h:.]?([0-5]\d)|h)?$/.exec(compact(text))
  if (!match) return null
  const today = new Date(now).setHours(Number(match[1]), Number(match[2] ?? 0), 0, 0)
  return today - DAY_MS * Math.round((today - now) / DAY_MS)
}

const compact = (text: string): string => text.replaceAll(/\s/g, '').toLowerCase()
