/** Tests the hash with which the stores of simulated etcd members are compared. */
import { describe, expect, it } from 'vitest'
import type { StoreRequest } from '../clients/request.ts'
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

const hashAfter = (...requests: StoreRequest[]) => hashKV(storeAfter(...requests))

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

  it('ignores tombstones at the compacted revision', () => {
    const store = storeAfter(
      put('a', '1'),
      put('b', '1'),
      { kind: 'delete', key: 'a' },
      { kind: 'compact', revision: 4 },
    )
    const hashWithTombstone = hashKV(store)
    store.newest.delete('a')
    expect(hashKV(store)).toEqual(hashWithTombstone)
  })
})
