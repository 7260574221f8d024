/** Tests the binary encodings that pack a simulation into a share link: varints, base64url and JSON values. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { fromBase64url, readVarint, toBase64url, writeVarint } from './bytes.ts'
import { ACTION_SHAPES, OBJECT_SHAPES } from './codebook-2.ts'
import { readValue } from './pack.ts'

fc.configureGlobal({ seed: 20_261_121 })

describe('link encodings', () => {
  it('round-trips integers up to 2^53 − 1', () => {
    fc.assert(
      fc.property(fc.maxSafeNat(), n => {
        const bytes: number[] = []
        writeVarint(bytes, n)
        expect(readVarint({ bytes: Uint8Array.from(bytes), offset: 0, isMalformed: false })).toBe(n)
      }),
    )
  })

  it.each<[what: string, bytes: number[]]>([
    ['empty', []],
    ['truncated', [128]],
    ['padded with zero', [128, 0]],
    ['unterminated', new Array(400).fill(128)],
    ['400 bytes long', [...new Array(400).fill(128), 1]],
    ['above 2^53 − 1', [...new Array(8).fill(255), 1]],
  ])('rejects a varint that is %s', (_, bytes) => {
    const reader = { bytes: Uint8Array.from(bytes), offset: 0, isMalformed: false }
    expect(readVarint(reader)).toBe(0)
    expect(reader.isMalformed).toBe(true)
  })

  it('matches Node’s base64url and rejects non-canonical input', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 100 }), bytes => {
        const text = toBase64url([...bytes])
        expect(text).toBe(Buffer.from(bytes).toString('base64url'))
        expect(fromBase64url(text)).toEqual(Uint8Array.from(bytes))
      }),
    )
    expect(fromBase64url('AAAAA')).toBeNull()
    expect(fromBase64url('AB')).toBeNull()
    expect(fromBase64url('A A=')).toBeNull()
  })

  it('flags bad indexes, excessive nesting and wrong counts without throwing', () => {
    for (const bytes of [
      [100],
      [9, 255, 127],
      new Array(60).fill(9).flatMap(n => [n, 1]),
      [11, 50],
      [11, 0, 1, 11, 1],
      [13],
      [7, 2, 255, 254],
      [999],
    ]) {
      const reader = { bytes: Uint8Array.from(bytes), offset: 0, isMalformed: false }
      readValue(reader, { texts: [], shapes: [] })
      expect(reader.isMalformed, JSON.stringify(bytes)).toBe(true)
    }
  })

  it('has no duplicate shape in the codebook', () => {
    for (const list of [ACTION_SHAPES, OBJECT_SHAPES])
      expect(new Set(list.map(shape => shape.join())).size).toBe(list.length)
  })
})
