/** Converts a playback to and from browser storage, where its fields keep their released names. */
import { matchesShape } from '../../../composables/persisted.ts'
import type { Playback } from './playback.ts'

type StoredPlayback = ReturnType<typeof toStoredPlayback>

/** A null field accepts any value. */
const STORED_SHAPE = {
  cue: 0,
  choice: null,
  earlierChoice: null,
  epoch: '',
  branches: [{ id: '', born: 0, log: [{ at: 0, id: '', action: {} }] }],
  branch: '',
  gone: [''],
  from: 0,
  since: null,
  to: null,
  speed: null,
  look: { panel: '', subject: null, messages: null, bet: 0 },
  version: 0,
  by: '',
} satisfies Record<keyof StoredPlayback, unknown>

export function toStoredPlayback({ branches, tombstones, startedAt, viewOptions, author, ...rest }: Playback) {
  return {
    ...rest,
    branches: branches.map(({ id, createdVersion, log }) => ({ id, born: createdVersion, log })),
    gone: tombstones,
    since: startedAt,
    look: viewOptions,
    by: author,
  }
}

/** Null if the value is not a stored playback. */
export function fromStoredPlayback(stored: unknown): Playback | null {
  if (!matchesShape<StoredPlayback>(STORED_SHAPE, stored)) return null
  const { branches, gone, since, look, by, ...rest } = stored
  return {
    ...rest,
    branches: branches.map(({ id, born, log }) => ({ id, createdVersion: born, log })),
    tombstones: gone,
    startedAt: since,
    viewOptions: look,
    author: by,
  }
}
