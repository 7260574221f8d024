/**
 * Tests the checker of etcd's watch guarantees: events must be ordered, complete and consistent with the responses that
 * clients received. An unknown write is one whose client got no response.
 */
import { describe, expect, it } from 'vitest'
import { randomInt, createRandom, streamOf } from '../../../kernel/random.ts'
import {
  executeRequest,
  createReferenceStore,
  ALL_KEYS,
  randomHistory,
  completeWatch,
} from '../../../../tests/support/sim/etcd/history.ts'
import type { AnyRequest } from './history-model.ts'
import { checkHistoryAndWatches, checkWatch, type RecordedWatch } from './history-watches.ts'
import type { WatchEvent } from '../clients/request.ts'
import type { RecordedRequest } from './history-evidence.ts'
import type { RevisionEvents } from '../store/watch.ts'

const put = (key: string, value: string) => ({ kind: 'put', key, value }) as const

/** Sequential requests that create revisions 2 to 6; revision 4 is a two-key transaction. */
const WRITES: readonly AnyRequest[] = [
  put('a', '1'),
  put('b', '1'),
  { kind: 'txn', compare: [], success: [put('a', '2'), put('b', '2')], failure: [] },
  { kind: 'delete', key: 'a' },
  put('c', '1'),
]
const store = createReferenceStore()
const requests = WRITES.map((request, i): RecordedRequest => ({
  client: 1,
  sentAt: 2 * i,
  answeredAt: 2 * i + 1,
  request,
  response: executeRequest(store, request),
  outcome: 'ok',
}))
/** The `i`th event of a revision of `WRITES`, with its previous value only if `prevKv` is set. */
const event = (revision: number, i = 0, prevKv = false): WatchEvent =>
  prevKv ? store.events[revision][i] : { ...store.events[revision][i], prevKv: null }
const batch = (...events: WatchEvent[]): RevisionEvents => ({ revision: 6, events })
/** A progress notification: everything up to this revision has been delivered. */
const progress = (revision: number): RevisionEvents => ({ revision, events: [] })
const watch = (startRevision: number, ...batches: RevisionEvents[]): RecordedWatch => ({
  client: 5,
  range: ALL_KEYS,
  startRevision,
  batches,
})
/** By position: put a (revision 2), put b (3), put a and put b (4), delete a (5), put c (6). */
const allEvents = [event(2), event(3), event(4, 0), event(4, 1), event(5), event(6)]

/** Client 1's last write, not acknowledged and seen by nobody but watches. */
const withLastPutUnknown = requests.map((item, i): RecordedRequest =>
  i === 4 ? { ...item, response: null, outcome: 'unknown' } : item,
)
const withLastPutFailed = withLastPutUnknown.map((item, i): RecordedRequest =>
  i === 4 ? { ...item, outcome: 'failed' } : item,
)

describe('a valid watch', () => {
  it.each<[string, RecordedWatch[]]>([
    ['no watch at all', []],
    ['nothing delivered yet', [watch(2)]],
    ['everything in one batch', [watch(2, batch(...allEvents))]],
    [
      'one batch per revision',
      [
        watch(
          2,
          batch(allEvents[0]),
          batch(allEvents[1]),
          batch(allEvents[2], allEvents[3]),
          batch(allEvents[4]),
          batch(allEvents[5]),
        ),
      ],
    ],
    ['only the beginning so far', [watch(2, batch(allEvents[0], allEvents[1]))]],
    [
      'resumed where another broke off',
      [watch(2, batch(allEvents[0], allEvents[1])), watch(4, batch(...allEvents.slice(2)))],
    ],
    ['one key', [{ ...watch(2, batch(event(2), event(4, 0)), batch(event(5))), range: { key: 'a' } }]],
    [
      'with previous values',
      [
        {
          ...watch(
            2,
            batch(...[2, 3].map(r => event(r, 0, true)), event(4, 0, true), event(4, 1, true), event(5, 0, true)),
          ),
          prevKv: true,
        },
      ],
    ],
    ['with progress notifications', [watch(2, batch(allEvents[0]), progress(2), batch(allEvents[1]), progress(3))]],
    ['no matching events', [{ ...watch(2, progress(6)), range: { key: 'z' } }]],
  ])('%s', (_, watches) => {
    expect(checkHistoryAndWatches(requests, watches)).toMatchObject({ verdict: 'valid', message: '' })
  })

  it('may report a write whose outcome is unknown', () => {
    expect(checkHistoryAndWatches(withLastPutUnknown, [watch(2, batch(...allEvents))]).verdict).toBe('valid')
  })

  it('determines which unknown write created a revision', () => {
    const unknownPut = (key: string): RecordedRequest => ({
      client: 2,
      sentAt: 0,
      answeredAt: 1,
      request: put(key, '1'),
      response: null,
      outcome: 'unknown',
    })
    const watchedEvent = {
      type: 'put',
      kv: { key: 'b', value: '1', createRevision: 2, modRevision: 2, version: 1, lease: 0 },
      prevKv: null,
    } as const
    const verdict = checkHistoryAndWatches(
      [unknownPut('a'), unknownPut('b')],
      [watch(2, { revision: 2, events: [watchedEvent] })],
    )
    expect(verdict).toMatchObject({ verdict: 'valid', history: [{ revision: 2, writer: { request: { key: 'b' } } }] })
  })
})

describe('an invalid watch', () => {
  it.each<[string, RecordedWatch, string]>([
    ['events out of order', watch(2, batch(allEvents[1], allEvents[0])), 'a of revision 2 comes after revision 3'],
    [
      'events out of order between batches',
      watch(2, batch(allEvents[0]), batch(allEvents[4]), batch(allEvents[1])),
      'b of revision 3 comes after revision 5',
    ],
    ['an event twice in a batch', watch(2, batch(allEvents[0], allEvents[0])), 'a of revision 2 comes twice'],
    [
      'an event twice',
      watch(2, batch(allEvents[0], allEvents[1]), batch(allEvents[1])),
      'b of revision 3 comes after revision 3',
    ],
    [
      'an event missing',
      watch(2, batch(allEvents[0]), batch(allEvents[2], allEvents[3])),
      'b of revision 3 is missing',
    ],
    ['the first event missing', watch(2, batch(allEvents[1])), 'a of revision 2 is missing'],
    [
      'an event missing before a progress notification',
      watch(2, batch(allEvents[0]), progress(3)),
      'b of revision 3 is missing',
    ],
    [
      'an event after the progress notification that covers it',
      watch(2, batch(allEvents[0]), progress(4), batch(allEvents[1])),
      'comes after revision 4',
    ],
    ['resumed too late', watch(4, batch(allEvents[4])), 'a of revision 4 is missing'],
    [
      'resumed too early',
      watch(4, batch(allEvents[1], allEvents[2], allEvents[3])),
      'b of revision 3 is before what it asked for',
    ],
    [
      'a revision torn over two batches',
      watch(2, batch(allEvents[0], allEvents[1], allEvents[2]), batch(allEvents[3])),
      'b of revision 4 comes after revision 4',
    ],
    [
      'half a revision',
      watch(2, batch(allEvents[0], allEvents[1], allEvents[2]), batch(allEvents[4])),
      'b of revision 4 is missing',
    ],
    [
      'a revision in another order',
      watch(2, batch(allEvents[0], allEvents[1], allEvents[3], allEvents[2])),
      'should be',
    ],
    ['another value', watch(2, batch({ ...allEvents[0], kv: { ...allEvents[0].kv, value: '9' } })), 'should be'],
    [
      'a deletion reported as a put',
      watch(2, batch(...allEvents.slice(0, 4), { ...allEvents[4], type: 'put' })),
      'should be',
    ],
    [
      'an event that nobody made',
      watch(2, {
        revision: 7,
        events: [...allEvents, { ...allEvents[5], kv: { ...allEvents[5].kv, modRevision: 7 } }],
      }),
      'c of revision 7 was never written',
    ],
    [
      'an event of a key not watched',
      { ...watch(2, batch(allEvents[0], allEvents[1])), range: { key: 'a' } },
      'b was not watched',
    ],
    [
      'a previous value that was not asked for',
      watch(2, batch(allEvents[0], allEvents[1], event(4, 0, true), allEvents[3])),
      'should be',
    ],
    [
      'an event of a later revision than the store’s',
      watch(2, { revision: 1, events: [allEvents[0]] }),
      'a store at revision 1',
    ],
  ])('%s', (_, invalidWatch, expectedMessage) => {
    const verdict = checkHistoryAndWatches(requests, [invalidWatch])
    expect(verdict).toMatchObject({ verdict: 'invalid', property: 'watch' })
    expect(verdict.message).toContain(expectedMessage)
  })

  it('reports a write that failed', () => {
    expect(checkHistoryAndWatches(withLastPutFailed, [watch(2, batch(...allEvents))])).toMatchObject({
      verdict: 'invalid',
      property: 'watch',
      message: expect.stringContaining('c of revision 6 was never written'),
    })
  })

  it('disagrees with another watch on an unknown write', () => {
    const conflictingWatch = watch(
      2,
      batch(...allEvents.slice(0, 5), { ...allEvents[5], kv: { ...allEvents[5].kv, version: 2 } }),
    )
    expect(checkHistoryAndWatches(withLastPutUnknown, [watch(2, batch(...allEvents)), conflictingWatch])).toMatchObject(
      {
        verdict: 'invalid',
        property: 'watch',
      },
    )
  })

  it('is not blamed when the responses alone are inconsistent', () => {
    const falsified = requests.map((item, i): RecordedRequest =>
      i === 0 ? { ...item, response: { kind: 'put', revision: 2, prevKv: event(2).kv } } : item,
    )
    expect(checkHistoryAndWatches(falsified, [watch(2, batch(...allEvents))])).toMatchObject({
      verdict: 'invalid',
      property: 'history',
    })
  })
})

describe('a watch with a gap, where half of the outcomes are unknown', () => {
  const {
    requests,
    watches: [appliedChanges],
  } = randomHistory(1, { count: 400, keys: 2, unknownFraction: 0.5, values: 4 })
  const received = appliedChanges.batches.flatMap(({ events }) => events)
  const omittedIndex = received.length >> 1
  const watchWithGap = {
    ...appliedChanges,
    client: 9,
    batches: [{ revision: appliedChanges.batches[0].revision, events: received.toSpliced(omittedIndex, 1) }],
  }
  const expectedMessage = `${received[omittedIndex].kv.key} of revision ${received[omittedIndex].kv.modRevision} is missing`

  // The third argument is the search's step budget; the fourth, the applied changes, is a hint for the search.
  it('is not blamed when the responses cannot be checked within the budget', () => {
    expect(checkHistoryAndWatches(requests, [watchWithGap], 2_000)).toMatchObject({
      verdict: 'invalid',
      property: null,
    })
  })

  it('is blamed when the members’ applied changes explain the responses', () => {
    const verdict = checkHistoryAndWatches(requests, [watchWithGap], 2_000, [appliedChanges])
    expect(verdict).toMatchObject({
      verdict: 'invalid',
      property: 'watch',
      message: expect.stringContaining(expectedMessage),
    })
  })

  it('is blamed when that hint is wrong but the responses are consistent', () => {
    expect(checkHistoryAndWatches(requests, [watchWithGap], 20_000, [watchWithGap])).toMatchObject({
      verdict: 'invalid',
      property: 'watch',
    })
  })
})

describe('watches of random histories', () => {
  it('make histories with many unknown outcomes decidable', () => {
    for (let seed = 1; seed <= 10; seed++) {
      const { requests, watches } = randomHistory(seed, { count: 600, keys: 2, unknownFraction: 0.2 })
      const lastRead = requests.findLast(
        ({ response }) => response?.kind === 'range' && response.kvs.length > 0,
      ) as RecordedRequest
      const corrupted = requests.map((item): RecordedRequest =>
        item === lastRead && item.response?.kind === 'range'
          ? {
              ...item,
              response: { ...item.response, kvs: item.response.kvs.map(kv => ({ ...kv, version: kv.version + 1 })) },
            }
          : item,
      )
      expect(checkHistoryAndWatches(requests, watches).verdict).toBe('valid')
      expect(checkHistoryAndWatches(corrupted, watches, 20_000)).toMatchObject({ verdict: 'invalid' })
    }
  })

  it('are accepted', () => {
    for (let seed = 1; seed <= 40; seed++) {
      const history = randomHistory(seed, {
        count: 300,
        clients: 1 + (seed % 5),
        unknownFraction: (seed % 3) * 0.1,
        values: seed % 2 ? 300 : 4,
      })
      expect(checkHistoryAndWatches(history.requests, history.watches), `seed ${seed}`).toMatchObject({
        verdict: 'valid',
      })
    }
  })

  it.each<[string, (events: WatchEvent[], index: number) => WatchEvent[]]>([
    ['an event is left out', (events, index) => events.toSpliced(index, 1)],
    ['an event comes twice', (events, index) => events.toSpliced(index, 0, events[index])],
    ['two neighbours are swapped', (events, index) => events.toSpliced(index, 2, events[index + 1], events[index])],
    [
      'a version is wrong',
      (events, index) =>
        events.with(index, { ...events[index], kv: { ...events[index].kv, version: events[index].kv.version + 1 } }),
    ],
  ])('are rejected for all 50 seeds when %s', (_, corrupt) => {
    for (let seed = 1; seed <= 50; seed++) {
      const { requests, watches } = randomHistory(seed, { count: 200 })
      const events = watches[0].batches.flatMap(item => item.events)
      // Not the last event: omitting it would just be an unfinished watch.
      const index = randomInt(streamOf(createRandom(seed), 'corruption'), events.length - 2)
      const changed = {
        ...watches[0],
        batches: [{ revision: events[events.length - 1].kv.modRevision, events: corrupt(events, index) }],
      }
      expect(checkHistoryAndWatches(requests, [changed]), `seed ${seed}`).toMatchObject({
        verdict: 'invalid',
        property: 'watch',
      })
    }
  })

  it('pass the standalone check for any range', () => {
    expect(checkWatch(completeWatch(store, 1, ALL_KEYS, 2, true))).toBeNull()
    expect(checkWatch(completeWatch(store, 1, { key: 'a' }, 3))).toBeNull()
  })
})
