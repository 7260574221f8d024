/** Tests which revisions of a key the simulated etcd store keeps after a compaction. */
import { describe, expect, it } from 'vitest'
import type { StoreRequest } from '../clients/request.ts'
import { applyToStore } from './apply.ts'
import { createStore, type Store } from './store.ts'

const put = (key: string) => ({ kind: 'put', key, value: 'v' }) as const
const del = (key: string) => ({ kind: 'delete', key }) as const
const compact = (revision: number) => ({ kind: 'compact', revision }) as const

function storeAfter(...requests: StoreRequest[]): Store {
  const store = createStore()
  for (const request of requests) applyToStore(store, request, 0)
  return store
}

const describeRevisions = ({ newest }: Store, key: string) => {
  const labels: string[] = []
  for (let record = newest.get(key) ?? null; record !== null; record = record.previous)
    labels.push(`${record.modRevision}${record.deleted ? '†' : ''}`)
  return labels.reverse().join(' ')
}

// The example at the top of etcd's key_index.go, with every revision one higher. † marks a deletion (tombstone).
describe('compaction of a key put, put, deleted, put and deleted', () => {
  const history = [put('foo'), put('foo'), del('foo'), put('foo'), del('foo'), put('other')]

  it.each([
    [2, '2 3 4† 5 6†'],
    [3, '3 4† 5 6†'],
    [4, '4† 5 6†'],
    [5, '5 6†'],
    [6, '6†'],
    [7, ''],
  ])('at revision %i keeps the revisions "%s"', (revision, remainingRevisions) => {
    expect(describeRevisions(storeAfter(...history, compact(revision)), 'foo')).toBe(remainingRevisions)
  })
})

describe('compaction', () => {
  it('drops a deleted generation of a key but keeps the next one', () => {
    const store = storeAfter(put('a'), del('a'), put('b'), put('a'), put('a'), compact(4))
    expect(describeRevisions(store, 'a')).toBe('5 6')
    expect(store.newest.get('a')).toMatchObject({ version: 2, createRevision: 5 })
  })

  it('reuses records that have no history to drop', () => {
    const store = storeAfter(put('a'), put('b'), put('b'), compact(2))
    const [a, b] = [store.newest.get('a'), store.newest.get('b')]
    applyToStore(store, compact(3), 0)
    expect(store.newest.get('a')).toBe(a)
    expect(store.newest.get('b')).toBe(b)
  })

  it('of a key written 100,000 times needs no deep recursion', () => {
    const store = createStore()
    for (let i = 0; i < 100_000; i++) applyToStore(store, put('a'), 0)
    applyToStore(store, compact(50_001), 0)
    applyToStore(store, compact(100_000), 0)
    expect(describeRevisions(store, 'a')).toBe('100000 100001')
  })
})
