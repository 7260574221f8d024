/** Formats simulated time in French: seconds below two minutes, then minutes, hours and days. */
import { longText } from '../sim/run/french.ts'

export { longText, spanText } from '../sim/run/french.ts'

const SECOND = 1_000_000
export const LONG_FORMAT_THRESHOLD = 120 * SECOND

const thousandths = new Intl.NumberFormat('fr-FR', { minimumFractionDigits: 3, maximumFractionDigits: 3 })
const hundredths = new Intl.NumberFormat('fr-FR', { maximumFractionDigits: 2 })

/** An instant, from µs: "1,208 s", then "12 min 30 s", "9 h 55", "4 j 18 h"; no-break spaces. */
export const clockText = (at: number): string =>
  at < LONG_FORMAT_THRESHOLD ? `${thousandths.format(at / SECOND)}\u00A0s` : longText(at)

const tenths = new Intl.NumberFormat('fr-FR', { minimumFractionDigits: 1, maximumFractionDigits: 1 })

/** Like `clockText`, with one decimal for large displays: "1,2 s". */
export const briefText = (at: number): string =>
  at < LONG_FORMAT_THRESHOLD ? `${tenths.format(at / SECOND)}\u00A0s` : longText(at)

/** Formats an axis tick on a whole second: "12 s", "2 min", "1 h 30". */
export const tickText = (at: number): string => (at < LONG_FORMAT_THRESHOLD ? `${at / SECOND}\u00A0s` : longText(at))

export const latencyText = (latency: number): string => `${hundredths.format(latency / 1_000)}\u00A0ms`
