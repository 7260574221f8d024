/** Formats durations in French, in the unit that suits their size, with no-break spaces. */
import { SECOND, type Micros } from './time.ts'

const [MINUTE, HOUR, DAY] = [60, 3_600, 86_400]

/** "2,5 s", "5 min 50 s", "9 h 05", "4 j 18 h" from µs, to a tenth of a second below a minute. */
export function spanText(micros: Micros): string {
  const tenths = Math.round((micros * 10) / SECOND)
  if (tenths >= MINUTE * 10) return longText((tenths * SECOND) / 10)
  return `${Math.floor(tenths / 10)}${tenths % 10 === 0 ? '' : `,${tenths % 10}`}\u00A0s`
}

export function longText(micros: Micros): string {
  const seconds = Math.floor(micros / SECOND)
  if (seconds < HOUR) return formatTwoUnits(Math.floor(seconds / MINUTE), 'min', seconds % MINUTE, '\u00A0s')
  if (seconds < DAY)
    return formatTwoUnits(Math.floor(seconds / HOUR), 'h', Math.floor((seconds % HOUR) / MINUTE), '', 2)
  return formatTwoUnits(Math.floor(seconds / DAY), 'j', Math.floor((seconds % DAY) / HOUR), '\u00A0h')
}

const formatTwoUnits = (major: number, majorUnit: string, minor: number, minorSuffix: string, minorDigits = 1) =>
  `${major}\u00A0${majorUnit}${minor === 0 ? '' : `\u00A0${String(minor).padStart(minorDigits, '0')}${minorSuffix}`}`
