/** Tests the recorder that collects a simulation's requests and watch events for the linearizability checker. */
import { expect, it } from 'vitest'
import { createMonitor, runChecked } from '../../../check/properties.ts'
import { createEngine, type Engine } from '../../../kernel/world.ts'
import {
  createRecorder,
  recordDeliberateStops,
  recordStep,
  recordedRequests,
  recordedWatches,
  appliedChanges,
  type Recorder,
} from './history-record.ts'
import { checkHistoryAndWatches } from './history-watches.ts'
import { act, cluster } from '../../../../tests/support/sim/etcd/helpers.ts'
import type { Call } from '../clients/calls.ts'
import { Outcome, type EtcdState, type Request } from '../state.ts'
import { etcd } from './verification.ts'

const SECOND = 1_000_000
const ALL_KEYS = { key: 'k', end: '\0' } as const

/** Sends the calls one second apart to a three-member cluster with a recorder attached. */
function recordCalls(calls: readonly Call[], settings = {}) {
  const recorder = createRecorder()
  const world = {
    ...etcd,
    invariants: [
      {
        id: 'record',
        start: () => (state: EtcdState, kernel: Engine['kernel']) => recordStep(recorder, state, kernel),
      },
    ],
  }
  const engine = createEngine(world, cluster({ settings }), { seed: 1 }) as Engine<EtcdState>
  const monitor = createMonitor(world)
  const runUntil = (timeUs: number) => runChecked(engine, timeUs, monitor).violations
  runUntil(3 * SECOND)
  for (const [i, call] of calls.entries()) {
    act(engine, { type: 'ask', client: 'c1', call })
    runUntil((4 + i) * SECOND)
  }
  return { engine, recorder, runUntil }
}

const put = (key: string, value: string, lease?: number): Call => ({
  kind: 'put',
  key,
  value,
  ...(lease ? { lease } : {}),
})

/** The history checker's verdict, optionally after altering the request at `alteredIndex`. */
function verdictOf(recorder: Recorder, state: EtcdState, alteredIndex = -1, overrides: Partial<Request> = {}) {
  const requests = state.requests.map((r, i) => (i === alteredIndex ? { ...r, ...overrides } : r))
  return checkHistoryAndWatches(recordedRequests(requests), [
    ...recordedWatches(recorder, state),
    ...appliedChanges(recorder),
  ]).verdict
}

it('records requests and responses as a valid history', () => {
  const {
    engine: { state },
    recorder,
  } = recordCalls([put('k1', 'a'), { kind: 'range', key: 'k1' }, { kind: 'delete', key: 'k1' }, { kind: 'status' }])
  const requests = state.requests
  expect(recordedRequests(requests)).toEqual(
    requests.slice(0, 3).map(({ sentAt, answeredAt, call, reply, index }, i) => ({
      client: 0,
      sentAt,
      answeredAt,
      request: call,
      response: reply,
      outcome: 'ok',
      ...(i === 1 ? {} : { logIndex: index }),
    })),
  )
  expect(verdictOf(recorder, state)).toBe('valid')
})

it('rejects an impossible response', () => {
  const {
    engine: { state },
    recorder,
  } = recordCalls([put('k1', 'a'), { kind: 'range', key: 'k1' }])
  expect(verdictOf(recorder, state, 1, { reply: { kind: 'range', revision: 2, kvs: [], count: 0, more: false } })).toBe(
    'invalid',
  )
})

it('allows an unknown write to take effect, but not a failed one', () => {
  const {
    engine: { state },
    recorder,
  } = recordCalls([put('k1', 'a'), { kind: 'range', key: 'k1' }])
  expect(verdictOf(recorder, state, 0, { outcome: Outcome.Unknown, reply: null })).toBe('valid')
  expect(verdictOf(recorder, state, 0, { outcome: Outcome.Failed, reply: null })).toBe('invalid')
})

it('allows a lease to expire, but not before its TTL', () => {
  const {
    engine: { state, kernel },
    recorder,
    runUntil,
  } = recordCalls([{ kind: 'lease-grant', id: 7, ttl: 2 }, put('k1', 'a', 7)])
  runUntil(kernel.now + 8 * SECOND)
  expect(state.members[0].store.newest.get('k1')?.deleted).toBe(true)
  expect(verdictOf(recorder, state)).toBe('valid')
  const [grant, leasedPut] = state.requests
  expect(recordedRequests([grant, leasedPut]).at(1)).toMatchObject({
    client: -1,
    sentAt: grant.sentAt + 2 * SECOND,
    outcome: 'unknown',
  })
  // With a longer TTL the same deletion would be premature.
  const call = { kind: 'lease-grant', id: 7, ttl: 60 } as const
  const withLongerTtl = [
    { ...grant, call },
    leasedPut,
    {
      ...leasedPut,
      call: { kind: 'range', key: 'k1' } as const,
      sentAt: kernel.now,
      answeredAt: kernel.now + 1,
      reply: { kind: 'range', revision: 3, kvs: [], count: 0, more: false } as const,
    },
  ]
  expect(checkHistoryAndWatches(recordedRequests(withLongerTtl), appliedChanges(recorder)).verdict).toBe('invalid')
})

it('records every batch of a watch from its start revision', () => {
  const puts = Array.from({ length: 6 }, (_, i) => put('k1', String(i)))
  const {
    engine: { state },
    recorder,
  } = recordCalls([put('k1', 'x'), { kind: 'watch', ...ALL_KEYS, revision: 1 }, ...puts])
  const [watch] = recordedWatches(recorder, state)
  expect(watch.startRevision).toBe(1)
  expect(watch.batches.map(b => b.revision)).toEqual([2, 3, 4, 5, 6, 7, 8])
  expect(verdictOf(recorder, state)).toBe('valid')
  recorder.watches[0].batches.splice(3, 1)
  expect(verdictOf(recorder, state)).toBe('invalid')
})

it('starts a new segment of applied changes after a compaction gap', () => {
  const {
    engine: { state, kernel },
    recorder,
  } = recordCalls([put('k1', 'a'), put('k1', 'b'), put('k1', 'c'), { kind: 'compact', revision: 3 }, put('k1', 'd')])
  expect(appliedChanges(recorder).map(segment => [segment.startRevision, segment.batches.length])).toEqual([[2, 4]])
  const lateRecorder = createRecorder()
  recordStep(lateRecorder, state, kernel)
  expect(appliedChanges(lateRecorder).map(segment => [segment.startRevision, segment.batches.length])).toEqual([
    [2, 0],
    [3, 3],
  ])
})

it('reports an unexpected exit, but not a deliberate stop', () => {
  const { engine, recorder, runUntil } = recordCalls([])
  act(engine, { type: 'crash', member: 'm1' })
  recordDeliberateStops(recorder, engine.state)
  expect(runUntil(4 * SECOND)).toEqual([])
  act(engine, { type: 'crash', member: 'm2' })
  expect(runUntil(5 * SECOND)).toMatchObject([{ sentence: 'm2 stopped by itself' }])
})

/** A member's index, its revision, and whether it has just restarted. */
type RevisionSample = [member: number, revision: number, hasRestarted?: true]

function revisionDecreaseAfter(...samples: RevisionSample[]) {
  const { engine, recorder } = recordCalls([])
  for (const [member, revision, hasRestarted] of samples) {
    engine.state.members[member].store.revision = revision
    if (hasRestarted) engine.kernel.processes[member].incarnation++
    recordStep(recorder, engine.state, engine.kernel)
  }
  return recorder.revisionDecrease
}

it('accepts a revision that stays, rises, is behind another member’s, or goes back at a restart', () => {
  expect(revisionDecreaseAfter([0, 1], [0, 1], [0, 4])).toBeNull()
  expect(revisionDecreaseAfter([0, 5], [1, 2], [0, 5])).toBeNull()
  expect(revisionDecreaseAfter([0, 5], [0, 2, true], [0, 3])).toBeNull()
})

it('reports a revision that goes back, even after its own restart or another member’s', () => {
  expect(revisionDecreaseAfter([0, 5], [1, 7], [0, 4])).toMatch('m1 goes back from revision 5 to 4')
  expect(revisionDecreaseAfter([0, 5], [0, 3, true], [0, 2])).toMatch('m1 goes back from revision 3 to 2')
  expect(revisionDecreaseAfter([0, 5], [1, 1, true], [0, 2])).toMatch('m1 goes back from revision 5 to 2')
})
