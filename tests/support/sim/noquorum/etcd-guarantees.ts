/** Two of etcd's guarantees, which the store without quorum violates. */
import type { Invariant } from '../../../../sim/kernel/world.ts'
import type { State } from '../../../../sim/worlds/noquorum/state.ts'

/** Expected to fail: at most one member accepts writes. */
export const onePrimary: Invariant<State> = {
  id: 'noquorum/one-primary',
  start:
    () =>
    ({ members }) => {
      const primaries = members.filter(m => m.isPrimary).map(m => m.name)
      return primaries.length > 1 ? `${primaries.join(' and ')} both accept writes` : null
    },
}

/** Expected to fail: an acknowledged write is only overwritten by a primary that had seen it. */
export const noLostWrites: Invariant<State> = {
  id: 'noquorum/acknowledged-stays',
  start: () => {
    const predecessorsByWrite = new Map<number, readonly number[]>()
    return ({ members, requests }) => {
      // For each write, record the earlier writes in its primary's log. It may overwrite only those.
      for (const { log } of members)
        for (const [i, { requestId }] of log.entries())
          if (!predecessorsByWrite.has(requestId))
            predecessorsByWrite.set(
              requestId,
              log.slice(0, i).map(e => e.requestId),
            )
      for (const { name, log, store } of members) {
        for (const { key, requestId } of log) {
          const stored = store.get(key)
          if (requests[requestId].answeredAt < 0 || stored === undefined || stored.requestId === requestId) continue
          if (!hadSeen(predecessorsByWrite, stored.requestId, requestId))
            return `${name} has thrown away request ${requestId} for ${stored.requestId}, which knew nothing of it`
        }
      }
      return null
    }
  },
}

const hadSeen = (predecessorsByWrite: ReadonlyMap<number, readonly number[]>, later: number, earlier: number) =>
  predecessorsByWrite.get(later)?.includes(earlier) ?? false
