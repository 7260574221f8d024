/** Tests the hash with which the stores of simulated etcd members are compared. */
import { describe, expect, it } from 'vitest'
import type { StoreRequest } from '../clients/request.ts'
import { ERRORS } from '../errors.ts'
import { applyToStore } from './apply.ts'
import { hashKV } from './hash.ts'
import { createStore } from './store.ts'

const put = (key: string, value: string, lease = 0) => ({ kind: 'put', key, value, lease }) as const
const grant = { kind: 'lease-grant', id: 7, ttl: 60 } as const

function storeAfter(...requests: StoreRequest[]) {
  const store = createStore()
  for (const request of requests) applyToStore(store, request, 0)
  return store
}

const hashAfter = (...requests: StoreRequest[]) => {
  const result = hashKV(storeAfter(...requests))
  return 'hash' in result ? result.hash : NaN
}

describe('the hash of a store', () => {
  it('is a whole number of 32 bits', () => {
    // An empty store hashes to FNV-1a's initial value.
    expect(hashAfter()).toBe(0x811c9dc5)
    for (let i = 0; i < 50; i++) {
      const storeHash = hashAfter(put('a', `${i}`))
      expect(Number.isInteger(storeHash) && storeHash >= 0 && storeHash < 2 ** 32).toBe(true)
    }
  })

  it('differs when a single field differs', () => {
    const hashes = [
      hashAfter(grant, put('a', 'b')),
      hashAfter(grant, put('ab', '')),
      hashAfter(grant, put('', 'ab')),
      hashAfter(grant, put('a', 'b', 7)),
      hashAfter(grant, put('a', 'b'), put('a', 'b')),
      hashAfter(put('x', ''), { kind: 'delete', key: 'x' }),
      hashAfter({ kind: 'txn', compare: [], success: [put('a', ''), put('b', '')], failure: [] }),
      hashAfter({ kind: 'txn', compare: [], success: [put('b', ''), put('a', '')], failure: [] }),
    ]
    expect(new Set(hashes).size).toBe(hashes.length)
  })

  it('covers the history up to a revision', () => {
    const store = storeAfter(put('a', '1'), put('a', '2'))
    expect(hashKV(store, 2)).toEqual({ hash: hashAfter(put('a', '1')), compactRevision: -1 })
    expect(hashKV(store)).toEqual(hashKV(store, 3))
    expect(hashKV(store, 4)).toEqual({ error: ERRORS.futureRevision.text })
  })

  it('fails below the compacted revision, and ignores tombstones at it', () => {
    const store = storeAfter(
      put('a', '1'),
      put('b', '1'),
      { kind: 'delete', key: 'a' },
      { kind: 'compact', revision: 4 },
    )
    expect(hashKV(store, 3)).toEqual({ error: ERRORS.compacted.text })
    const hashWithTombstone = hashKV(store, 4)
    store.newest.delete('a')
    expect(hashKV(store, 4)).toEqual(hashWithTombstone)
  })
})
