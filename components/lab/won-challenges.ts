/** The ids of the lab's challenges (puzzles) that this visitor has won, saved in the browser. */
import { createSharedComposable } from '@vueuse/core'
import { lastingKey } from '../../composables/storage-migrations.ts'
import { usePersisted } from '../../composables/persisted.ts'

const STORED_SHAPE = ['']

export const useWonChallenges = createSharedComposable(() => {
  const key = lastingKey('challenges', STORED_SHAPE, lists => [...new Set(lists.flat())])
  return usePersisted(key, [], STORED_SHAPE)
})
