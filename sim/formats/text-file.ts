/** What JSON and YAML files share: errors with a position and a cause. */

export type Path = readonly (string | number)[]

/** Both count from 1. */
export interface Position {
  readonly line: number
  readonly column: number
}

export interface ParsedData {
  readonly ok: true
  readonly value: unknown
  /** The position of a value, or of its nearest ancestor if it is missing. */
  readonly locate: (path: Path) => Position
}

export interface FileError {
  readonly ok: false
  readonly error: string
  /** When the error has a position: its line, and the message without the position. */
  readonly line?: number
  readonly cause?: string
}

export type ParsedFile = ParsedData | FileError

/** For a text that has null characters: it was UTF-16 without a byte order mark, or no text at all. */
export const WRONG_ENCODING: FileError = {
  ok: false,
  error: 'ce fichier est binaire, ou en UTF-16 sans BOM : enregistrez-le en UTF-8',
}

export function positionAt(text: string, offset: number): Position {
  const lines = text.slice(0, offset).split(/\r\n?|\n/)
  return { line: lines.length, column: lines[lines.length - 1].length + 1 }
}

export const formatPosition = ({ line, column }: Position) => `ligne ${line}, colonne ${column}`

export function fieldError(position: Position, cause: string): FileError {
  return { ok: false, error: `${formatPosition(position)} : ${cause}`, line: position.line, cause }
}

export function syntaxError(format: 'JSON' | 'YAML', position: Position, cause: string): FileError {
  return { ...fieldError(position, cause), error: `ce n’est pas du ${format} : ${formatPosition(position)}, ${cause}` }
}
