/** Events of a single etcd message that the user duplicates or delays. */
import { delayText } from '../../../kernel/durations.ts'
import { defineEvents, fault, NODE_PAIR_FIELDS } from '../../../kernel/event-table.ts'
import { clientField, type Names } from './phrases.ts'

/** Events numbered after Raft's. Add new events at the end, so that existing codes do not change. */
export const messageFaultEvents = defineEvents<Names>()({
  'message-doubled': {
    fields: [...NODE_PAIR_FIELDS, ['message', 'message'], ['term', 'int']],
    group: 'failures',
    screenTime: 400,
    importance: 2,
    narrate: event => `Un message de ${event.from} à ${event.to} est doublé exprès.`,
    landmark: event => fault(`message ${event.from}–${event.to} doublé`),
  },
  'message-delayed': {
    fields: [...NODE_PAIR_FIELDS, ['message', 'message'], ['term', 'int'], ['by', 'int']],
    group: 'failures',
    screenTime: 400,
    importance: 2,
    narrate: event => `Un message de ${event.from} à ${event.to} est retardé exprès de ${delayText(event.by)}.`,
    landmark: event => fault(`message ${event.from}–${event.to} retardé`),
  },
  // `answer` is 1 if the member's answer is delayed, 0 if the request is. `by` is the delay, µs.
  'request-delayed': {
    fields: [...clientField, ['request', 'int'], ['member', 'node'], ['answer', 'int'], ['by', 'int']],
    group: 'failures',
    screenTime: 400,
    importance: 2,
    narrate: (event, names) =>
      event.answer === 1
        ? `La réponse de ${event.member} pour ${names.request(event.request)} est retardée exprès de ${delayText(event.by)}.`
        : `${names.request(event.request)} arrivera chez ${event.member} avec ${delayText(event.by)} de retard, exprès.`,
    landmark: event => fault(event.answer === 1 ? 'réponse retardée' : 'demande retardée'),
  },
})
