/** Reads what past releases wrote. Never edit those files: each later version must open them. */
import { readFileSync } from 'node:fs'

/** @param path from this folder */
export const storedPath = (path: string): string => `tests/stored/${path}`
export const readStored = (path: string): string => readFileSync(storedPath(path), 'utf8')
export const readStoredJson = <T>(path: string) => JSON.parse(readStored(path)) as T

/** A row of `links/revisions.json`. The link shows the time `afterAnchor` µs after its cue. */
export interface RevisionLink {
  readonly id: string
  readonly revision: number
  readonly cue: number
  readonly afterAnchor: number
  readonly actions: readonly object[]
  readonly fragment: string
}
