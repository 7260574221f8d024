/** Tests the past events that the simulated etcd store replays to a new watch. */
import { describe, expect, it } from 'vitest'
import type { StoreRequest } from '../clients/request.ts'
import { applyToStore } from './apply.ts'
import { createStore } from './store.ts'
import { eventsSince } from './watch.ts'

const put = (key: string, value: string) => ({ kind: 'put', key, value }) as const

function storeAfter(...requests: StoreRequest[]) {
  const store = createStore()
  for (const request of requests) applyToStore(store, request, 0)
  return store
}

/** Formats each revision as "revision: type key=value (previous value)". The first write is revision 2. */
const summarize = (result: ReturnType<typeof eventsSince>) =>
  'compactRevision' in result
    ? result
    : result.map(
        ({ revision, events }) =>
          `${revision}: ${events.map(e => `${e.type} ${e.kv.key}=${e.kv.value} (${e.prevKv?.value ?? '-'})`).join(', ')}`,
      )

describe('a watch from an older revision', () => {
  const history: StoreRequest[] = [
    put('a', '1'),
    { kind: 'txn', compare: [], success: [put('b', '1'), put('a', '2')], failure: [] },
    { kind: 'delete', key: 'a' },
    put('z', '1'),
    put('a', '3'),
  ]

  it('receives whole revisions in order, with previous values', () => {
    expect(summarize(eventsSince(storeAfter(...history), { key: 'a', end: 'c' }, 1))).toEqual([
      '2: put a=1 (-)',
      '3: put b=1 (-), put a=2 (1)',
      '4: delete a= (2)',
      '6: put a=3 (-)',
    ])
  })

  it('receives only events from its start revision on', () => {
    expect(summarize(eventsSince(storeAfter(...history), { key: 'a' }, 5))).toEqual(['6: put a=3 (-)'])
    expect(eventsSince(storeAfter(...history), { key: 'a' }, 7)).toEqual([])
  })

  it('is cancelled below the compacted revision, and has no previous value at it', () => {
    const store = storeAfter(...history, { kind: 'compact', revision: 4 })
    expect(eventsSince(store, { key: 'a' }, 3)).toEqual({ compactRevision: 4 })
    expect(summarize(eventsSince(store, { key: 'a' }, 4))).toEqual(['4: delete a= (-)', '6: put a=3 (-)'])
  })
})
