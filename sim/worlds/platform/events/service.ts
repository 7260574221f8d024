/** Simulator events about the Service, its traffic and its entry point, with their French narration. */
import { spanTextOfMs } from '../../../kernel/durations.ts'
import { fault, repair, defineEvents } from '../../../kernel/event-table.ts'
import { plural } from '../../../kernel/plural.ts'
import { ADDRESS_KINDS, ADDRESS_NAMES } from '../description.ts'
import { type Names } from '../french.ts'
import { RATES } from './fields.ts'

/** Playback time between two samples, ms. It sets the pace while nothing else happens. */
const SAMPLE_SCREEN_TIME = 230
/** The time to see a request succeed or fail, before the customers' faces change, ms. */
const REQUEST_SCREEN_TIME = 1_100
/** Events round each rate, so the parts of a lower one would visibly not add up: half of 5 is 3. */
const MIN_DETAILED_RATE = 10

const ADDRESS_ON_SITE = [
  ['address', 'address'],
  ['kind', 'addressKind'],
  ['site', 'site'],
] as const

const ownerOf = (address: number) => (ADDRESS_NAMES[address] === 'api' ? 'de l’API' : 'du service')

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
  'service-changed': {
    fields: RATES,
    group: 'service',
    screenTime: REQUEST_SCREEN_TIME,
    importance: 2,
    narrate({ served, degraded, failed }) {
      const total = served + degraded + failed
      if (total < MIN_DETAILED_RATE && total > Math.max(served, degraded, failed))
        return `Une partie des requêtes est en ${failed > 0 ? 'échec' : 'retard'}.`
      return `Sur ${total} requêtes par seconde : ${served} servies${degraded > 0 ? `, ${degraded} en retard` : ''}${failed > 0 ? `, ${failed} en échec` : ''}.`
    },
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
    narrate: event => `Le service répond de nouveau, après ${spanTextOfMs(event.down)} d’arrêt.`,
  },
  'rate-changed': {
    fields: [['rate', 'int']],
    group: 'service',
    screenTime: 250,
    importance: 2,
    narrate: event => `Les utilisateurs demandent maintenant ${event.rate} requêtes par seconde.`,
    landmark: event => fault(`${event.rate} requêtes/s`),
  },
  // `holders` counts the sites that now hold the address: more than one for a VIP across a cut link.
  'address-moved': {
    fields: [...ADDRESS_ON_SITE, ['holders', 'int']],
    group: 'service',
    screenTime: 250,
    importance: 3,
    narrate({ address, kind, site, holders }) {
      if (ADDRESS_KINDS[kind] === 'dns')
        return `Le nom DNS ${ownerOf(address)} désigne maintenant ${site} ; les caches suivront au fil du TTL.`
      return holders > 1
        ? `${site} n’entend plus l’autre load balancer, et prend aussi la VIP ${ownerOf(address)} : elle est des deux côtés.`
        : `La VIP ${ownerOf(address)} passe sur ${site}.`
    },
  },
  'address-released': {
    fields: ADDRESS_ON_SITE,
    group: 'service',
    screenTime: 250,
    importance: 2,
    narrate: event => `${event.site} ne porte plus la VIP ${ownerOf(event.address)}.`,
  },
})
