/**
 * Tests the trace: a packed log with one row per event, and a running hash. `checkpointOf` captures its position and
 * hash state (a checkpoint), from which `resumeTrace` resumes.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { countForSuite } from '../../tests/support/amount.ts'
import {
  codeAt,
  createTrace,
  firstRetainedRow,
  hashOf,
  checkpointOf,
  firstRetainedRowAfter,
  record,
  recordLong,
  rowAt,
  resumeTrace,
  type Trace,
} from './trace.ts'

fc.configureGlobal({ seed: 20_261_120 })

type Row = readonly [at: number, code: number, ...fields: number[]]

/** Records any number of fields. `recordLong` delegates short rows to `record`. */
function write(trace: Trace, at: number, code: number, fields: readonly number[]): void {
  const [a, b, c, d, e, f, g, h, i, j] = Array.from({ length: 10 }, (_, n) => fields[n] ?? 0)
  recordLong(trace, at, code, a, b, c, d, e, f, g, h, i, j)
}

function traceOf(rows: readonly Row[], retainedRows = Infinity): Trace {
  const trace = createTrace(retainedRows)
  for (const [at, code, ...fields] of rows) write(trace, at, code, fields)
  return trace
}
const hash = (rows: readonly Row[]) => hashOf(checkpointOf(traceOf(rows)))

const int32 = fc.integer({ min: -0x8000_0000, max: 0x7fff_ffff })
const rowArbitrary: fc.Arbitrary<Row> = fc.tuple(
  fc.integer({ min: 0, max: 1e12 }),
  fc.nat(60),
  ...new Array<typeof int32>(10).fill(int32),
)
/** In order of time, as they are recorded. */
const rowsArbitrary = fc
  .array(rowArbitrary, { minLength: 1, maxLength: 20 })
  .map(list => list.sort((a, b) => a[0] - b[0]))

describe('the trace’s hash', () => {
  it('is the same for the same rows', () => {
    fc.assert(
      fc.property(rowsArbitrary, list => {
        expect(hash(list)).toBe(hash(structuredClone(list)))
      }),
    )
  })

  it('changes when any value of any row changes', () => {
    fc.assert(
      fc.property(
        rowsArbitrary,
        fc.nat(19),
        fc.nat(11),
        fc.integer({ min: 1, max: 1000 }),
        (list, randomIndex, column, increment) => {
          const i = randomIndex % list.length
          // Column 0 is the time. When it changes, shift the later rows too, to keep time increasing.
          const changed = list.map(
            (values, rowIndex) =>
              values.map((n, position) =>
                position === column && (rowIndex === i || (position === 0 && rowIndex > i)) ? n + increment : n,
              ) as unknown as Row,
          )
          expect(hash(changed)).not.toBe(hash(list))
        },
      ),
      { numRuns: 500 },
    )
  })

  it('changes when rows are swapped, added or removed', () => {
    const [a, b]: Row[] = [
      [10, 1, 1, 2],
      [10, 1, 2, 1],
    ]
    const hashes = [[], [a], [b], [a, b], [b, a], [a, a], [a, b, a]].map(list => hash(list))
    expect(new Set(hashes).size).toBe(7)
  })

  it('has no collision among rows that differ little', () => {
    const hashes = new Set<string>()
    const start = checkpointOf(createTrace())
    const instantCount = countForSuite(3, 20)
    for (let at = 0; at < instantCount; at++) {
      for (let code = 0; code < 30; code++) {
        for (let field = 0; field < 10; field++) {
          for (let value = 1; value <= 10; value++) {
            const fields = new Array<number>(10).fill(0)
            fields[field] = value
            const trace = resumeTrace(start)
            write(trace, at, code, fields)
            hashes.add(hashOf(checkpointOf(trace)))
          }
        }
      }
    }
    expect(hashes.size).toBe(instantCount * 30 * 10 * 10)
  })

  it('covers instants beyond 32 bits', () => {
    expect(hash([[0x1_0000_0000, 1]])).not.toBe(hash([[0, 1]]))
  })

  it('has pinned values across JavaScript engines and versions', () => {
    expect(hash([])).toBe('23bbd071d086ee00')
    expect(
      hash([
        [1, 2, 3],
        [1_000_000, 5, -1, 0, 7, 0, 0, 0, 0, 0, 0, 9],
      ]),
    ).toBe('b66fb5d5f858891f')
  })
})

describe('a trace that keeps only the last rows', () => {
  it('has the same hash and count as one that keeps all, however many rows', () => {
    for (const count of [0, 1, 4095, 4096, 4097, 10_000]) {
      const list: Row[] = Array.from({ length: count }, (_, i) => [i * 3, i % 7, i, -i])
      const [fullTrace, boundedTrace] = [traceOf(list), traceOf(list, 4096)]
      expect(checkpointOf(boundedTrace)).toEqual(checkpointOf(fullTrace))
    }
  })

  it('still has the last 4,096', () => {
    const list: Row[] = Array.from({ length: 5000 }, (_, i) => [i, 1, i])
    const trace = traceOf(list, 4096)
    expect(rowAt(trace, 4999)).toMatchObject({ rowIndex: 4999, at: 4999, fields: expect.arrayContaining([4999]) })
    expect(rowAt(trace, 5000 - 4096).at).toBe(5000 - 4096)
    expect(firstRetainedRow(trace)).toBeLessThanOrEqual(5000 - 4096)
    expect(() => rowAt(trace, firstRetainedRow(trace) - 1)).toThrow('is not kept any more')
    expect(() => rowAt(trace, 5000)).toThrow('is not written yet')
  })

  it('uses constant memory', () => {
    const allocatedWords = (count: number) => {
      const trace = traceOf(
        Array.from({ length: count }, (_, i) => [i, 1, i, i, i]),
        4096,
      )
      return trace.pages.reduce((sum, page) => sum + page.words.length, trace.currentPage.length)
    }
    expect(allocatedWords(60_000)).toBe(allocatedWords(6_000))
  })
})

describe('a trace', () => {
  it('returns each row as written, padded with zeros', () => {
    const shortRowArbitrary = rowArbitrary.chain(values =>
      fc.integer({ min: 2, max: 12 }).map(n => values.slice(0, n) as unknown as Row),
    )
    fc.assert(
      fc.property(fc.array(shortRowArbitrary, { minLength: 1, maxLength: 20 }), list => {
        list.sort((a, b) => a[0] - b[0])
        const trace = traceOf(list)
        list.forEach(([at, code, ...fields], rowIndex) => {
          const paddedFields = Array.from({ length: 10 }, (_, i) => fields[i] ?? 0)
          expect(rowAt(trace, rowIndex)).toEqual({ rowIndex, at, code, fields: paddedFields })
          expect(codeAt(trace, rowIndex)).toBe(code)
        })
      }),
    )
  })

  it('can be read while it is written, in any order', () => {
    const trace = createTrace(Infinity)
    for (let i = 0; i < 3000; i++) {
      record(trace, i * 700_000, i % 9, i)
      if (i % 7 === 0) expect(rowAt(trace, i).at).toBe(i * 700_000)
      if (i % 11 === 0) expect(rowAt(trace, i >> 1).fields[0]).toBe(i >> 1)
    }
  })

  it('packs rows: few fields take few words', () => {
    const trace = traceOf(Array.from({ length: 512 }, (_, i) => [i, 1, 7, 0, 0]))
    // A page holds 512 rows. Each takes a header and one field, because trailing zeros are not stored.
    expect(trace.pages[0].usedWords).toBe(512 * 2)
  })

  it('retains all rows across pages when unbounded', () => {
    const trace = traceOf(Array.from({ length: 9000 }, (_, i) => [i, 2, i]))
    expect([0, 4095, 4096, 8999].map(rowIndex => rowAt(trace, rowIndex).fields[0])).toEqual([0, 4095, 4096, 8999])
  })

  it('finds the first row after an instant', () => {
    const trace = traceOf([
      [10, 0],
      [20, 0],
      [20, 1],
      [30, 0],
    ])
    expect([0, 10, 19, 20, 25, 30, 99].map(at => firstRetainedRowAfter(trace, at))).toEqual([0, 1, 1, 3, 3, 4, 4])
  })

  it('resumes from a checkpoint with the same row numbers and hash', () => {
    const list: Row[] = Array.from({ length: 40 }, (_, i) => [i, i, i])
    const resumed = resumeTrace(checkpointOf(traceOf(list.slice(0, 17))))
    for (const [at, code, field] of list.slice(17)) record(resumed, at, code, field)
    expect(checkpointOf(resumed)).toEqual(checkpointOf(traceOf(list)))
    expect(rowAt(resumed, 20).at).toBe(20)
    expect(firstRetainedRowAfter(resumed, 25)).toBe(26)
    expect(() => rowAt(resumed, 16)).toThrow('is not kept any more')
  })

  it('resumes from a mid-page checkpoint across several pages', () => {
    const list: Row[] = Array.from({ length: 3000 }, (_, i) => [i * 3, i % 60, i])
    const resumed = resumeTrace(checkpointOf(traceOf(list.slice(0, 700))), Infinity)
    for (const [at, code, field] of list.slice(700)) record(resumed, at, code, field)
    for (let rowIndex = 700; rowIndex < 3000; rowIndex++)
      expect(rowAt(resumed, rowIndex)).toMatchObject({ rowIndex, at: rowIndex * 3, code: rowIndex % 60 })
  })
})
