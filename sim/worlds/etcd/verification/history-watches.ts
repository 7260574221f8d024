/**
 * Checks etcd's watch guarantees (API guarantees, watch APIs): events are ordered by revision, unique and complete from
 * the start revision; a revision is never split across batches; and no event arrives for a revision that a progress
 * notification has covered.
 */
import { checkHistory, type HistoryVerdict, type HistoryRevision } from './histories.ts'
import { isInRange, isSameKeyValue } from './history-model.ts'
import type { KeyRange, WatchEvent } from '../clients/request.ts'
import type { RecordedRequest } from './history-evidence.ts'
import { addToGroup } from '../lists.ts'
import type { RevisionEvents } from '../store/watch.ts'

export interface RecordedWatch {
  readonly client: number
  readonly range: KeyRange
  /** Start revision. If none was requested: the revision at creation plus one. */
  readonly startRevision: number
  readonly prevKv?: boolean
  /** Each has its header's revision. A batch without events is a progress notification up to it. */
  readonly batches: readonly RevisionEvents[]
}

/** Checks one watch in isolation; returns the first violation, or null. */
export function checkWatch({ client, startRevision, range, batches }: RecordedWatch): string | null {
  const violation = (problem: string) => `client ${client}'s watch from revision ${startRevision}: ${problem}`
  // All up to this revision has been delivered.
  let deliveredRevision = startRevision - 1
  for (const { revision, events } of batches) {
    let lastEventRevision = deliveredRevision
    const keysInRevision = new Set<string>()
    for (const { kv } of events) {
      if (kv.modRevision <= deliveredRevision) {
        return violation(
          kv.modRevision < startRevision
            ? `${kv.key} of revision ${kv.modRevision} is before what it asked for`
            : `${kv.key} of revision ${kv.modRevision} comes after revision ${deliveredRevision} was delivered`,
        )
      }
      if (kv.modRevision < lastEventRevision)
        return violation(`${kv.key} of revision ${kv.modRevision} comes after revision ${lastEventRevision}`)
      if (kv.modRevision > revision)
        return violation(`${kv.key} of revision ${kv.modRevision} comes from a store at revision ${revision}`)
      if (kv.modRevision > lastEventRevision) keysInRevision.clear()
      // A transaction writes a key once at most.
      if (keysInRevision.has(kv.key)) return violation(`${kv.key} of revision ${kv.modRevision} comes twice`)
      if (!isInRange(kv.key, range)) return violation(`${kv.key} was not watched`)
      keysInRevision.add(kv.key)
      lastEventRevision = kv.modRevision
    }
    deliveredRevision = events.length > 0 ? lastEventRevision : Math.max(deliveredRevision, revision)
  }
  return null
}

function compareWatchesWithHistory(
  watches: readonly RecordedWatch[],
  history: readonly HistoryRevision[],
): string | null {
  const produced = new Map(history.map(entry => [entry.revision, entry.events]))
  for (const watch of watches) {
    const received = indexReceivedEvents(watch)
    for (const revision of new Set([...received.eventsByRevision.keys(), ...produced.keys()])) {
      const difference = findEventMismatch(received, produced.get(revision) ?? [], revision)
      if (difference) return `client ${watch.client}'s watch from revision ${watch.startRevision}: ${difference}`
    }
  }
  return null
}

interface WatchVerdict {
  readonly verdict: 'valid' | 'invalid' | 'unknown'
  /** Which guarantee is violated; null if none is, or if the budget ran out. */
  readonly property: 'history' | 'watch' | null
  readonly message: string
  /** Empty unless the verdict is `valid`. */
  readonly history: readonly HistoryRevision[]
}

/**
 * Checks that one history explains both the responses and the watches. On failure, checks the responses alone to tell
 * which is at fault.
 *
 * @param appliedChanges the changes that members applied, used as a hint to shorten that second search
 */
export function checkHistoryAndWatches(
  requests: readonly RecordedRequest[],
  watches: readonly RecordedWatch[],
  budget?: number,
  appliedChanges: readonly RecordedWatch[] = [],
): WatchVerdict {
  for (const watch of watches) {
    const message = checkWatch(watch)
    if (message) return { verdict: 'invalid', property: 'watch', message, history: [] }
  }
  const withWatches = searchHistory(requests, watches, budget)
  if (withWatches.verdict === 'linearizable') {
    const message = compareWatchesWithHistory(watches, withWatches.history)
    if (message) return { verdict: 'invalid', property: 'watch', message, history: [] }
    return { verdict: 'valid', property: null, message: '', history: withWatches.history }
  }
  // No history explains both. If one explains the responses alone, the watches are at fault.
  const withHint = searchHistory(requests, appliedChanges, budget)
  const withoutWatches =
    withHint.verdict === 'linearizable' || appliedChanges.length === 0 ? withHint : checkHistory(requests, { budget })
  if (withoutWatches.verdict === 'not-linearizable') return failureVerdict(withoutWatches, 'history')
  if (withoutWatches.verdict !== 'linearizable') return failureVerdict(withWatches, null)
  const difference = compareWatchesWithHistory(watches, withoutWatches.history)
  const verdict = failureVerdict(withWatches, 'watch')
  return { ...verdict, message: difference ?? verdict.message }
}

function searchHistory(
  requests: readonly RecordedRequest[],
  watches: readonly RecordedWatch[],
  budget?: number,
): HistoryVerdict {
  const received = watches.map(indexReceivedEvents)
  return checkHistory(requests, {
    budget,
    watchEvents: watches.flatMap(({ batches }) => batches.flatMap(({ events }) => events)),
    acceptsEvents: (revision, events) =>
      received.every(watchEvents => findEventMismatch(watchEvents, events, revision) === null),
  })
}

function failureVerdict(
  { verdict, message }: Exclude<HistoryVerdict, { verdict: 'linearizable' }>,
  property: 'history' | 'watch' | null,
): WatchVerdict {
  return { verdict: verdict === 'unknown' ? 'unknown' : 'invalid', property, message, history: [] }
}

function indexReceivedEvents(watch: RecordedWatch) {
  const eventsByRevision = new Map<number, WatchEvent[]>()
  let deliveredRevision = watch.startRevision - 1
  for (const batch of watch.batches) {
    for (const event of batch.events) {
      addToGroup(eventsByRevision, event.kv.modRevision, event)
      deliveredRevision = event.kv.modRevision
    }
    if (batch.events.length === 0) deliveredRevision = Math.max(deliveredRevision, batch.revision)
  }
  return { watch, eventsByRevision, deliveredRevision }
}

/** Describes how the events received for a revision differ from those it produced, or returns null. */
function findEventMismatch(
  { watch, eventsByRevision, deliveredRevision }: ReturnType<typeof indexReceivedEvents>,
  produced: readonly WatchEvent[],
  revision: number,
): string | null {
  if (revision < watch.startRevision || revision > deliveredRevision) return null
  const received = eventsByRevision.get(revision) ?? []
  const expected = produced.filter(({ kv }) => isInRange(kv.key, watch.range))
  const missing = expected.find(({ kv }) => !received.some(event => event.kv.key === kv.key))
  if (missing) return `${missing.kv.key} of revision ${revision} is missing`
  for (const [i, event] of received.entries()) {
    const expectedEvent = expected[i]
    if (expectedEvent === undefined) return `${event.kv.key} of revision ${revision} was never written`
    const prevKv = watch.prevKv ? expectedEvent.prevKv : null
    if (
      event.type !== expectedEvent.type ||
      !isSameKeyValue(event.kv, expectedEvent.kv) ||
      !isSameKeyValue(event.prevKv, prevKv)
    ) {
      return `${JSON.stringify(event)} should be ${JSON.stringify({ ...expectedEvent, prevKv })}`
    }
  }
  return null
}
