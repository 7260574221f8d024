/** French number formats for charts, with no-break spaces. */

const noDecimal = new Intl.NumberFormat('fr-FR', { maximumFractionDigits: 0 })

export const percentText = (share: number): string => `${noDecimal.format(share * 100)}\u00A0%`

export const countText = (n: number): string => noDecimal.format(n)
