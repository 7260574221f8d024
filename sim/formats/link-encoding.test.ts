/** Tests the binary encodings that pack a simulation into a share link: varints, base64url and JSON values. */
import * as fc from 'fast-check'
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
    // A value starts with a header: even for an index into the string table, 7 for a text, 9 for a list, 11 for an
    // object and 13 for an integer. An object's shape is its list of field names. Both tables are empty here.
    for (const bytes of [
      [100], // unknown string index
      [9, 255, 127], // more items than bytes
      new Array(60).fill(9).flatMap(n => [n, 1]), // 60 nested lists
      [11, 50], // unknown shape
      [11, 0, 1, 11, 1], // a field name that is an object
      [13], // missing integer
      [7, 2, 255, 254], // invalid UTF-8
      [999], // wraps to 231, a truncated varint
    ]) {
      const reader = { bytes: Uint8Array.from(bytes), offset: 0, isMalformed: false }
      readValue(reader, { texts: [], shapes: [] })
      expect(reader.isMalformed, JSON.stringify(bytes)).toBe(true)
    }
  })

  it('has no duplicate in the predefined lists of field names', () => {
    for (const list of [ACTION_SHAPES, OBJECT_SHAPES])
      expect(new Set(list.map(shape => shape.join())).size).toBe(list.length)
  })
})
