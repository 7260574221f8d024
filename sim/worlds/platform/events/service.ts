/** Simulator events about the Service, its traffic and the database operator, with their French narration. */
import { fault, repair, defineEvents } from '../../../kernel/event-table.ts'
import { plural } from '../../../kernel/plural.ts'
import { durationText, type Names } from '../french.ts'
import { POD, RATES } from './fields.ts'

/** Playback time between two samples, ms. It sets the pace while nothing else happens. */
const SAMPLE_SCREEN_TIME = 230

export const SERVICE_EVENTS = defineEvents<Names>()({
  'endpoints-changed': {
    fields: [
      ['pods', 'int'],
      ['alive', 'int'],
    ],
    group: 'service',
    screenTime: 250,
    importance: 2,
    narrate: event => `Le Service vise maintenant ${plural(event.pods, 'pod', 'pods')}.`,
  },
  'operator-blocked': {
    fields: [],
    group: 'service',
    screenTime: 500,
    importance: 3,
    narrate: () => 'L’opérateur veut rediriger le Service : l’API ne lui répond pas.',
  },
  'primary-changed': {
    fields: POD,
    group: 'service',
    screenTime: 500,
    importance: 3,
    narrate: event => `L’opérateur promeut ${event.pod} : le Service de la base le vise.`,
  },
  'service-changed': {
    fields: RATES,
    group: 'service',
    screenTime: 250,
    importance: 2,
    narrate: event =>
      `Sur ${event.served + event.degraded + event.failed} requêtes par seconde : ${event.served} servies${event.degraded > 0 ? `, ${event.degraded} en retard` : ''}${event.failed > 0 ? `, ${event.failed} en échec` : ''}.`,
  },
  'sampled': {
    fields: [...RATES, ['period', 'int']],
    group: 'service',
    // Plays one sampling period (`virtualDuration`, simulated µs) in `playbackMs` ms of real time.
    screenTime: event => ({ virtualDuration: event.period * 1_000, playbackMs: SAMPLE_SCREEN_TIME }),
  },
  'overloaded': {
    fields: [['site', 'site']],
    group: 'service',
    screenTime: 500,
    importance: 3,
    narrate: event =>
      `${event.site} est débordé : la file est plus longue que la patience des utilisateurs, tout échoue.`,
    landmark: event => fault(`${event.site} débordé`),
  },
  'relieved': {
    fields: [['site', 'site']],
    group: 'service',
    importance: 2,
    narrate: event => `${event.site} a rattrapé sa file.`,
    landmark: event => repair(`${event.site} soulagé`),
  },
  'service-restored': {
    fields: [['down', 'int']],
    group: 'service',
    importance: 3,
    narrate: event => `Le service répond de nouveau, après ${durationText(event.down)} d’arrêt.`,
  },
  'rate-changed': {
    fields: [['rate', 'int']],
    group: 'service',
    screenTime: 250,
    importance: 2,
    narrate: event => `Les utilisateurs demandent maintenant ${event.rate} requêtes par seconde.`,
    landmark: event => fault(`${event.rate} requêtes/s`),
  },
})
