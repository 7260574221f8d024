/**
 * Tests what is derived from a table of event definitions. The methods take an event's code (its position in the table)
 * and its field values. A landmark is a timeline mark.
 */
import { expect, test } from 'vitest'
import { codesOf, createEventMethods, defineEvents, readFields } from './event-table.ts'

interface Names {
  readonly machineName: (index: number) => string
}
const EVENTS = defineEvents<Names>()({
  'stopped': {
    fields: [['machine', 'node']],
    group: 'failures',
    screenTime: 400,
    importance: 3,
    narrate: (event, names) => `${names.machineName(event.machine)} s’arrête.`,
    landmark: (event, names) => ({ kind: 'fault', text: names.machineName(event.machine) }),
  },
  'message-sent': {
    fields: [
      ['about', 'int'],
      ['delay', 'int'],
    ],
    group: event => (event.about === 1 ? 'clients' : 'copies'),
    screenTime: event =>
      event.about === 1 ? { virtualDuration: event.delay, playbackMs: 700 } : event.about === 2 ? 50 : null,
    importance: event => (event.about === 1 ? 1 : 0),
    narrate: () => null,
  },
  'ticked': { fields: [], group: 'copies' },
})
const eventMethods = createEventMethods(EVENTS, (names: readonly string[]) => ({ machineName: index => names[index] }))

test('numbers events in table order, under PascalCase names', () => {
  expect(codesOf(EVENTS)).toEqual({ Stopped: 0, MessageSent: 1, Ticked: 2 })
  expect(eventMethods.eventTypes.map(kind => kind.name)).toEqual(['stopped', 'message-sent', 'ticked'])
  expect(eventMethods.eventTypes[1].fields).toEqual([
    ['about', 'int'],
    ['delay', 'int'],
  ])
})

test('derives the event methods from a definition and the state’s names', () => {
  expect(eventMethods.group(0, [1])).toBe('failures')
  expect(eventMethods.slowMotionOf(0, [1])).toEqual({ virtualDuration: 0, playbackMs: 400 })
  expect(eventMethods.importance(0, [1])).toBe(3)
  expect(eventMethods.narrate(['m1', 'm2'], 0, [1])).toBe('m2 s’arrête.')
  expect(eventMethods.landmark(['m1', 'm2'], 0, [1])).toEqual({ kind: 'fault', text: 'm2' })
})

test('names the fields whose kind has a lookup, and keeps their numbers', () => {
  const events = defineEvents<{ readonly node: (id: number) => string }>()({
    elected: {
      fields: [
        ['leader', 'node'],
        ['term', 'int'],
      ],
      group: 'votes',
      narrate: ({ leader, term, ids }) => `${leader} (${ids.leader}), mandat ${term}`,
    },
  })
  const { narrate } = createEventMethods(events, () => ({ node: id => `m${id}` }))
  expect(narrate(null, 0, [2, 7])).toBe('m2 (2), mandat 7')
})

test('passes field values to callbacks', () => {
  expect([1, 2, 3].map(about => eventMethods.group(1, [about, 9]))).toEqual(['clients', 'copies', 'copies'])
  expect([1, 2, 3].map(about => eventMethods.slowMotionOf(1, [about, 9]))).toEqual([
    { virtualDuration: 9, playbackMs: 700 },
    { virtualDuration: 0, playbackMs: 50 },
    null,
  ])
  expect([1, 2, 3].map(about => eventMethods.importance(1, [about, 9]))).toEqual([1, 0, 0])
})

test('defaults to no screen time, importance, sentence or landmark', () => {
  expect([
    eventMethods.slowMotionOf(2, []),
    eventMethods.importance(2, []),
    eventMethods.narrate([], 2, []),
    eventMethods.landmark([], 2, []),
  ]).toEqual([null, 0, null, null])
})

test('reads fields by name, and a field of another event does not compile', () => {
  const event = readFields(EVENTS['message-sent'], [2, 9, 0])
  expect(event).toEqual({ about: 2, delay: 9 })
  // @ts-expect-error `machine` is a field of "stopped".
  expect(event.machine).toBeUndefined()
  defineEvents<Names>()({
    ...EVENTS,
    // @ts-expect-error `delay` is a field of "message-sent".
    started: { fields: [['machine', 'node']], group: 'failures', screenTime: event => event.delay },
  })
})
