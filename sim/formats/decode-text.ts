/** Turns a file's bytes into text. `TextDecoder` does not choose its encoding from a byte order mark. */
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js'
import isUtf8 from 'isutf8'

/** Reads UTF-8, Windows-1252, or UTF-16 with a byte order mark, as PowerShell's `>` writes it. Drops that mark. */
export const decodeText = (bytes: Uint8Array): string =>
  legacyHookDecode(bytes, isUtf8(bytes) ? 'utf-8' : 'windows-1252')
