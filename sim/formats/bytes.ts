/**
 * Byte encodings for links: varints (seven bits per byte, low bits first), UTF-8 strings, and unpadded base64url (RFC
 * 4648 §5). Input is untrusted: readers never throw or read past the end, and set `isMalformed` on malformed input.
 */
export interface ByteReader {
  readonly bytes: Uint8Array
  offset: number
  isMalformed: boolean
}

/** Appends an integer from 0 to 2^53 − 1. */
export function writeVarint(bytes: number[], value: number): void {
  let rest = value
  while (rest >= 128) {
    bytes.push(128 + (rest % 128))
    rest = Math.floor(rest / 128)
  }
  bytes.push(rest)
}

export function readVarint(reader: ByteReader): number {
  let value = 0
  for (let scale = 1; ; scale *= 128) {
    const byte = readByte(reader)
    if (scale > Number.MAX_SAFE_INTEGER) reader.isMalformed = true
    if (reader.isMalformed) return 0
    value += (byte % 128) * scale
    // Accept only the canonical encoding: no trailing zero byte, nothing above 2^53 − 1.
    if (value > Number.MAX_SAFE_INTEGER || (byte === 0 && scale > 1)) reader.isMalformed = true
    if (byte < 128) return value
  }
}

function readByte(reader: ByteReader): number {
  if (reader.offset >= reader.bytes.length) reader.isMalformed = true
  return reader.isMalformed ? 0 : reader.bytes[reader.offset++]
}

/** Appends a string's byte length, then its UTF-8. The string must have no lone surrogates. */
export function writeString(bytes: number[], text: string): void {
  const encoded = new TextEncoder().encode(text)
  writeVarint(bytes, encoded.length)
  for (const byte of encoded) bytes.push(byte)
}

export function readString(reader: ByteReader): string {
  const length = readVarint(reader)
  if (length > reader.bytes.length - reader.offset) reader.isMalformed = true
  if (reader.isMalformed) return ''
  const encoded = reader.bytes.subarray(reader.offset, reader.offset + length)
  reader.offset += length
  try {
    return new TextDecoder('utf-8', { ignoreBOM: true, fatal: true }).decode(encoded)
  } catch {
    reader.isMalformed = true
    return ''
  }
}

export function toBase64url(bytes: ArrayLike<number>): string {
  const binary = Array.from(bytes, byte => String.fromCharCode(byte)).join('')
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
}

/** Returns null unless the text is canonical base64url. */
export function fromBase64url(text: string): Uint8Array | null {
  if (text.length % 4 === 1 || /[^\w-]/.test(text)) return null
  const bytes = Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), char => char.charCodeAt(0))
  return toBase64url(bytes) === text ? bytes : null
}

/** 32-bit FNV-1a folded to 16 bits, to detect a truncated or mistyped link. */
export function checksum(bytes: ArrayLike<number>, length: number): number {
  let hash = 0x811c9dc5
  for (let i = 0; i < length; i++) hash = Math.imul(hash ^ bytes[i], 0x01000193)
  return ((hash >>> 16) ^ hash) & 0xffff
}
