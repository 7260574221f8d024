/**
 * Tables as etcdctl prints them (olekukonko/tablewriter v0): headers in capitals and centred, cells
 * to the right, texts of more than 30 characters wrapped at blanks; sizes as go-humanize writes them.
 */

/** tablewriter's MAX_ROW_WIDTH. */
const WRAP_WIDTH = 30

export function formatTable(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const cells = rows.map(row => row.map(wrapText))
  const widths = header.map((title, column) =>
    Math.max(title.length, ...cells.flatMap(row => row[column].map(line => line.length))),
  )
  const border = `+${widths.map(w => '-'.repeat(w + 2)).join('+')}+`
  const line = (texts: readonly string[]) => `|${texts.map(text => ` ${text} `).join('|')}|`
  const body = cells.flatMap(row => {
    const height = Math.max(...row.map(cell => cell.length))
    return Array.from({ length: height }, (_, lineIndex) =>
      line(row.map((cell, column) => (cell[lineIndex] ?? '').padStart(widths[column]))),
    )
  })
  const headerLine = line(header.map((title, column) => centre(title.toUpperCase(), widths[column])))
  // Real etcdctl prints the bottom border even when there are no rows.
  return [border, headerLine, border, ...body, border]
}

function centre(text: string, width: number): string {
  const left = Math.floor((width - text.length) / 2)
  return `${' '.repeat(left)}${text}`.padEnd(width)
}

/** Wraps at spaces to 30 columns (or the longest word), minimizing the sum of squared gaps. */
function wrapText(text: string): string[] {
  if (text.length <= WRAP_WIDTH) return [text]
  const words = text.split(/\s+/).filter(word => word !== '')
  const limit = Math.max(WRAP_WIDTH, ...words.map(word => word.length))
  // Per word: the cost of wrapping from there, and where the first line ends. The last line's gap is free.
  const bestBreaks: { cost: number; end: number }[] = []
  for (let i = words.length - 1; i >= 0; i--) {
    let width = -1
    bestBreaks[i] = { cost: Infinity, end: i + 1 }
    for (let end = i + 1; end <= words.length; end++) {
      width += words[end - 1].length + 1
      if (width > limit) break
      const gap = limit - width
      const cost = end === words.length ? 0 : gap * gap + bestBreaks[end].cost
      if (cost < bestBreaks[i].cost) bestBreaks[i] = { cost, end }
    }
  }
  const lines: string[] = []
  for (let i = 0; i < words.length; i = bestBreaks[i].end) lines.push(words.slice(i, bestBreaks[i].end).join(' '))
  return lines
}

const BYTE_UNITS = ['B', 'kB', 'MB', 'GB', 'TB']

/** humanize.Bytes: "9 B", "20 kB", "1.8 MB"; powers of a thousand. */
export function formatBytes(bytes: number): string {
  if (bytes < 10) return `${bytes} B`
  let power = 0
  let unit = 1
  while (power < BYTE_UNITS.length - 1 && bytes >= unit * 1_000) {
    power++
    unit *= 1_000
  }
  const tenths = Math.floor((bytes / unit) * 10 + 0.5)
  return `${tenths < 100 ? (tenths / 10).toFixed(1) : roundHalfToEven(tenths)} ${BYTE_UNITS[power]}`
}

/** Rounds half to even, like Go's `%.0f`: 205 tenths give 20, so an empty database prints as "20 kB". */
function roundHalfToEven(tenths: number): number {
  const whole = Math.floor(tenths / 10)
  const remainder = tenths % 10
  return remainder > 5 || (remainder === 5 && whole % 2 === 1) ? whole + 1 : whole
}
