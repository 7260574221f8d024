/** Fits text without a browser, so that slides, exports and tests get the same layout. */
import { textWidth } from '../../../core/drawing/text-width.ts'
import type { TerminalLine } from '../../../core/drawing/terminal-line.ts'
import type { Box } from './layout.ts'
import type { Tone } from '../../../core/drawing/tones.ts'

export interface OutcomeLine {
  readonly text: string
  readonly tone?: Tone
  readonly size?: number
  readonly regular?: boolean
}

interface FitOptions {
  readonly size: number
  readonly width: number
  readonly lines?: number
  readonly mono?: boolean
}

/** Text that does not fit at this size is cut. */
export const MIN_SIZE = 16
/** 12 px on an upright phone, where a canvas of `PORTRAIT_WIDTH` takes the whole screen. */
export const MIN_PHONE_SIZE = 20
export const PROMPT_WIDTH = 32
const MONO_ADVANCE_EM = 0.632

export const measureText = (text: string, size: number, mono = false): number =>
  mono ? [...text].length * size * MONO_ADVANCE_EM : textWidth(text, size)

export const fitsUncut = (text: string, width: number, lines = 1) =>
  wrapWords(text, lines, line => measureText(line, MIN_SIZE) <= width) !== null

export function fitText(text: string, { size, width, lines = 1, mono }: FitOptions): { size: number; lines: string[] } {
  const fitsAt = (candidateSize: number) => (line: string) => measureText(line, candidateSize, mono) <= width
  if (width === Infinity || fitsAt(size)(text)) return { size, lines: [text] }
  const smallest = Math.min(size, MIN_SIZE)
  for (let candidateSize = Math.floor(size); candidateSize >= smallest; candidateSize--) {
    const rows = wrapWords(text, lines, fitsAt(candidateSize))
    if (rows) return { size: candidateSize, lines: rows }
  }
  const fits = fitsAt(smallest)
  const rows = wrap([...text], fits)
  if (rows.length > lines) {
    // The end is kept, since it tells `worker-01` from `worker-02`.
    const [reversed] = wrap([...text].reverse(), part => fits(lines > 1 ? `…${part}` : `${part}…${part}`))
    const end = [...reversed].reverse().join('')
    const [start] = wrap([...rows[lines - 1]], part => fits(`${part}…${end}`))
    rows[lines - 1] = fits(`${start}…${end}`) ? `${start}…${end}` : `…${end}`
  }
  return { size: smallest, lines: rows.slice(0, lines) }
}

/** Breaks lines at spaces so that they fit `width` at `size`. Continuations are indented. */
export function wrapTerminalLines(lines: readonly TerminalLine[], width: number, size: number): TerminalLine[] {
  return lines.flatMap(({ text, kind }) => {
    const rows: string[] = []
    // Only the first row of a command has a prompt.
    const fits = (row: string) =>
      measureText(row, size, true) <= width - (kind === 'command' && rows.length === 1 ? PROMPT_WIDTH : 0)
    for (const word of text.match(/\s*\S+/g) ?? ['']) {
      if (rows.length === 0) rows.push(word)
      else if (fits(rows.at(-1) + word)) rows[rows.length - 1] += word
      else rows.push(`  ${word.trimStart()}`)
    }
    return rows.map((row, i) => ({ text: row, kind: i > 0 && kind === 'command' ? 'output' : kind }))
  })
}

/** Gives each line the y of its middle, centring the block in the box. */
export function stackLines<T extends { readonly size: number }>(lines: readonly T[], box: Box): (T & { y: number })[] {
  const total = lines.reduce((sum, { size }) => sum + size, 0)
  const gap = Math.min(16, (box.height - total) / (lines.length + 1))
  let top = box.y + (box.height - total - gap * (lines.length - 1)) / 2
  return lines.map(line => {
    const y = top + line.size / 2
    top += line.size + gap
    return { ...line, y }
  })
}

/** Null if the text does not fit without cutting a word. */
function wrapWords(text: string, lines: number, fits: (line: string) => boolean): string[] | null {
  const rows = wrap(lines === 1 ? [text] : text.split(/(?<=[ -])/), fits)
  return rows.length <= lines && rows.every(fits) ? rows : null
}

function wrap(pieces: readonly string[], fits: (line: string) => boolean): string[] {
  // A line break replaces a separator.
  const trim = (row: string) => row.trimEnd().replace(/ ·$/, '')
  const rows = ['']
  for (const piece of pieces) {
    const last = rows.length - 1
    if (rows[last] === '' || fits(trim(rows[last] + piece))) rows[last] += piece
    else rows.push(piece)
  }
  return rows.map(trim)
}
