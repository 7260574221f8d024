/**
 * Property tests against a naive model that copies all keys at every revision, keeps every event and shares no code
 * with the store.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type {
  Compare,
  KeyRange,
  KeyValue,
  Operation,
  StoreRequest,
  StoreResponse,
  WatchEvent,
} from '../clients/request.ts'
import { applyToStore, eventsOf } from './apply.ts'
import { hashKV } from './hash.ts'
import type { KeyRecord } from './records.ts'
import { validateRequest } from './validate.ts'
import { recordBytes } from './size.ts'
import { applyRestoreOptions, snapshotOf, storeFrom } from './snapshot.ts'
import { attachedKeys, copyStore, createStore, readRange, type Store } from './store.ts'
import { eventsSince } from './watch.ts'

fc.configureGlobal({ seed: 20_261_120 })

type Keys = ReadonlyMap<string, KeyValue>

interface Model {
  /** By revision; the first two are of the empty store. */
  states: Keys[]
  events: WatchEvent[][]
  compacted: number
  /** TTL by lease id. */
  leases: Map<number, number>
}

const createModel = (): Model => ({
  states: [new Map(), new Map()],
  events: [[], []],
  compacted: -1,
  leases: new Map(),
})
const revisionOf = (model: Model) => model.states.length - 1

const COMPACTED = 'etcdserver: mvcc: required revision has been compacted'
const FUTURE = 'etcdserver: mvcc: required revision is a future revision'
const NO_LEASE = 'etcdserver: requested lease not found'

function isInRange({ key, end }: KeyRange, candidate: string): boolean {
  if (!end) return candidate === key
  return end === '\0' ? candidate >= key : candidate >= key && candidate < end
}

const selectRange = (keys: Keys, range: KeyRange) =>
  [...keys.values()].filter(kv => isInRange(range, kv.key)).sort((a, b) => (a.key < b.key ? -1 : 1))

function modelRange(
  model: Model,
  keys: Keys,
  current: number,
  { revision = 0, limit = 0, ...range }: KeyRange & { revision?: number; limit?: number },
): StoreResponse {
  const error = (text: string): StoreResponse => ({ kind: 'error', revision: revisionOf(model), error: text })
  if (revision > current) return error(FUTURE)
  if (revision > 0 && revision < model.compacted) return error(COMPACTED)
  const found = selectRange(revision > 0 && revision < current ? model.states[revision] : keys, range)
  const kvs = limit > 0 ? found.slice(0, limit) : found
  return { kind: 'range', revision: current, kvs, count: found.length, more: kvs.length < found.length }
}

function passesCompare(keys: Keys, { key, target, result, operand }: Compare): boolean {
  const kv = keys.get(key)
  if (target === 'value' && !kv) return false
  const value =
    target === 'value'
      ? kv!.value
      : ({ version: kv?.version, create: kv?.createRevision, mod: kv?.modRevision, lease: kv?.lease }[target] ?? 0)
  return { '=': value === operand, '!=': value !== operand, '<': value < operand, '>': value > operand }[result]
}

function applyToModel(model: Model, request: StoreRequest): StoreResponse {
  const before = revisionOf(model)
  const error = (text: string): StoreResponse => ({ kind: 'error', revision: before, error: text })
  const keys = new Map(model.states[before])
  const events: WatchEvent[] = []
  const current = () => before + (events.length > 0 ? 1 : 0)
  // `prevKv` of events is of the revision before, whatever the transaction did meanwhile.
  const remove = (kv: KeyValue) => {
    keys.delete(kv.key)
    const tombstone = { key: kv.key, value: '', createRevision: 0, modRevision: before + 1, version: 0, lease: 0 }
    events.push({ type: 'delete', kv: tombstone, prevKv: model.states[before].get(kv.key) ?? null })
  }
  const run = (operation: Operation): StoreResponse => {
    if (operation.kind === 'range') return modelRange(model, keys, current(), operation)
    if (operation.kind === 'delete') {
      const found = selectRange(keys, operation)
      found.forEach(remove)
      return { kind: 'delete', revision: current(), deleted: found.length, prevKvs: operation.prevKv ? found : [] }
    }
    const old = keys.get(operation.key)
    const kv = {
      key: operation.key,
      value: operation.value,
      createRevision: old?.createRevision ?? before + 1,
      modRevision: before + 1,
      version: (old?.version ?? 0) + 1,
      lease: operation.lease ?? 0,
    }
    keys.set(kv.key, kv)
    events.push({ type: 'put', kv, prevKv: kv.version === 1 ? null : (model.states[before].get(kv.key) ?? null) })
    return { kind: 'put', revision: current(), prevKv: operation.prevKv ? (old ?? null) : null }
  }
  const runAll = (operations: readonly Operation[]): StoreResponse[] | string => {
    for (const o of operations) {
      if (o.kind === 'put' && o.lease && !model.leases.has(o.lease)) return NO_LEASE
      if (o.kind === 'range' && o.revision && o.revision > before) return FUTURE
      if (o.kind === 'range' && o.revision && o.revision < model.compacted) return COMPACTED
    }
    return operations.map(run)
  }
  const commit = (response: StoreResponse): StoreResponse => {
    if (events.length > 0) {
      model.states.push(keys)
      model.events.push(events)
    }
    return response
  }
  switch (request.kind) {
    case 'put':
    case 'delete': {
      const responses = runAll([request])
      return typeof responses === 'string' ? error(responses) : commit(responses[0])
    }
    case 'txn': {
      const succeeded = request.compare.every(c => passesCompare(keys, c))
      const responses = runAll(succeeded ? request.success : request.failure)
      return typeof responses === 'string'
        ? error(responses)
        : commit({ kind: 'txn', revision: current(), succeeded, responses })
    }
    case 'compact':
      if (request.revision <= model.compacted) return error(COMPACTED)
      if (request.revision > before) return error(FUTURE)
      model.compacted = request.revision
      return { kind: 'compact', revision: before }
    case 'lease-grant': {
      if (model.leases.has(request.id)) return error('etcdserver: lease already exists')
      const ttl = Math.max(2, request.ttl)
      model.leases.set(request.id, ttl)
      return { kind: 'lease-grant', revision: before, id: request.id, ttl }
    }
    case 'lease-revoke':
      if (!model.leases.delete(request.id)) return error(NO_LEASE)
      selectRange(keys, { key: '\0', end: '\0' })
        .filter(kv => kv.lease === request.id)
        .forEach(remove)
      return commit({ kind: 'lease-revoke', revision: current() })
  }
}

function modelEventsSince(model: Model, range: KeyRange, from: number): ReturnType<typeof eventsSince> {
  if (from < model.compacted) return { compactRevision: model.compacted }
  return model.events
    .map((all, revision) => {
      const inside = all.filter(e => isInRange(range, e.kv.key))
      if (revision !== model.compacted) return { revision, events: inside }
      // At the compacted revision only each key's last event remains, without its previous value.
      const last = inside.filter((e, i) => !inside.slice(i + 1).some(later => later.kv.key === e.kv.key))
      return { revision, events: last.map(e => ({ ...e, prevKv: null })) }
    })
    .filter(({ revision, events }) => revision >= from && events.length > 0)
}

// Few keys and low revisions, so that writes, deletes and compactions interact.
const key = fc.constantFrom('a', 'b', 'd/1')
/** Range ends: none or '' for a single key, '\0' for all keys from `key` on. */
const end = fc.constantFrom(undefined, '', 'c', 'd0', '\0')
const value = fc.constantFrom('', 'x', 'y', 'é', 'a longer one')
const lease = fc.constantFrom(0, 0, 0, 1, 2, 3)
const revision = fc.nat(16)
const put = fc.record({ kind: fc.constant('put' as const), key, value, lease, prevKv: fc.boolean() })
const del = fc.record({ kind: fc.constant('delete' as const), key, end, prevKv: fc.boolean() })
const range = fc.record({
  kind: fc.constant('range' as const),
  key,
  end,
  revision: fc.oneof(fc.constant(0), revision),
  limit: fc.nat(3),
})
const operations = fc.array(fc.oneof(put, del, range), { maxLength: 4 })
const compare: fc.Arbitrary<Compare> = fc
  .record({
    key,
    result: fc.constantFrom('=', '!=', '<', '>'),
    comparison: fc.oneof(
      fc.record({ target: fc.constant('value' as const), operand: value }),
      fc.record({ target: fc.constantFrom('version', 'create', 'mod', 'lease'), operand: fc.nat(6) }),
    ),
  })
  .map(({ comparison, ...rest }) => ({ ...rest, ...comparison }) as Compare)
const txn = fc.record({
  kind: fc.constant('txn' as const),
  compare: fc.array(compare, { maxLength: 2 }),
  success: operations,
  failure: operations,
})
const request: fc.Arbitrary<StoreRequest> = fc.oneof(
  { arbitrary: put, weight: 6 },
  { arbitrary: del, weight: 3 },
  { arbitrary: txn, weight: 3 },
  { arbitrary: fc.record({ kind: fc.constant('compact' as const), revision }), weight: 2 },
  {
    arbitrary: fc.record({
      kind: fc.constant('lease-grant' as const),
      id: fc.integer({ min: 1, max: 3 }),
      ttl: fc.integer({ min: -1, max: 9 }),
    }),
    weight: 1,
  },
  {
    arbitrary: fc.record({ kind: fc.constant('lease-revoke' as const), id: fc.integer({ min: 1, max: 3 }) }),
    weight: 1,
  },
)
// Validation ignores --from-key deletes, so one can overlap a put in the same transaction.
const rewrite = fc.tuple(key, put, put).map(([from, firstPut, secondPut]): StoreRequest => ({
  kind: 'txn',
  compare: [],
  success: [firstPut, { kind: 'delete', key: from, end: '\0', prevKv: true }, secondPut],
  failure: [],
}))
const requests = fc
  .array(fc.oneof({ arbitrary: request, weight: 15 }, { arbitrary: rewrite, weight: 1 }), {
    maxLength: 40,
    size: 'max',
  })
  .map(history => history.filter(r => validateRequest(r) === null))
const ALL_KEYS = { key: '\0', end: '\0' }

function recordChain(newest: KeyRecord): KeyRecord[] {
  const all: KeyRecord[] = []
  for (let record: KeyRecord | null = newest; record !== null; record = record.previous) all.push(record)
  return all
}

const allRecords = (store: Store) => [...store.newest.values()].flatMap(recordChain)

describe('the store and its naive model', () => {
  it('return the same responses and events', () => {
    fc.assert(
      fc.property(requests, history => {
        const store = createStore()
        const model = createModel()
        for (const r of history) {
          const previousRevision = revisionOf(model)
          const applied = applyToStore(store, r, 0)
          const { response } = applied
          const events = eventsOf(applied)
          expect(response).toEqual(applyToModel(model, r))
          expect(store.revision).toBe(revisionOf(model))
          expect(events).toEqual(revisionOf(model) > previousRevision ? model.events[store.revision] : [])
        }
      }),
      { numRuns: 500 },
    )
  })

  it('agree on historical reads and their errors', () => {
    fc.assert(
      fc.property(requests, fc.array(range, { minLength: 1, maxLength: 8 }), (history, reads) => {
        const store = createStore()
        const model = createModel()
        for (const r of history) {
          applyToStore(store, r, 0)
          applyToModel(model, r)
        }
        for (const read of reads) {
          expect(readRange(store, read)).toEqual(modelRange(model, model.states.at(-1)!, revisionOf(model), read))
        }
        for (let at = 1; at <= store.revision + 1; at++) {
          const whole = { kind: 'range' as const, ...ALL_KEYS, revision: at }
          expect(readRange(store, whole)).toEqual(modelRange(model, model.states.at(-1)!, revisionOf(model), whole))
        }
      }),
      { numRuns: 300 },
    )
  })

  it('agree on historical watch events', () => {
    fc.assert(
      fc.property(requests, key, end, (history, first, last) => {
        const store = createStore()
        const model = createModel()
        for (const r of history) {
          applyToStore(store, r, 0)
          applyToModel(model, r)
        }
        for (let from = 0; from <= store.revision + 1; from++) {
          for (const watched of [{ key: first, end: last }, ALL_KEYS]) {
            expect(eventsSince(store, watched, from)).toEqual(modelEventsSince(model, watched, from))
          }
        }
      }),
      { numRuns: 300 },
    )
  })

  it('agree on attached keys, and the store’s byte count stays exact', () => {
    fc.assert(
      fc.property(requests, history => {
        const store = createStore()
        const model = createModel()
        for (const r of history) {
          applyToStore(store, r, 0)
          applyToModel(model, r)
          for (const id of [1, 2, 3]) {
            expect(attachedKeys(store, id)).toEqual(
              selectRange(model.states.at(-1)!, ALL_KEYS)
                .filter(kv => kv.lease === id)
                .map(kv => kv.key),
            )
          }
          expect(store.recordBytes).toBe(allRecords(store).reduce((sum, record) => sum + recordBytes(record), 0))
        }
      }),
      { numRuns: 200 },
    )
  })
})

describe('members that apply the same entries', () => {
  it('become equal stores, even one that joined by a snapshot, and answer the same', () => {
    fc.assert(
      fc.property(requests, fc.nat(40), (history, joinIndex) => {
        const members = [createStore(), createStore()]
        history.forEach((r, i) => {
          if (i === joinIndex) members.push(storeFrom(snapshotOf(members[0])))
          const [first, ...others] = members.map(store => applyToStore(store, r, 0))
          for (const other of others) expect(other).toEqual(first)
        })
        for (const other of members.slice(1)) expect([other, hashKV(other)]).toEqual([members[0], hashKV(members[0])])
      }),
      { numRuns: 200 },
    )
  })

  it('reach the same state from a snapshot as from the whole log', () => {
    fc.assert(
      fc.property(requests, fc.nat(40), (history, at) => {
        const replayed = createStore()
        let restored = createStore()
        history.forEach((r, i) => {
          if (i === at) restored = storeFrom(snapshotOf(restored))
          applyToStore(replayed, r, 0)
          applyToStore(restored, r, 0)
        })
        expect(restored).toEqual(replayed)
      }),
      { numRuns: 200 },
    )
  })

  it('are not affected by changes to a copy', () => {
    fc.assert(
      fc.property(requests, requests, (before, after) => {
        const store = createStore()
        for (const r of before) applyToStore(store, r, 0)
        const [copy, original] = [copyStore(store), structuredClone(store)]
        for (const r of after) applyToStore(copy, r, 0)
        expect(store).toEqual(original)
      }),
      { numRuns: 100 },
    )
  })
})

describe('a restored cluster', () => {
  it('keeps the keys but not their history after --bump-revision --mark-compacted', () => {
    fc.assert(
      fc.property(requests, fc.integer({ min: 1, max: 1_000_000_000 }), (history, bumpRevision) => {
        const store = createStore()
        for (const r of history) applyToStore(store, r, 0)
        const restored = storeFrom(applyRestoreOptions(snapshotOf(store), { bumpRevision, markCompacted: true }))
        const read = { kind: 'range' as const, ...ALL_KEYS }
        expect(restored.revision).toBe(store.revision + bumpRevision)
        expect(readRange(restored, read)).toEqual({ ...readRange(store, read), revision: restored.revision })
        expect(eventsSince(restored, ALL_KEYS, store.revision)).toEqual({ compactRevision: restored.revision })
        expect(eventsSince(restored, ALL_KEYS, restored.revision)).toEqual([])
        expect(allRecords(restored).every(record => record.previous === null && !record.deleted)).toBe(true)
        expect(restored.lessor).toEqual(store.lessor)
      }),
      { numRuns: 200 },
    )
  })
})
