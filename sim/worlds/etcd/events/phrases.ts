/** Shared by the event tables: common fields, name lookups and French formatting. */
import type { NamedFields } from '../../../kernel/event-table.ts'
import { labelOf, type Call } from '../clients/calls.ts'
import type { EtcdState } from '../state.ts'

export type Narrator<Named extends string, Numeric extends string> = (
  event: NamedFields<Named, Numeric>,
  names: Names,
) => string | null

export const memberField = [['member', 'node']] as const
export const clientField = [['client', 'client']] as const

export type Names = ReturnType<typeof namesOf>

export const namesOf = (state: EtcdState) => ({
  node: (id: number) => state.members[id - 1]?.name ?? 'personne',
  client: (index: number) => state.clients[index].description.name,
  site: (index: number) => state.network.sites[index],
  /** A request as the subject of a sentence. */
  request: (request: number) => describeCall(state.requests[request].call),
  requestLabel: (request: number) => labelOf(state.requests[request].call),
  storeError: (request: number) => {
    const { reply } = state.requests[request]
    return reply?.kind === 'error' ? reply.error : ''
  },
  watchedKey: (watcher: number) => state.watchers[watcher].range.key,
  command: (id: number) => state.commands[id],
})

function describeCall(call: Call): string {
  if (call.kind === 'put') return `${call.key}\u00a0=\u00a0${call.value}`
  if (call.kind === 'range') return `lire ${call.key}${call.serializable ? ' (sérialisable)' : ''}`
  return labelOf(call)
}
