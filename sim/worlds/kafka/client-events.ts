/**
 * The events of Kafka producers and consumers. `asked` and `ended` start and finish the production of message `number`;
 * `copyOf` is the original of a message that MirrorMaker copies.
 */
import { defineEvents } from '../../kernel/event-table.ts'
import { plural } from '../../kernel/plural.ts'
import { narrateOutcome, errorText, messageText, capitalizedMessageText, type Names } from './french.ts'
import { Outcome } from './state.ts'

export const CLIENT_EVENTS = defineEvents<Names>()({
  'asked': {
    fields: [
      ['client', 'endpoint'],
      ['number', 'int'],
      ['partition', 'partition'],
      ['copyOf', 'int'],
    ],
    group: 'clients',
    importance: 1,
    narrate: event =>
      event.copyOf >= 0 ? `${event.client} recopie ${messageText(event.copyOf)} vers ${event.partition}.` : null,
    landmark: event => ({ kind: 'asked', request: event.number, by: event.ids.client, text: `${event.number + 1}` }),
  },
  'retried': {
    fields: [
      ['client', 'endpoint'],
      ['number', 'int'],
      ['error', 'error'],
    ],
    group: 'clients',
    importance: 2,
    narrate: event => `${event.client} réessaiera ${messageText(event.number)} : ${errorText(event.error)}.`,
  },
  'no-leader': {
    fields: [
      ['client', 'endpoint'],
      ['number', 'int'],
      ['partition', 'partition'],
    ],
    group: 'clients',
    importance: 2,
    narrate: event =>
      `${capitalizedMessageText(event.number)} de ${event.client} attend : ${event.partition} n’a pas de leader joignable.`,
  },
  'ended': {
    fields: [
      ['client', 'endpoint'],
      ['number', 'int'],
      ['outcome', 'outcome'],
      ['error', 'error'],
    ],
    group: 'clients',
    screenTime: event => (event.outcome === Outcome.Acknowledged ? null : 400),
    importance: event => (event.outcome === Outcome.Acknowledged ? 1 : 3),
    narrate: narrateOutcome,
    landmark: event => ({
      kind: 'ended',
      request: event.number,
      outcome: event.outcome === Outcome.Acknowledged ? 'ok' : event.outcome === Outcome.Refused ? 'failed' : 'unknown',
    }),
  },
  'read': {
    fields: [
      ['client', 'endpoint'],
      ['partition', 'partition'],
      ['offset', 'int'],
      ['number', 'int'],
      ['count', 'int'],
    ],
    group: 'clients',
    importance: 1,
    narrate: event =>
      `${event.client} lit ${event.count > 1 ? `${event.count} messages` : messageText(event.number)} de ${event.partition}.`,
  },
  'unreadable': {
    fields: [
      ['client', 'endpoint'],
      ['partition', 'partition'],
      ['error', 'error'],
    ],
    group: 'clients',
    importance: 3,
    narrate: event => `${event.client} ne peut plus lire ${event.partition} : ${errorText(event.error)}.`,
  },
  'consumer-moved': {
    fields: [
      ['client', 'endpoint'],
      ['partition', 'partition'],
      ['from', 'int'],
      ['to', 'int'],
    ],
    group: 'clients',
    importance: 3,
    narrate: event =>
      `${event.client} avait lu ${event.partition} jusqu’à ${event.from}, le leader n’a pas cette suite : il reprend à ${event.to}.`,
  },
  'messages-lost': {
    fields: [
      ['partition', 'partition'],
      ['count', 'int'],
      ['total', 'int'],
    ],
    group: 'clients',
    screenTime: 900,
    importance: 3,
    narrate: event =>
      `${plural(event.count, 'message acquitté', 'messages acquittés')} de ${event.partition} : perdu${event.count > 1 ? 's' : ''}.`,
  },
})
