/**
 * Named random streams derived from one seed. Each source of randomness ("m2/election", "link m1→m2") has its own
 * stream, so an extra draw in one does not affect the others and two runs can be compared event by event.
 *
 * The generator is sfc32 (Chris Doty-Humphrey's Small Fast Counting generator, from PractRand), seeded through
 * MurmurHash3's finaliser. Both use only 32-bit integer operations.
 */
/** The four 32-bit words of an sfc32 generator, named as in its reference implementation. */
export interface Stream {
  a: number
  b: number
  c: number
  counter: number
}

export interface RandomSource {
  readonly seed: number
  readonly streams: Record<string, Stream>
}

export function createRandom(seed: number): RandomSource {
  return { seed: seed >>> 0, streams: {} }
}

/** The stream of that name, made at its first use; later calls return the same one. */
export function streamOf(random: RandomSource, name: string): Stream {
  const existing = random.streams[name]
  if (existing) return existing
  let hash = mix(random.seed ^ 0x9e3779b9)
  for (let i = 0; i < name.length; i++) hash = mix(hash ^ name.charCodeAt(i))
  const stream: Stream = { a: hash, b: mix(hash ^ 0x85ebca6b), c: mix(hash ^ 0xc2b2ae35), counter: 1 }
  for (let i = 0; i < 12; i++) nextUint32(stream)
  random.streams[name] = stream
  return stream
}

/** A random integer in [0, 2^32). */
export function nextUint32(stream: Stream): number {
  const result = (stream.a + stream.b + stream.counter) | 0
  stream.counter = (stream.counter + 1) | 0
  stream.a = stream.b ^ (stream.b >>> 9)
  stream.b = (stream.c + (stream.c << 3)) | 0
  stream.c = (((stream.c << 21) | (stream.c >>> 11)) + result) | 0
  return result >>> 0
}

/** A random integer in [0, bound), for an integer `bound` in [1, 2^32]. */
export function randomInt(stream: Stream, bound: number): number {
  const randomBits = nextUint32(stream)
  // Fast path with the same result: the high half of the product, in 32-bit arithmetic.
  if (bound <= 0x8000)
    return ((Math.imul(randomBits >>> 16, bound) + (Math.imul(randomBits & 0xffff, bound) >>> 16)) | 0) >>> 16
  return ((randomBits / 0x1_0000_0000) * bound) >>> 0
}

/** True with the given probability. Consumes no random number for 0 or 1. */
export function happens(stream: Stream, probability: number): boolean {
  if (probability <= 0) return false
  if (probability >= 1) return true
  return nextUint32(stream) < probability * 0x1_0000_0000
}

/** MurmurHash3's finaliser: every input bit affects every output bit. */
export function mix(hash: number): number {
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return hash ^ (hash >>> 16)
}
