/** The visitor's answer to each simulation's bet, saved in the browser. It outlasts the playback of a step. */
import { createSharedComposable } from '@vueuse/core'
import { usePersisted } from '../../composables/persisted.ts'
import { lastingKey } from '../../composables/storage-migrations.ts'

/** The index of each answer, by `scenario id/click of the result`. */
type RunAnswers = Partial<Record<string, number>>

export const useRunAnswers = createSharedComposable(() => {
  const key = lastingKey<RunAnswers>('bets', {}, values => values[values.length - 1])
  return usePersisted<RunAnswers>(key, {})
})
