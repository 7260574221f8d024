/** The position, settings and quiz answers of a visitor who replays the talk online, saved in the browser. */
import { createSharedComposable } from '@vueuse/core'
import { lastingKey } from '../../composables/storage-migrations.ts'
import { usePersisted } from '../../composables/persisted.ts'

export const SPEEDS = [0.75, 1, 1.25, 1.5, 2]

export const usePreferences = createSharedComposable(() => {
  const initial = {
    position: { alias: '', click: 0 },
    speed: 1,
    /** Plays the 20-minute version. */
    isShort: false,
    readsAloud: false,
    /** Index of the answer chosen in the quorum quiz, by `layoutBetName`, such as "2/1". */
    bets: {} as Record<string, number>,
  }
  const key = lastingKey('replay', initial, values => values[values.length - 1])
  return usePersisted(key, initial)
})
