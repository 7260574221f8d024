/** Parses the README of the etcd recordings, so that tests can compare its figures with the simulator's. */
import { readFileSync } from 'node:fs'
import { quantile } from '../../sim/check/statistics.ts'

interface DocumentedRow {
  readonly id: string
  /** The figure measured on a real etcd cluster. */
  readonly recorded: string
  /** The simulator's figure. */
  readonly simulated: string
  /** Id of a built-in scenario that shows the behaviour, if any. */
  readonly scenario: string | null
}

/** The rows of the etcd tables whose last cell is a behaviour id. */
export const documentedRows: readonly DocumentedRow[] = readFileSync(
  new URL('../../sim/worlds/etcd/recorded/README.md', import.meta.url),
  'utf8',
)
  .split('\n')
  .flatMap(line => {
    // | behaviour | recorded | simulated | `scenario` | `id` |, so the first and last cells are empty.
    const cells = line.split('|').map(cell => cell.trim())
    const id = /^`([a-z-]+)`$/.exec(cells.at(-2) ?? '')?.[1]
    return id === undefined
      ? []
      : [
          {
            id,
            recorded: cells[2],
            simulated: cells[3],
            scenario: /^`([a-z-]+)`$/.exec(cells.at(-3) ?? '')?.[1] ?? null,
          },
        ]
  })

/** A number as the document writes it: narrow spaces between thousands, a comma, one decimal below ten. */
export function formatFrenchNumber(value: number): string {
  const [integerPart, decimalPart] = (value < 10 ? value.toFixed(1) : value.toFixed(0)).split('.')
  return (
    integerPart.replace(/\B(?=(\d{3})+$)/g, '\u202F') +
    (decimalPart === undefined || decimalPart === '0' ? '' : `,${decimalPart}`)
  )
}

/** "p1 – median – p99" of what was measured. */
export function formatQuantiles(samples: readonly number[]): string {
  return [0.01, 0.5, 0.99].map(q => formatFrenchNumber(quantile(samples, q))).join(' – ')
}
