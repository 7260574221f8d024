/**
 * The appends sent to a follower and not yet acknowledged (etcd's tracker/inflights.go), as a ring buffer of each one's
 * last index. It is limited in messages and in bytes; one message may exceed the byte limit.
 */
export interface Inflights {
  /** Position of the oldest message in the ring buffer. */
  start: number
  count: number
  bytes: number
  /** Maximum number of in-flight messages. */
  readonly size: number
  /** No more messages are sent once this many bytes are in flight. */
  readonly maxBytes: number
  /** The ring buffer, which grows on demand up to `size`. */
  readonly indexes: number[]
  /** Bytes of each message, at the same position as in `indexes`. */
  readonly sizes: number[]
}

export function createInflights(size: number, maxBytes: number): Inflights {
  return { start: 0, count: 0, bytes: 0, size, maxBytes, indexes: [], sizes: [] }
}

export function isFull(inflights: Inflights): boolean {
  return inflights.count === inflights.size || inflights.bytes >= inflights.maxBytes
}

/** Records a sent append whose last entry is `index`. The ring must not be full. */
export function addInflight(inflights: Inflights, index: number, bytes: number): void {
  if (isFull(inflights)) throwWindowFull()
  const { indexes, sizes, count } = inflights
  if (count === indexes.length) grow(inflights)
  let slot = inflights.start + count
  if (slot >= indexes.length) slot -= indexes.length
  indexes[slot] = index
  sizes[slot] = bytes
  inflights.count++
  inflights.bytes += bytes
}

function throwWindowFull(): never {
  throw new Error('invariant inflights/room: an append was sent though the window is full')
}

export function freeUpTo(inflights: Inflights, index: number): void {
  const { indexes, sizes } = inflights
  while (inflights.count > 0 && indexes[inflights.start] <= index) {
    inflights.bytes -= sizes[inflights.start]
    inflights.count--
    inflights.start = inflights.start + 1 === indexes.length ? 0 : inflights.start + 1
  }
}

export function clearInflights(inflights: Inflights): void {
  inflights.start = 0
  inflights.count = 0
  inflights.bytes = 0
}

function grow(inflights: Inflights): void {
  const { indexes, sizes, start, size } = inflights
  const capacity = Math.min(size, Math.max(1, 2 * indexes.length))
  const rotatedIndexes = [...indexes.slice(start), ...indexes.slice(0, start)]
  const rotatedSizes = [...sizes.slice(start), ...sizes.slice(0, start)]
  for (let i = 0; i < capacity; i++) {
    indexes[i] = rotatedIndexes[i] ?? 0
    sizes[i] = rotatedSizes[i] ?? 0
  }
  inflights.start = 0
}
