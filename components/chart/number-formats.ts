/** French number formats for charts, with no-break spaces. */

const decimals = (digits: number) =>
  new Intl.NumberFormat('fr-FR', { minimumFractionDigits: digits, maximumFractionDigits: digits })
const [noDecimal, oneDecimal, twoDecimals] = [0, 1, 2].map(decimals)

export const secondsText = (ms: number): string => `${twoDecimals.format(ms / 1_000)}\u00A0s`

const atMostOneDecimal = new Intl.NumberFormat('fr-FR', { maximumFractionDigits: 1 })

export const millisText = (ms: number): string =>
  ms >= 1_000 ? secondsText(ms) : `${(ms < 10 ? atMostOneDecimal : noDecimal).format(ms)}\u00A0ms`

export const percentText = (share: number): string => `${noDecimal.format(share * 100)}\u00A0%`

/** Formats a fraction: "66,6 %". Uses two decimals near 1 to avoid rounding up to 100 %. */
export const shareText = (share: number): string =>
  `${(share === 1 ? noDecimal : share > 0.999 ? twoDecimals : oneDecimal).format(share * 100)}\u00A0%`

/** In whole hours, or whole minutes under an hour. */
export function downtimeText(minutes: number): string {
  return minutes >= 60 ? `${noDecimal.format(minutes / 60)}\u00A0h` : `${noDecimal.format(minutes)}\u00A0min`
}

export const countText = (n: number): string => noDecimal.format(n)
