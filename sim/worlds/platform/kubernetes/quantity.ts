/** Kubernetes resource quantities: "500m", "1.5", "16Gi", "1e3". */
import type { Quantity } from './api-types.ts'

export const QUANTITY_PATTERN = /^(\d+(?:\.\d*)?|\.\d+)(?:([KMGTPE])i|([numkMGTPE])|[eE]([+-]?\d{1,2}))?$/

const EXPONENTS: Readonly<Record<string, number>> = { n: -9, u: -6, m: -3, k: 3, M: 6, G: 9, T: 12, P: 15, E: 18 }

/** The `scale` that turns cores into millicores. */
export const MILLI_SCALE = 3

/** Returns the quantity times 10^scale, rounded up as Kubernetes does. */
export function parseQuantity(quantity: Quantity, scale = 0): number {
  const match = QUANTITY_PATTERN.exec(quantity)
  if (match === null) throw new Error(`"${quantity}" is not a Kubernetes quantity`)
  const [, digits, binarySuffix, decimalSuffix, exponent = '0'] = match
  // Scaled as text: in floating point, 2.007 * 1000 is above 2007 and would round up.
  let value = Number(`${digits}e${scale + (EXPONENTS[decimalSuffix] ?? Number(exponent))}`)
  if (binarySuffix !== undefined) for (let i = 'KMGTPE'.indexOf(binarySuffix); i >= 0; i--) value *= 1024
  return Math.ceil(value)
}
