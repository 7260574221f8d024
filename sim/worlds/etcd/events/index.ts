/**
 * Gathers the definitions of all events that the etcd simulation records, and numbers them.
 *
 * An event's position is its code, so reordering changes the hashes of recorded runs. Raft's events must follow the
 * order of `Note`, the Raft node's own enumeration of them.
 */
import { codesOf, createEventMethods } from '../../../kernel/event-table.ts'
import type { EventGroup } from '../../../kernel/world.ts'
import { hostEvents } from './host.ts'
import { messageFaultEvents } from './message-faults.ts'
import { namesOf } from './phrases.ts'
import { raftEvents } from './raft.ts'

export const EVENTS = { ...hostEvents, ...raftEvents, ...messageFaultEvents }

export const Code = codesOf(EVENTS)
export const eventMethods = createEventMethods(EVENTS, namesOf)

export const GROUPS: readonly EventGroup[] = [
  { id: 'votes', title: 'Votes' },
  { id: 'log', title: 'Journal répliqué' },
  { id: 'clients', title: 'Clients' },
  { id: 'failures', title: 'Pannes' },
]
