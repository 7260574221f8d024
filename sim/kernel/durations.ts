/**
 * Formats every time and duration that the project shows, in French, with no-break spaces. A function takes
 * microseconds, unless its name ends with another unit. `Intl` is not used, because its output depends on the engine.
 */
import { DAY, HOUR, MINUTE, MS, SECOND, type Micros, type Millis, type Seconds } from './time.ts'

/** Instants are written in seconds up to this time, then like durations. */
export const LONG_FORMAT_THRESHOLD: Micros = 2 * MINUTE

/** "2,5 s", "5 min 50 s", "9 h 05", "4 j 18 h": to a tenth of a second below a minute. */
export function spanText(span: Micros): string {
  const rounded = roundTo(span, SECOND / 10)
  return rounded < MINUTE ? `${shortDecimal(rounded, SECOND, 1)}\u00A0s` : twoUnitsText(rounded)
}

/** To the nearest multiple of `step`. */
export const roundedSpanText = (span: Micros, step: Micros): string => spanText(roundTo(span, step))

/** To the nearest second. */
export const spanTextOfMs = (ms: Millis): string => roundedSpanText(ms * MS, SECOND)

/** Like `spanText`, but never in hours: "40 s", "5 min 40 s", "65 min". */
export function spanTextOfSeconds(seconds: Seconds): string {
  const [minutes, rest] = [Math.floor(seconds / 60), seconds % 60]
  if (minutes === 0) return spanText(rest * SECOND)
  return rest === 0 ? `${minutes}\u00A0min` : `${minutes}\u00A0min\u00A0${spanText(rest * SECOND)}`
}

/** Whole seconds, rounded down, for a count that advances on screen. */
export const elapsedText = (span: Micros): string => spanText(span - (span % SECOND))

/** As the worlds' events write it: "2,5 ms", "1500 ms". */
export const millisText = (span: Micros, maxDecimals = 1): string => `${shortDecimal(span, MS, maxDecimals)}\u00A0ms`

/** "0,25 ms", "1 500 ms". */
export const latencyText = (latency: Micros, maxDecimals = 2): string =>
  groupThousands(millisText(latency, maxDecimals))

/** "2,5 ms", then "1,5 s", "90 s". */
export const delayText = (delay: Micros): string =>
  delay < SECOND ? millisText(delay) : `${shortDecimal(delay, SECOND, 1)}\u00A0s`

/** "3,66 ms", "201 ms", "1,2 s", "2 min 30 s". */
export function responseTimeText(span: Micros): string {
  if (span >= MINUTE) return spanText(span)
  if (span >= SECOND) return briefText(span)
  return span < 10 * MS ? millisText(span, 2) : millisText(span, 0)
}

/** A study's result: "2,3 ms", "63 ms", "1,37 s". */
export const measureTextOfMs = (ms: Millis): string =>
  ms >= 1_000 ? secondsTextOfMs(ms) : latencyText(ms * MS, ms < 10 ? 1 : 0)

/** "0,85 s", "1,26 s". */
export const secondsTextOfMs = (ms: Millis): string => `${decimal(ms * MS, SECOND, 2)}\u00A0s`

/** A year's downtime, in whole hours, or whole minutes under an hour: "53 min", "175 h". */
export const downtimeTextOfMinutes = (minutes: number): string =>
  minutes >= 60 ? groupThousands(`${Math.round(minutes / 60)}\u00A0h`) : `${Math.round(minutes)}\u00A0min`

/** An instant: "1,208 s", then "12 min 30 s", "9 h 55", "4 j 18 h". */
export const clockText = (at: Micros): string => instantText(at, decimal(at, SECOND, 3))

/** An instant for large displays: "1,2 s". */
export const briefText = (at: Micros): string => instantText(at, decimal(at, SECOND, 1))

/** An instant without trailing zeros, for axis ticks, inputs and file names: "12 s", "3,5 s", "2 min". */
export const tickText = (at: Micros): string => instantText(at, shortDecimal(at, SECOND, 3))

/** The talk's timer: "51:00", "−1:05". Fractions of a second are dropped. */
export function timerTextOfSeconds(seconds: Seconds): string {
  const wholeSeconds = Math.floor(Math.abs(seconds))
  const sign = seconds < 0 && wholeSeconds > 0 ? '−' : ''
  return `${sign}${Math.floor(wholeSeconds / 60)}:${String(wholeSeconds % 60).padStart(2, '0')}`
}

const groupThousands = (text: string) => text.replace(/\d(?=(\d{3})+\D)/g, '$&\u202F')

const roundTo = (span: Micros, step: Micros): Micros => Math.round(span / step) * step

const instantText = (at: Micros, secondsDigits: string) =>
  at < LONG_FORMAT_THRESHOLD ? `${secondsDigits}\u00A0s` : twoUnitsText(at)

/** Rounds before `toFixed`, which would round some halves down. */
const decimal = (span: Micros, unit: Micros, decimals: number) =>
  (roundTo(span, unit / [1, 10, 100, 1_000][decimals]) / unit).toFixed(decimals).replace('.', ',')

const shortDecimal = (span: Micros, unit: Micros, maxDecimals: number) =>
  decimal(span, unit, maxDecimals).replace(/,0*$|(,\d*?)0+$/, '$1')

/** The two largest units, rounded down. The second is left out when it is zero. */
function twoUnitsText(span: Micros): string {
  const count = (unit: Micros, within = Infinity) => Math.floor((span % within) / unit)
  const join = (major: string, minor: number, minorText: string) => (minor === 0 ? major : `${major}\u00A0${minorText}`)
  const [days, hours, minutes, seconds] = [count(DAY), count(HOUR, DAY), count(MINUTE, HOUR), count(SECOND, MINUTE)]
  if (days > 0) return join(`${days}\u00A0j`, hours, `${hours}\u00A0h`)
  if (hours > 0) return join(`${hours}\u00A0h`, minutes, String(minutes).padStart(2, '0'))
  return join(`${minutes}\u00A0min`, seconds, `${seconds}\u00A0s`)
}
