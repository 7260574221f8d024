/** Encodes text as a QR code (ISO/IEC 18004) drawn with a single SVG path. */
import { encode } from 'uqr'

/** Width of the quiet zone required by the standard, in modules. */
export const QUIET_ZONE = 4

export interface QrPath {
  /** Width and height in modules, the quiet zone included. */
  readonly size: number
  /** Path data of the dark modules, one unit each, with horizontal runs merged. */
  readonly d: string
}

/** Uses error correction level M, which tolerates about 15 % damage. */
export function qrPath(text: string): QrPath {
  const { size, data } = encode(text, { ecc: 'M', border: QUIET_ZONE })
  const rows = data.map((row, y) => {
    let d = ''
    for (let x = 0; x < size; x++) {
      if (!row[x]) continue
      const from = x
      while (row[x + 1]) x++
      d += `M${from} ${y}h${x - from + 1}v1h-${x - from + 1}z`
    }
    return d
  })
  return { size, d: rows.join('') }
}
