/** Simulator events about the database and its operator. */
import { defineEvents } from '../../../kernel/event-table.ts'
import type { Names } from '../french.ts'
import { POD } from './fields.ts'

/** The calls that precede the operator's exit are seen to fail. */
const UNANSWERED_CALLS = {
  virtualDuration: 0,
  playbackMs: 500,
  leadIn: { virtualDuration: 10_000_000, playbackMs: 2_500 },
}

export const DATABASE_EVENTS = defineEvents<Names>()({
  // The operator's process exits for lack of an API. `restarts` is 0 when it loses its Lease, then counts its attempts.
  'operator-blocked': {
    fields: [...POD, ['restarts', 'int']],
    group: 'service',
    screenTime: event => (event.restarts === 0 ? UNANSWERED_CALLS : null),
    importance: event => (event.restarts === 0 ? 3 : 1),
    narrate: event =>
      event.restarts === 0
        ? `Sans API, ${event.pod} ne peut pas renouveler son bail : il s’arrête.`
        : `Le kubelet relance ${event.pod}, qui ne joint toujours pas l’API et s’arrête.`,
  },
  'operator-elected': {
    fields: POD,
    group: 'service',
    importance: 2,
    narrate: event => `${event.pod} prend le bail de l’opérateur.`,
  },
  'failover-started': {
    fields: POD,
    group: 'service',
    screenTime: 250,
    importance: 2,
    narrate: event => `Le primaire n’est plus Ready : l’opérateur choisit ${event.pod} pour le remplacer.`,
  },
  'primary-changed': {
    fields: POD,
    group: 'service',
    screenTime: 500,
    importance: 3,
    narrate: event => `L’opérateur promeut ${event.pod} : le Service de la base le vise.`,
  },
  'primary-isolated': {
    fields: POD,
    group: 'service',
    screenTime: 500,
    importance: 3,
    narrate: event =>
      `${event.pod} ne joint ni l’API ni toutes les autres instances : il refuse les nouvelles connexions.`,
  },
  'primary-stopped': {
    fields: POD,
    group: 'service',
    screenTime: 250,
    importance: 3,
    narrate: event => `${event.pod} s’arrête, et ferme ses dernières sessions.`,
  },
  'primary-demoted': {
    fields: POD,
    group: 'service',
    importance: 2,
    narrate: event => `${event.pod} revient comme réplica, sans ce qu’il était seul à avoir écrit.`,
  },
})
