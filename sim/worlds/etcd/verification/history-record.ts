/**
 * Collects the input of the linearizability and watch checkers (`histories.ts`, `history-watches.ts`) during a fuzzed
 * run. Requests are read from the final state; transient data (watch events, member revisions, process exits) is
 * collected after every event.
 */
import type { Kernel } from '../../../kernel/world.ts'
import type { AnyRequest } from './history-model.ts'
import type { RecordedWatch } from './history-watches.ts'
import type { Call } from '../clients/calls.ts'
import type { WatchEvent } from '../clients/request.ts'
import { eventsSince, type RevisionEvents } from '../store/watch.ts'
import type { Store } from '../store/store.ts'
import { Outcome, type EtcdState, type Membership, type Request, type WatchBatch } from '../state.ts'
import type { RecordedRequest } from './history-evidence.ts'

export interface Recorder {
  /** By watcher id: its start revision, its buffer as last seen (`received`), and every batch so far. */
  readonly watches: {
    readonly startRevision: number
    received: readonly WatchBatch[]
    readonly batches: WatchBatch[]
  }[]
  /** The first time that a member's revision went back, other than at a restart, which begins from its snapshot. */
  revisionDecrease: string | null
  /**
   * The events of each revision, from the first member to apply it. A new segment starts where compaction left a gap.
   */
  readonly segments: { readonly startRevision: number; lastRevision: number; readonly batches: RevisionEvents[] }[]
  /** By member, as last seen: its revision, how many times it has started, and whether it was running. */
  readonly memberStates: { revision: number; startCount: number; isRunning: boolean }[]
  /** The highest index applied by any member, and the membership at that index. */
  latestApplied: { applied: number; membership: Membership } | null
}

export function createRecorder(): Recorder {
  return {
    watches: [],
    revisionDecrease: null,
    segments: [{ startRevision: 2, lastRevision: 1, batches: [] }],
    memberStates: [],
    latestApplied: null,
  }
}

/**
 * Call after every event, because watchers keep only their latest batches. Returns a violation if a member exited on
 * its own (e.g. a Raft panic) without having been removed.
 */
export function recordStep(recorder: Recorder, state: EtcdState, kernel: Kernel): string | null {
  for (const { id, nextRevision, received } of state.watchers) {
    const recorded = (recorder.watches[id] ??= { startRevision: nextRevision, received: [], batches: [] })
    if (recorded.received === received) continue
    const lastRecordedBatch = recorded.received.at(-1)
    recorded.batches.push(
      ...received.slice(lastRecordedBatch === undefined ? 0 : received.indexOf(lastRecordedBatch) + 1),
    )
    recorded.received = received
  }
  for (let i = 0; i < state.members.length; i++) {
    const { name, node, data, store, applied, membership } = state.members[i]
    const { incarnation } = kernel.processes[i]
    const recorded = (recorder.memberStates[i] ??= { revision: -1, startCount: 0, isRunning: false })
    if (node === null) {
      const wasRemoved = recorder.latestApplied?.membership.removed.includes(data?.raftId ?? 0)
      if (recorded.isRunning && !wasRemoved) return `${name} stopped by itself`
      recorded.isRunning = false
      continue
    }
    recorded.isRunning = true
    if (recorded.revision !== store.revision || recorded.startCount !== incarnation) {
      if (store.revision < recorded.revision && recorded.startCount === incarnation)
        recorder.revisionDecrease ??= `${name} goes back from revision ${recorded.revision} to ${store.revision} at ${kernel.now}`
      recorded.revision = store.revision
      recorded.startCount = incarnation
      recordChanges(recorder, store)
    }
    if (recorder.latestApplied === null || applied > recorder.latestApplied.applied)
      recorder.latestApplied = { applied, membership }
  }
  return null
}

function recordChanges({ segments }: Recorder, store: Store): void {
  let segment = segments[segments.length - 1]
  if (store.revision <= segment.lastRevision) return
  if (store.compacted > segment.lastRevision + 1)
    segments.push((segment = { startRevision: store.compacted, lastRevision: store.compacted - 1, batches: [] }))
  const newBatches = eventsSince(store, ALL_KEYS, segment.lastRevision + 1)
  if ('compactRevision' in newBatches) return
  segment.batches.push(...newBatches.map(({ revision, events }) => ({ revision, events: withoutPrevKv(events) })))
  segment.lastRevision = store.revision
}

const ALL_KEYS = { key: '\0', end: '\0' } as const

const withoutPrevKv = (events: readonly WatchEvent[]) => events.map(e => ({ ...e, prevKv: null }))

/** Call after actions, so that deliberate stops are not reported as violations. */
export function recordDeliberateStops({ memberStates }: Recorder, { members }: EtcdState): void {
  for (const [i, memberState] of memberStates.entries()) memberState.isRunning &&= members[i].node !== null
}

/** All store requests, plus a possible revocation for each lease that may expire. */
export function recordedRequests(requests: readonly Request[]): readonly RecordedRequest[] {
  const recorded: RecordedRequest[] = []
  for (const request of requests) {
    const entry = toRecordedRequest(request)
    if (entry === null) continue
    recorded.push(entry)
    if (request.call.kind !== 'lease-grant' || entry.outcome === 'failed') continue
    // A lease cannot expire before its TTL has elapsed.
    const earliestExpiry = request.sentAt + request.call.ttl * 1_000_000
    recorded.push({
      client: INTERNAL_CLIENT_ID,
      sentAt: earliestExpiry,
      answeredAt: Infinity,
      request: { kind: 'lease-revoke', id: request.call.id },
      response: null,
      outcome: 'unknown',
    })
  }
  return recorded
}

/** Pseudo client id for the members' own requests. */
const INTERNAL_CLIENT_ID = -1

/** Null for a call that the model of the store does not cover, such as a change of membership. */
function storeRequestOf(call: Call): AnyRequest | null {
  switch (call.kind) {
    case 'put':
    case 'delete':
    case 'txn':
    case 'range':
    case 'compact':
    case 'lease-grant':
    case 'lease-revoke':
      return call
    default:
      return null
  }
}

function toRecordedRequest(request: Request): RecordedRequest | null {
  const { client, call, sentAt, answeredAt, outcome, reply, index } = request
  const storeRequest = storeRequestOf(call)
  if (!storeRequest) return null
  const commonFields = { client, sentAt, request: storeRequest, ...(index > 0 ? { logIndex: index } : {}) }
  if (outcome === Outcome.Ok)
    return { ...commonFields, answeredAt, response: reply as RecordedRequest['response'], outcome: 'ok' }
  return {
    ...commonFields,
    answeredAt: Infinity,
    response: null,
    outcome: outcome === Outcome.Failed ? 'failed' : 'unknown',
  }
}

/**
 * What each watch received. `prevKv` is checked only in runs without compaction, which can remove it before a watch
 * resumes.
 */
export function recordedWatches({ watches }: Recorder, { requests, watchers }: EtcdState): readonly RecordedWatch[] {
  const prevKv = !requests.some(r => r.call.kind === 'compact')
  const batchOf = ({ revision, events }: WatchBatch): RevisionEvents => ({
    revision,
    events: prevKv ? events : withoutPrevKv(events),
  })
  return watchers.map(({ id, client, range }) => ({
    client,
    range,
    startRevision: watches[id].startRevision,
    prevKv,
    batches: watches[id].batches.map(batchOf),
  }))
}

/** The changes that members applied, presented as lossless watches. */
export function appliedChanges({ segments }: Recorder): readonly RecordedWatch[] {
  return segments.map(({ startRevision, batches }) => ({
    client: INTERNAL_CLIENT_ID,
    range: ALL_KEYS,
    startRevision,
    batches,
  }))
}
