import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { cloneState } from './clone.ts'

fc.configureGlobal({ seed: 20_261_120 })

/** Arbitrary nested plain data. */
const plainDataArbitrary = fc.letrec(tie => ({
  value: fc.oneof(
    { maxDepth: 4 },
    fc.integer(),
    fc.string(),
    fc.constantFrom(null, undefined, true, Number.NaN, -0, Infinity),
    tie('list'),
    tie('map'),
    tie('record'),
  ),
  list: fc.array(tie('value'), { maxLength: 4 }),
  map: fc.array(fc.tuple(fc.string(), tie('value')), { maxLength: 3 }).map(pairs => new Map(pairs)),
  record: fc.dictionary(
    fc.string().filter(name => name !== '__proto__'),
    tie('value'),
    { maxKeys: 4, noNullPrototype: true },
  ),
})).value

describe('cloneState', () => {
  it('matches structuredClone on plain data', () => {
    fc.assert(
      fc.property(plainDataArbitrary, state => {
        expect(cloneState(state, [])).toStrictEqual(structuredClone(state))
      }),
      { numRuns: 300 },
    )
  })

  it('shares nothing that may change', () => {
    const state = {
      list: [1, [2]],
      map: new Map([['a', { n: 1 }]]),
      set: new Set([1]),
      words: new Int32Array([1, 2]),
      deep: { er: { n: 1 } },
    }
    const original = structuredClone(state)
    const copy = cloneState(state, [])
    state.list.push(3)
    ;(state.list[1] as number[]).push(4)
    ;(state.map.get('a') as { n: number }).n = 5
    state.set.add(6)
    state.words[0] = 7
    state.deep.er.n = 8
    expect(copy).toEqual(original)
  })

  it('preserves shared references and cycles', () => {
    const stream: Record<string, unknown> = { n: 1 }
    stream.self = stream
    const { streams, links, other } = cloneState(
      { streams: { link: stream }, links: [stream], other: { ...stream } },
      [],
    )
    expect([links[0] === streams.link, links[0].self === links[0], other === links[0]]).toEqual([true, true, false])
  })

  it('shares only the listed properties', () => {
    const [entry, message, pending] = [{ term: 1 }, { to: 2 }, { done: false }]
    const state = { entries: [entry], last: message, open: [pending], store: new Map([['k', entry]]) }
    const clone = cloneState(state, ['entries[]', 'last', 'store[]'])
    expect(clone).toEqual(state)
    expect([clone.entries[0] === entry, clone.last === message, clone.store.get('k') === entry]).toEqual([
      true,
      true,
      true,
    ])
    expect([clone.entries === state.entries, clone.store === state.store, clone.open[0] === pending]).toEqual([
      false,
      false,
      false,
    ])
  })

  it('shares an item once its flag says that it is final', () => {
    const [ended, pending] = [
      { outcome: 1, final: true },
      { outcome: 0, final: false },
    ]
    const clone = cloneState(
      {
        requests: [ended, pending],
        byName: new Map([
          ['a', ended],
          ['b', pending],
        ]),
      },
      ['requests[final]', 'byName[final]'],
    )
    expect([clone.requests[0] === ended, clone.byName.get('a') === ended, clone.requests[1] === pending]).toEqual([
      true,
      true,
      false,
    ])
    expect(clone.requests[1]).toBe(clone.byName.get('b'))
  })

  it('throws on functions, class instances and symbols', () => {
    class SomeClass {}
    for (const state of [{ f: () => 0 }, { thing: new SomeClass() }, [Symbol('s')]])
      expect(() => cloneState(state, [])).toThrow('invariant clone/')
  })
})
