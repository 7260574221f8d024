/** Shared by the event tables: common fields, name lookups and French formatting. */
import type { NamedFields } from '../../../kernel/event-table.ts'
import { labelOf, type Call } from '../clients/calls.ts'
import type { EtcdState, OperatorCommand } from '../state.ts'

export type Narrator<Named extends string, Numeric extends string> = (
  event: NamedFields<Named, Numeric>,
  names: Names,
) => string | null

export const memberField = [['member', 'node']] as const
export const clientField = [['client', 'client']] as const

export interface Names {
  readonly node: (id: number) => string
  readonly client: (index: number) => string
  readonly site: (index: number) => string
  /** A request as the subject of a sentence. */
  readonly request: (request: number) => string
  readonly requestLabel: (request: number) => string
  readonly storeError: (request: number) => string
  readonly watchedKey: (watcher: number) => string
  readonly command: (id: number) => OperatorCommand
}

export const namesOf = (state: EtcdState): Names => ({
  node: id => state.members[id - 1]?.name ?? 'personne',
  client: index => state.clients[index].description.name,
  site: index => state.network.sites[index],
  request: request => describeCall(state.requests[request].call),
  requestLabel: request => labelOf(state.requests[request].call),
  storeError: request => {
    const { reply } = state.requests[request]
    return reply?.kind === 'error' ? reply.error : ''
  },
  watchedKey: watcher => state.watchers[watcher].range.key,
  command: id => state.commands[id],
})

function describeCall(call: Call): string {
  if (call.kind === 'put') return `${call.key}\u00a0=\u00a0${call.value}`
  if (call.kind === 'range') return `lire ${call.key}${call.serializable ? ' (sérialisable)' : ''}`
  return labelOf(call)
}
