/** Keeps the simulations' playbacks across a reload of all windows. */
import { parseStored } from '../../composables/persisted.ts'
import type { Playback } from '../player/playback/playback.ts'
import { fromStoredPlayback, toStoredPlayback } from '../player/playback/stored-playback.ts'
import type { Playbacks } from './talk-state.ts'

export interface StorageOptions {
  /** Unique to the deck on its origin. */
  readonly deck: string
  readonly storage?: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>
}

/** What was stored longer ago than this belongs to a previous talk. */
export const MAX_STORED_AGE_MS = 3 * 3_600_000

const storageKeyOf = (deck: string) => `${deck} · séance`

export function savePlaybacks({ deck, storage }: StorageOptions, playbacks: Playbacks): void {
  const runs = Object.entries(playbacks).map(([key, playback]) => [key, toStoredPlayback(playback)])
  if (runs.length === 0) storage?.removeItem(storageKeyOf(deck))
  else storage?.setItem(storageKeyOf(deck), JSON.stringify({ savedAt: Date.now(), runs: Object.fromEntries(runs) }))
}

/** Validates what it reads: another version or page may have written it, or the clock may have been set back. */
export function restorePlaybacks({ deck, storage }: StorageOptions): Playbacks {
  const stored = parseStored({ savedAt: 0, runs: {} }, storage?.getItem(storageKeyOf(deck)))
  if (!stored || Math.abs(Date.now() - stored.savedAt) >= MAX_STORED_AGE_MS) return {}
  const playbacks: Record<string, Playback> = {}
  for (const [key, run] of Object.entries(stored.runs)) {
    const playback = fromStoredPlayback(run)
    if (playback) playbacks[key] = playback
  }
  return playbacks
}
