/** The store without quorum guarantees only that each member stores the latest write it has received for each key. */
import type { Invariant } from '../../kernel/world.ts'
import { isNewer } from './member.ts'
import type { State } from './state.ts'

export const lastWriteWins: Invariant<State> = {
  id: 'noquorum/newest-stands',
  start:
    () =>
    ({ members }) => {
      for (const { name, log, store } of members) {
        const newerEntry = log.find(entry => isNewer(entry, store.get(entry.key)))
        if (newerEntry)
          return `${name} holds ${store.get(newerEntry.key)?.value ?? 'nothing'} for ${newerEntry.key}, but has received the newer value ${newerEntry.value}`
      }
      return null
    },
}
