/**
 * Tests etcd's linearizability checker on generated client histories: its verdicts, its cost, and agreement with
 * the generic checker. An unknown write is one whose client got no response.
 *
 * Builders: `succeeded(client, sentAt, answeredAt, request, response)`, `unanswered(sentAt, request)` and `kv(key,
 * value, modRevision, createRevision, version)`.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { checkLinearizable } from '../../../../tests/support/sim/check/linearizability.ts'
import { randomInt, createRandom, streamOf } from '../../../kernel/random.ts'
import { checkHistory } from './histories.ts'
import {
  createStateKeyFunction,
  emptyStore,
  applyRequest,
  matchesResponse,
  type AnyRequest,
  type StoreState,
} from './history-model.ts'
import {
  executeRequest,
  createReferenceStore,
  ALL_KEYS,
  randomHistory,
} from '../../../../tests/support/sim/etcd/history.ts'
import type { StoreResponse, TxnRequest } from '../clients/request.ts'
import {
  succeeded,
  unanswered,
  put,
  kv,
  getReply,
  get,
  del,
  verdictOf,
} from '../../../../tests/support/sim/etcd/history-builders.ts'
import type { RecordedRequest } from './history-evidence.ts'

describe('random histories of a reference store', () => {
  it('are accepted, with all kinds of requests and unknown outcomes', () => {
    for (let seed = 1; seed <= 60; seed++) {
      const { requests } = randomHistory(seed, {
        count: 400,
        clients: 1 + (seed % 6),
        keys: 1 + (seed % 9),
        unknownFraction: (seed % 4) * 0.08,
        values: seed % 3 === 0 ? 3 : 400,
      })
      expect(checkHistory(requests), `seed ${seed}`).toMatchObject({ verdict: 'linearizable' })
    }
  })

  /** Applies `corrupt` to one response chosen by the seed. */
  const corruptOneResponse = (
    requests: readonly RecordedRequest[],
    seed: number,
    corrupt: (response: StoreResponse) => StoreResponse | null,
  ) => {
    const stream = streamOf(createRandom(seed), 'corruption')
    const corruptible = requests.filter(({ response }) => response && corrupt(response))
    const target = corruptible[randomInt(stream, corruptible.length)]
    return requests.map(item =>
      item === target ? { ...item, response: corrupt(target.response as StoreResponse) } : item,
    )
  }
  it.each<[string, number, (response: StoreResponse) => StoreResponse | null]>([
    [
      'a value',
      100,
      response =>
        response.kind === 'range' && response.kvs.length > 0
          ? { ...response, kvs: response.kvs.map((item, i) => (i === 0 ? { ...item, value: 'wrong' } : item)) }
          : null,
    ],
    [
      'a version',
      100,
      response =>
        response.kind === 'range' && response.kvs.length > 0
          ? {
              ...response,
              kvs: response.kvs.map((item, i) => (i === 0 ? { ...item, version: item.version + 1 } : item)),
            }
          : null,
    ],
    [
      'a key left out',
      100,
      response =>
        response.kind === 'range' && response.kvs.length > 1
          ? { ...response, kvs: response.kvs.slice(1), count: response.count - 1 }
          : null,
    ],
    [
      'a write that did nothing',
      100,
      response => (response.kind === 'put' ? { ...response, revision: response.revision - 1 } : null),
    ],
    ['a branch', 100, response => (response.kind === 'txn' ? { ...response, succeeded: !response.succeeded } : null)],
    ['a revision five too high', 97, response => ({ ...response, revision: response.revision + 5 })],
    [
      'a revision five too low',
      95,
      response => (response.revision > 6 ? { ...response, revision: response.revision - 5 } : null),
    ],
    // With overlapping requests an adjacent revision can be valid.
    ['a revision one too high', 80, response => ({ ...response, revision: response.revision + 1 })],
  ])('are rejected with one corrupted response: %s (at least %i of 100)', (_, minDetected, corrupt) => {
    let detected = 0
    for (let seed = 1; seed <= 100; seed++) {
      const { requests } = randomHistory(seed, { count: 200, clients: 3 })
      const { verdict } = checkHistory(corruptOneResponse(requests, seed, corrupt))
      expect(verdict).not.toBe('unknown')
      if (verdict === 'not-linearizable') detected++
    }
    expect(detected).toBeGreaterThanOrEqual(minDetected)
  })

  it('take fewer than two search steps per request', () => {
    const { requests } = randomHistory(3, { count: 4_000, clients: 5 })
    const result = checkHistory(requests)
    expect(result.verdict).toBe('linearizable')
    expect(result.steps).toBeLessThan(2 * 4_000)
  })
})

describe('log indexes of unknown writes', () => {
  /**
   * Unknown writes in log order, many of them no-ops: deletes of missing keys, puts with a missing lease, transactions.
   */
  function unknownWrites(rounds: number): readonly RecordedRequest[] {
    const store = createReferenceStore()
    const requests: RecordedRequest[] = []
    const stream = streamOf(createRandom(1), 'untold')
    for (let i = 0; i < rounds; i++) {
      const [firstKey, secondKey] = [`k${randomInt(stream, 4)}`, `k${4 + randomInt(stream, 4)}`]
      const rejectedPut = { ...put(secondKey, `r${i}`), lease: 5 }
      const txn: TxnRequest = {
        kind: 'txn',
        compare: [{ key: firstKey, target: 'version', result: '>', operand: 1 }],
        success: [put(firstKey, `t${i}`), del(secondKey)],
        failure: [get(secondKey)],
      }
      for (const request of [
        del(firstKey),
        rejectedPut,
        txn,
        put(randomInt(stream, 2) === 0 ? firstKey : secondKey, `v${i}`),
      ]) {
        requests.push({ ...unanswered(i, request), logIndex: 2 + requests.length })
        if (request !== rejectedPut) executeRequest(store, request)
      }
    }
    const readAll = get(ALL_KEYS.key, { end: ALL_KEYS.end })
    return [...requests, succeeded(1, rounds, rounds + 1, readAll, executeRequest(store, readAll))]
  }

  it('guide the search past no-ops and rejected writes', () => {
    const history = unknownWrites(40)
    const budget = 2 * history.length
    expect(checkHistory(history, { budget }).verdict).toBe('linearizable')
    // Without the indexes, even 100 times the budget is not enough.
    expect(
      checkHistory(
        history.map(({ logIndex: _, ...rest }) => rest),
        { budget: 100 * budget },
      ).verdict,
    ).toBe('unknown')
  })

  it('are only a hint: another order may explain the history', () => {
    const misordered: RecordedRequest[] = [
      { ...unanswered(0, put('a', '1')), logIndex: 3 },
      { ...unanswered(0, put('a', '2')), logIndex: 2 },
      succeeded(1, 9, 10, get('a'), getReply(3, kv('a', '2', 3, 2, 2))),
    ]
    expect(verdictOf(misordered)).toBe('linearizable')
  })
})

/**
 * Adapts the model to the generic (slower) linearizability checker of sim/check. Serializable reads are not supported.
 */
function storeModel(initial: StoreState = emptyStore()) {
  return {
    initial,
    step: (state: StoreState, request: AnyRequest, response: StoreResponse | null): readonly StoreState[] => {
      const effect = applyRequest(state, request)
      return response === null || matchesResponse(response, effect.response) ? [effect.state] : []
    },
    key: createStateKeyFunction(),
  }
}

describe('the generic checker, given the store as a model,', () => {
  const isLinearizable = (requests: readonly RecordedRequest[]) => {
    const historicalRevisions = new Set(
      requests.flatMap(({ request }) => (request.kind === 'range' && request.revision ? [request.revision] : [])),
    )
    const history = requests
      .filter(({ outcome, request }) => outcome === 'ok' || (outcome === 'unknown' && request.kind !== 'range'))
      .map(({ client, sentAt, answeredAt, request, response, outcome }) => ({
        client,
        call: sentAt,
        return: outcome === 'ok' ? answeredAt : Infinity,
        input: request,
        output: response,
      }))
    return checkLinearizable(storeModel(emptyStore(historicalRevisions)), history).verdict === 'linearizable'
  }
  const withoutSerializable = (requests: readonly RecordedRequest[]) =>
    requests.filter(({ request }) => !(request.kind === 'range' && request.serializable))

  it('agrees, on small histories with one answer changed or none', () => {
    const verdictCounts = { true: 0, false: 0 }
    fc.assert(
      fc.property(
        fc.nat(1_000_000),
        fc.integer({ min: 2, max: 12 }),
        fc.nat(20),
        fc.integer({ min: -2, max: 2 }),
        (seed, count, corruptedIndex, revisionShift) => {
          const requests = withoutSerializable(
            randomHistory(seed, { count, clients: 3, keys: 2, unknownFraction: 0.3, values: 2 }).requests,
          )
          const changed = requests.map((item, i) =>
            i === corruptedIndex && item.response
              ? {
                  ...item,
                  response: { ...item.response, revision: Math.max(1, item.response.revision + revisionShift) },
                }
              : item,
          )
          const expected = isLinearizable(changed)
          verdictCounts[`${expected}`]++
          expect(verdictOf(changed)).toBe(expected ? 'linearizable' : 'not-linearizable')
        },
      ),
      { numRuns: 1_500, seed: 11 },
    )
    expect(Math.min(verdictCounts.true, verdictCounts.false)).toBeGreaterThan(150)
  })
})

describe('state keys', () => {
  it('are equal exactly when the observable states are', () => {
    const model = storeModel()
    const stateAfterPuts = (...values: string[]) =>
      values.reduce((state, value) => model.step(state, put('a', value), null)[0], emptyStore())
    const exactKey = createStateKeyFunction()
    const maskedKey = createStateKeyFunction(({ value }) => value !== 'seen')
    expect(exactKey(stateAfterPuts('1', '2'))).toBe(exactKey(stateAfterPuts('3', '2')))
    expect(exactKey(stateAfterPuts('1', '2'))).not.toBe(exactKey(stateAfterPuts('1', '3')))
    expect(exactKey(stateAfterPuts('1'))).not.toBe(exactKey(stateAfterPuts('1', '1')))
    expect(maskedKey(stateAfterPuts('1'))).toBe(maskedKey(stateAfterPuts('2')))
    expect(maskedKey(stateAfterPuts('1'))).not.toBe(maskedKey(stateAfterPuts('seen')))
  })
})
