/**
 * The event log of a simulation. Each row is an instant, an event code and up to ten integer fields, described by the
 * world's event table. Recording builds no strings. Every row feeds a running hash that identifies the run.
 *
 * A row is packed into 32-bit words: a header (µs since the previous row, code, field count), then its fields without
 * trailing zeros. Rows are stored in pages of `PAGE_ROWS`. Old pages are evicted past the retention limit, unless
 * `pinnedFromRow` pins them; row numbers, instants and the hash still cover the whole run. Read rows with `rowAt` or
 * `codeAt`.
 */
import { countBelow } from './binary-search.ts'
import { mix } from './random.ts'
import type { Micros } from './time.ts'
import { hashChunk } from './trace-hash.ts'

const PAGE_ROWS = 512
const MAX_FIELDS = 10
/** Header layout, low bits first: field count (4), code (8), time since the previous row (20). */
const CODE_SHIFT = 4
const DELTA_SHIFT = 12
const MAX_DELTA = 0xf_ffff
/** Reserved code: the next two words hold an absolute instant. */
const ABSOLUTE_TIME_CODE = 0xff
export const MAX_CODES = ABSOLUTE_TIME_CODE
/** Page buffers are rounded up to this many words, so that an evicted buffer usually fits the next page. */
const BUFFER_STEP = 512
/** Worst case per row: a header, every field, and three words for an absolute instant. */
const PAGE_WORDS = PAGE_ROWS * (1 + MAX_FIELDS + 3)
const DEFAULT_RETAINED_ROWS = 4096

interface Page {
  /** Number of its first row. */
  readonly firstRow: number
  /** Instant of the row before it. */
  readonly baseTime: Micros
  /** May be longer than `usedWords`, because buffers are recycled. */
  readonly words: Int32Array
  readonly usedWords: number
}

interface PageIndex {
  firstRow: number
  baseTime: Micros
  /** Rows indexed so far; `wordsRead` counts the words consumed. */
  rowCount: number
  wordsRead: number
  readonly rowOffsets: Uint16Array
  readonly rowTimes: Float64Array
}

export interface Trace {
  /** Rows written since the run began, and the instant of the last. */
  count: number
  lastTime: Micros
  readonly pages: Page[]
  readonly maxPages: number
  /** Rows from this number on are never evicted. A single event may write thousands. */
  pinnedFromRow: number
  /** The page being written. `usedWords` are filled, of which `hashedWords` are already in the hash. */
  readonly currentPage: Int32Array
  usedWords: number
  hashedWords: number
  currentPageFirstRow: number
  currentPageBaseTime: Micros
  readonly hashLanes: Int32Array
  index: PageIndex | null
  /** Offset added to recorded codes: 0 except inside a nested world (`nest.ts`). */
  codeOffset: number
}

export interface TraceRow {
  /** Position in the trace, from 0. */
  readonly rowIndex: number
  readonly at: Micros
  readonly code: number
  /** Always ten values, padded with zeros. `readFields` gives them names. */
  readonly fields: readonly number[]
}

/** A trace position, with enough state for a restored simulation to continue with the same row numbers and hash. */
export interface TraceCheckpoint {
  readonly rowCount: number
  readonly lastTime: Micros
  readonly hashLanes: readonly number[]
}

const INITIAL_CHECKPOINT: TraceCheckpoint = {
  rowCount: 0,
  lastTime: 0,
  hashLanes: [0x811c9dc5 | 0, 0x1234567, 0x6a09e667, 0xbb67ae85 | 0],
}

/** A trace that keeps at least its last `retainedRows` rows; Infinity keeps all. */
export function createTrace(retainedRows: number = DEFAULT_RETAINED_ROWS): Trace {
  return resumeTrace(INITIAL_CHECKPOINT, retainedRows)
}

export function resumeTrace(checkpoint: TraceCheckpoint, retainedRows: number = DEFAULT_RETAINED_ROWS): Trace {
  const { rowCount, lastTime, hashLanes } = checkpoint
  return {
    count: rowCount,
    lastTime,
    pages: [],
    maxPages: Math.max(1, Math.ceil(retainedRows / PAGE_ROWS)),
    pinnedFromRow: Infinity,
    currentPage: new Int32Array(PAGE_WORDS),
    usedWords: 0,
    hashedWords: 0,
    currentPageFirstRow: rowCount,
    currentPageBaseTime: lastTime,
    hashLanes: Int32Array.from(hashLanes),
    index: null,
    codeOffset: 0,
  }
}

/**
 * Appends a row of up to six 32-bit integer fields. The instant may exceed 32 bits and must not decrease.
 * Fields are separate parameters so that recording allocates no array.
 */
export function record(
  trace: Trace,
  at: Micros,
  code: number,
  field0 = 0,
  field1 = 0,
  field2 = 0,
  field3 = 0,
  field4 = 0,
  field5 = 0,
): void {
  const fieldCount =
    field4 !== 0 || field5 !== 0
      ? field5 !== 0
        ? 6
        : 5
      : field3 !== 0
        ? 4
        : field2 !== 0
          ? 3
          : field1 !== 0
            ? 2
            : field0 !== 0
              ? 1
              : 0
  const offset = beginRow(trace, at, code, fieldCount, field0, field1, field2, field3, field4, field5)
  endRow(trace, at, offset + 1 + fieldCount)
}

/** Like `record`, for up to ten fields. */
export function recordLong(
  trace: Trace,
  at: Micros,
  code: number,
  field0: number,
  field1: number,
  field2: number,
  field3: number,
  field4: number,
  field5: number,
  field6: number,
  field7: number,
  field8: number,
  field9: number,
): void {
  if (field6 === 0 && field7 === 0 && field8 === 0 && field9 === 0)
    return record(trace, at, code, field0, field1, field2, field3, field4, field5)
  const fieldCount = field9 !== 0 ? 10 : field8 !== 0 ? 9 : field7 !== 0 ? 8 : 7
  const offset = beginRow(trace, at, code, fieldCount, field0, field1, field2, field3, field4, field5)
  const { currentPage } = trace
  currentPage[offset + 7] = field6 | 0
  currentPage[offset + 8] = field7 | 0
  currentPage[offset + 9] = field8 | 0
  currentPage[offset + 10] = field9 | 0
  endRow(trace, at, offset + 1 + fieldCount)
}

/** Writes a row's header and first six fields, and returns its offset. `| 0` avoids floating-point conversions. */
function beginRow(
  trace: Trace,
  at: Micros,
  code: number,
  fieldCount: number,
  field0: number,
  field1: number,
  field2: number,
  field3: number,
  field4: number,
  field5: number,
): number {
  const delta = encodeDelta(trace, at)
  const { currentPage, usedWords: offset } = trace
  currentPage[offset] = (delta << DELTA_SHIFT) | ((code + trace.codeOffset) << CODE_SHIFT) | fieldCount
  currentPage[offset + 1] = field0 | 0
  currentPage[offset + 2] = field1 | 0
  currentPage[offset + 3] = field2 | 0
  currentPage[offset + 4] = field3 | 0
  currentPage[offset + 5] = field4 | 0
  currentPage[offset + 6] = field5 | 0
  return offset
}

/** Returns the µs since the previous row. If they overflow the header, writes an absolute instant and returns 0. */
function encodeDelta(trace: Trace, at: Micros): number {
  const delta = at - trace.lastTime
  return delta <= MAX_DELTA ? delta : writeAbsoluteTime(trace, at)
}

function writeAbsoluteTime(trace: Trace, at: Micros): number {
  const { currentPage, usedWords: offset } = trace
  currentPage[offset] = (ABSOLUTE_TIME_CODE << CODE_SHIFT) | 2
  currentPage[offset + 1] = at
  currentPage[offset + 2] = Math.floor(at / 0x1_0000_0000)
  trace.usedWords = offset + 3
  return 0
}

function endRow(trace: Trace, at: Micros, usedWords: number): void {
  trace.usedWords = usedWords
  trace.lastTime = at
  trace.count++
  if (trace.count % PAGE_ROWS === 0) closePage(trace)
}

function closePage(trace: Trace): void {
  hashWords(trace)
  const { pages, currentPage, usedWords } = trace
  let evicted: Page | undefined
  // The oldest page can go only if the page after it starts at or before the pinned row.
  while (
    pages.length >= trace.maxPages &&
    (pages.length > 1 ? pages[1].firstRow : trace.currentPageFirstRow) <= trace.pinnedFromRow
  )
    evicted = pages.shift()
  const words =
    evicted && evicted.words.length >= usedWords
      ? evicted.words
      : new Int32Array(Math.ceil(usedWords / BUFFER_STEP) * BUFFER_STEP)
  words.set(currentPage.subarray(0, usedWords))
  pages.push({ firstRow: trace.currentPageFirstRow, baseTime: trace.currentPageBaseTime, words, usedWords })
  trace.currentPageFirstRow = trace.count
  trace.currentPageBaseTime = trace.lastTime
  trace.usedWords = 0
  trace.hashedWords = 0
}

function hashWords({ currentPage, usedWords, hashedWords, hashLanes }: Trace): void {
  for (let offset = hashedWords; offset < usedWords; offset += HASH_CHUNK)
    hashChunk(hashLanes, currentPage, offset, Math.min(offset + HASH_CHUNK, usedWords))
}

/** Words hashed per call: the JIT optimizes a frequently called function better than one long loop. */
const HASH_CHUNK = 64

export function firstRetainedRow(trace: Trace): number {
  return trace.pages.length > 0 ? trace.pages[0].firstRow : trace.currentPageFirstRow
}

/** Instant of the last evicted row. All later rows are retained. */
export function lastEvictedTime(trace: Trace): Micros {
  return trace.pages.length > 0 ? trace.pages[0].baseTime : trace.currentPageBaseTime
}

/** The row at position `rowIndex`, which must still be retained. */
export function rowAt(trace: Trace, rowIndex: number): TraceRow {
  const { words, start, at } = locate(trace, rowIndex)
  const header = words[start]
  const fieldCount = header & 0xf
  const fields = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0]
  for (let i = 0; i < fieldCount; i++) fields[i] = words[start + 1 + i]
  return { rowIndex, at, code: (header >>> CODE_SHIFT) & 0xff, fields }
}

export function codeAt(trace: Trace, rowIndex: number): number {
  const { words, start } = locate(trace, rowIndex)
  return (words[start] >>> CODE_SHIFT) & 0xff
}

export function firstRetainedRowAfter(trace: Trace, at: Micros): number {
  const first = firstRetainedRow(trace)
  return first + countBelow(trace.count - first, i => locate(trace, first + i).at <= at)
}

interface RowLocation {
  words: Int32Array
  start: number
  at: Micros
}

/** Result of `locate`, reused to avoid allocation: valid until the next call. */
const reusedLocation: RowLocation = { words: new Int32Array(0), start: 0, at: 0 }

function locate(trace: Trace, rowIndex: number): RowLocation {
  const isInCurrentPage = rowIndex >= trace.currentPageFirstRow
  let firstRow = trace.currentPageFirstRow
  let baseTime = trace.currentPageBaseTime
  let { currentPage: words, usedWords } = trace
  if (!isInCurrentPage) {
    // A trace resumed from a checkpoint may start mid-page, so only its first page can be short.
    const pagesBack = Math.ceil((trace.currentPageFirstRow - rowIndex) / PAGE_ROWS)
    const page = trace.pages[trace.pages.length - pagesBack]
    if (page === undefined || rowIndex < page.firstRow)
      throw new Error(`invariant trace/kept: row ${rowIndex} is not kept any more`)
    ;({ firstRow, baseTime, words, usedWords } = page)
  } else if (rowIndex >= trace.count) {
    throw new Error(`invariant trace/written: row ${rowIndex} of ${trace.count} is not written yet`)
  }
  const index = pageIndexFor(trace, firstRow, baseTime)
  if (index.rowCount <= rowIndex - firstRow) extendIndex(index, words, usedWords)
  reusedLocation.words = words
  reusedLocation.start = index.rowOffsets[rowIndex - firstRow]
  reusedLocation.at = index.rowTimes[rowIndex - firstRow]
  return reusedLocation
}

function pageIndexFor(trace: Trace, firstRow: number, baseTime: Micros): PageIndex {
  trace.index ??= {
    firstRow: -1,
    baseTime: 0,
    rowCount: 0,
    wordsRead: 0,
    rowOffsets: new Uint16Array(PAGE_ROWS),
    rowTimes: new Float64Array(PAGE_ROWS),
  }
  const { index } = trace
  if (index.firstRow !== firstRow) {
    index.firstRow = firstRow
    index.baseTime = baseTime
    index.rowCount = 0
    index.wordsRead = 0
  }
  return index
}

function extendIndex(index: PageIndex, words: Int32Array, usedWords: number): void {
  let at = index.rowCount > 0 ? index.rowTimes[index.rowCount - 1] : index.baseTime
  let offset = index.wordsRead
  while (offset < usedWords) {
    const header = words[offset]
    if (((header >>> CODE_SHIFT) & 0xff) === ABSOLUTE_TIME_CODE) {
      at = words[offset + 2] * 0x1_0000_0000 + (words[offset + 1] >>> 0)
    } else {
      at += header >>> DELTA_SHIFT
      index.rowOffsets[index.rowCount] = offset
      index.rowTimes[index.rowCount++] = at
    }
    offset += 1 + (header & 0xf)
  }
  index.wordsRead = offset
}

export function checkpointOf(trace: Trace): TraceCheckpoint {
  hashWords(trace)
  trace.hashedWords = trace.usedWords
  return { rowCount: trace.count, lastTime: trace.lastTime, hashLanes: Array.from(trace.hashLanes) }
}

/** The hash as 16 hexadecimal digits, each half derived from two lanes. */
export function hashOf({ hashLanes: [lane0, lane1, lane2, lane3] }: TraceCheckpoint): string {
  const hex = (n: number) => (n >>> 0).toString(16).padStart(8, '0')
  return hex(mix((mix(lane0) + lane2) | 0)) + hex(mix((mix(lane1) + lane3) | 0))
}
