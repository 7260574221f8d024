/** The ids of the lab's challenges (puzzles) that this visitor has won, saved in the browser. */
import { createSharedComposable } from '@vueuse/core'
import { lastingKey } from '../../composables/storage-migrations.ts'
import { usePersisted } from '../../composables/persisted.ts'

type AwaitedWins = Partial<Record<string, number>>

const STORED_SHAPE = ['']

export const useWonChallenges = createSharedComposable(() => {
  const key = lastingKey('challenges', STORED_SHAPE, lists => [...new Set(lists.flat())])
  return usePersisted(key, [], STORED_SHAPE)
})

/**
 * The simulated time, µs, of a win that the visitor's own moves will bring, by the challenge's id. After a reload those
 * moves come from the address, like anyone's: this time tells them apart.
 */
export const useAwaitedWins = createSharedComposable(() => {
  const key = lastingKey<AwaitedWins>('awaited wins', {}, values => values[values.length - 1])
  return usePersisted<AwaitedWins>(key, {})
})
