/**
 * Tests the linearizability checker on small client histories. An entry is
 * `succeeded(client, sentAt, answeredAt, request, response)`, or `unanswered(sentAt, request)` for an unknown write:
 * one whose client got no response. The first argument of a reply is the store's revision. A stored key is
 * `kv(key, value, modRevision, createRevision, version)`.
 */
import { describe, expect, it } from 'vitest'
import { checkHistory } from './histories.ts'
import { ALL_KEYS } from '../../../../tests/support/sim/etcd/history.ts'
import type { TxnRequest } from '../clients/request.ts'
import {
  succeeded,
  unanswered,
  failed,
  put,
  putReply,
  kv,
  getReply,
  get,
  del,
  delReply,
  verdictOf,
} from '../../../../tests/support/sim/etcd/history-builders.ts'
import type { RecordedRequest } from './history-evidence.ts'

/** If a was never written: write a and b; else read a. */
const createBothKeys: TxnRequest = {
  kind: 'txn',
  compare: [{ key: 'a', target: 'version', result: '=', operand: 0 }],
  success: [put('a', '1'), put('b', '1')],
  failure: [get('a')],
}
const createBothReply = (revision: number) =>
  ({ kind: 'txn', revision, succeeded: true, responses: [putReply(revision), putReply(revision)] }) as const

describe('the history checker accepts', () => {
  it.each<[string, RecordedRequest[]]>([
    ['nothing at all', []],
    ['a read of an empty store', [succeeded(1, 0, 1, get('a'), getReply(1))]],
    [
      'a write and a read of it',
      [succeeded(1, 0, 1, put('a', '1'), putReply(2)), succeeded(2, 2, 3, get('a'), getReply(2, kv('a', '1', 2)))],
    ],
    [
      'a read during a write, before it',
      [succeeded(1, 0, 9, put('a', '1'), putReply(2)), succeeded(2, 2, 3, get('a'), getReply(1))],
    ],
    [
      'overlapping writes in the order of their revisions, not of their calls',
      [
        succeeded(1, 0, 9, put('a', '1'), putReply(3)),
        succeeded(2, 2, 5, put('a', '2'), putReply(2)),
        succeeded(1, 10, 11, get('a'), getReply(3, kv('a', '1', 3, 2, 2))),
      ],
    ],
    [
      'an unknown write that is never read',
      [unanswered(0, put('a', '1')), succeeded(1, 50, 51, get('a'), getReply(1))],
    ],
    [
      'an unknown write that is read later',
      [
        unanswered(0, put('a', '1')),
        succeeded(1, 50, 51, get('a'), getReply(1)),
        succeeded(1, 52, 53, get('a'), getReply(2, kv('a', '1', 2))),
      ],
    ],
    [
      'an unknown write revealed only by the revision',
      [unanswered(0, put('a', '1')), succeeded(1, 50, 51, get('b'), getReply(2))],
    ],
    [
      'two unknown writes, told apart by what is read much later',
      [
        unanswered(0, put('a', '1')),
        unanswered(0, put('b', '1')),
        succeeded(1, 50, 51, put('c', '1'), putReply(3)),
        succeeded(1, 52, 53, put('c', '2'), putReply(5)),
        succeeded(1, 54, 55, get('b'), getReply(5, kv('b', '1', 2))),
        succeeded(1, 56, 57, get('a'), getReply(5, kv('a', '1', 4))),
      ],
    ],
    [
      'an unknown write revealed only by a key’s version',
      [
        unanswered(0, put('a', '1')),
        unanswered(0, put('b', '1')),
        succeeded(1, 50, 51, get('c'), getReply(2)),
        succeeded(1, 52, 53, put('a', '2'), putReply(3)),
        succeeded(1, 54, 55, get('a'), getReply(3, kv('a', '2', 3, 2, 2))),
      ],
    ],
    ['a write that failed, and is never read', [failed(0, put('a', '1')), succeeded(1, 2, 3, get('a'), getReply(1))]],
    [
      'a serializable read of a state long past',
      [
        succeeded(1, 0, 1, put('a', '1'), putReply(2)),
        succeeded(1, 2, 3, put('a', '2'), putReply(3)),
        succeeded(2, 90, 91, get('a', { serializable: true }), getReply(2, kv('a', '1', 2))),
      ],
    ],
    [
      'a read at a revision that has passed',
      [
        succeeded(1, 0, 1, put('a', '1'), putReply(2)),
        succeeded(1, 2, 3, put('a', '2'), putReply(3)),
        succeeded(1, 4, 5, get('a', { revision: 2 }), getReply(3, kv('a', '1', 2))),
      ],
    ],
    [
      'a deletion, of something and of nothing',
      [
        succeeded(1, 0, 1, put('a', '1'), putReply(2)),
        succeeded(1, 2, 3, del('a'), delReply(3, 1)),
        succeeded(1, 4, 5, del('a'), delReply(3, 0)),
        succeeded(1, 6, 7, put('a', '2'), putReply(4)),
        succeeded(1, 8, 9, get('a'), getReply(4, kv('a', '2', 4))),
      ],
    ],
    [
      'a transaction: two keys at one revision, then its other branch',
      [
        succeeded(1, 0, 1, createBothKeys, createBothReply(2)),
        succeeded(1, 2, 3, createBothKeys, {
          kind: 'txn',
          revision: 2,
          succeeded: false,
          responses: [getReply(2, kv('a', '1', 2))],
        }),
        succeeded(1, 4, 5, { kind: 'range', ...ALL_KEYS }, getReply(2, kv('a', '1', 2), kv('b', '1', 2))),
      ],
    ],
    [
      'a revocation that deletes, and one that finds nothing, of keys with a lease',
      [
        succeeded(1, 0, 1, { kind: 'lease-grant', id: 7, ttl: 5 }, { kind: 'lease-grant', revision: 1, id: 7, ttl: 5 }),
        succeeded(1, 2, 3, { ...put('a', '1'), lease: 7 }, putReply(2)),
        succeeded(1, 4, 5, { kind: 'lease-revoke', id: 7 }, { kind: 'lease-revoke', revision: 3 }),
        succeeded(1, 6, 7, { kind: 'lease-revoke', id: 8 }, { kind: 'lease-revoke', revision: 3 }),
        succeeded(1, 8, 9, get('a'), getReply(3)),
      ],
    ],
    [
      'a lease that expires by itself',
      [
        succeeded(1, 0, 1, { ...put('a', '1'), lease: 7 }, putReply(2)),
        unanswered(20, { kind: 'lease-revoke', id: 7 }),
        succeeded(1, 40, 41, get('a'), getReply(3)),
      ],
    ],
    [
      'a compaction, which raises no revision',
      [
        succeeded(1, 0, 1, put('a', '1'), putReply(2)),
        succeeded(1, 2, 3, { kind: 'compact', revision: 2 }, { kind: 'compact', revision: 2 }),
        succeeded(1, 4, 5, put('a', '2'), putReply(3)),
      ],
    ],
  ])('%s', (_, history) => {
    expect(verdictOf(history)).toBe('linearizable')
  })
})

describe('the history checker rejects', () => {
  const firstPut = succeeded(1, 0, 1, put('a', '1'), putReply(2))
  const secondPut = succeeded(1, 2, 3, put('a', '2'), putReply(3))
  it.each<[string, RecordedRequest[], string | RegExp]>([
    [
      'a stale read after an acknowledged write',
      [firstPut, succeeded(2, 2, 3, get('a'), getReply(1))],
      'had been answered at revision 2 by 1',
    ],
    [
      'a stale value under the right revision',
      [firstPut, secondPut, succeeded(2, 4, 5, get('a'), getReply(3, kv('a', '1', 2)))],
      /client 2.* should have been answered/,
    ],
    ['a lost acknowledged write', [firstPut, succeeded(2, 2, 3, get('a'), getReply(2))], 'should have been answered'],
    [
      'an acknowledged write that another replaces at its revision',
      [firstPut, succeeded(2, 2, 3, put('a', '2'), putReply(2))],
      'both told that their write made revision 2',
    ],
    [
      'a write applied twice',
      [firstPut, succeeded(2, 2, 3, get('a'), getReply(3, kv('a', '1', 3, 2, 2)))],
      'no write that may have happened explains revision 3',
    ],
    [
      'an unknown write applied twice',
      [
        unanswered(0, put('a', '1')),
        succeeded(2, 10, 11, get('a'), getReply(2, kv('a', '1', 2))),
        succeeded(2, 12, 13, put('a', '2'), putReply(3)),
        succeeded(2, 14, 15, get('a'), getReply(4, kv('a', '1', 4, 2, 3))),
      ],
      'revision 4',
    ],
    [
      'a revision going back',
      [firstPut, secondPut, succeeded(2, 4, 5, get('b'), getReply(2))],
      'had been answered at revision 3 by 3',
    ],
    [
      'a write at the revision of the empty store',
      [succeeded(1, 0, 1, put('a', '1'), putReply(1))],
      'an empty store is at 1',
    ],
    [
      'a revision that nobody made',
      [firstPut, succeeded(2, 2, 3, get('b'), getReply(3))],
      'no write that may have happened explains revision 3',
    ],
    ['a value that nobody wrote', [firstPut, succeeded(2, 2, 3, get('a'), getReply(2, kv('a', '9', 2)))], 'revision 2'],
    [
      'a read from the future',
      [succeeded(2, 0, 1, get('a'), getReply(2, kv('a', '1', 2))), succeeded(1, 5, 6, put('a', '1'), putReply(2))],
      'had been answered at revision 2 by 1',
    ],
    [
      'a serializable read from the future',
      [
        succeeded(2, 0, 1, get('a', { serializable: true }), getReply(2, kv('a', '1', 2))),
        succeeded(1, 5, 6, put('a', '1'), putReply(2)),
      ],
      'had been answered at revision 2 by 1',
    ],
    [
      'a serializable read of an unknown write not yet sent',
      [
        succeeded(2, 0, 1, get('a', { serializable: true }), getReply(2, kv('a', '1', 2))),
        unanswered(5, put('a', '1')),
      ],
      'revision 2',
    ],
    [
      'a serializable read of a state that never existed',
      [
        firstPut,
        succeeded(1, 2, 3, put('b', '1'), putReply(3)),
        succeeded(2, 9, 10, { kind: 'range', ...ALL_KEYS, serializable: true }, getReply(2, kv('b', '1', 3))),
      ],
      'revision 2',
    ],
    [
      'an unknown write that is read and then vanishes',
      [
        firstPut,
        unanswered(2, put('a', '2')),
        succeeded(2, 10, 11, get('a'), getReply(3, kv('a', '2', 3, 2, 2))),
        succeeded(2, 12, 13, get('a'), getReply(3, kv('a', '1', 2))),
      ],
      'revision 3',
    ],
    [
      'an unknown write that is read, then vanishes with its revision',
      [
        firstPut,
        unanswered(2, put('a', '2')),
        succeeded(2, 10, 11, get('a'), getReply(3, kv('a', '2', 3, 2, 2))),
        succeeded(2, 12, 13, get('a'), getReply(2, kv('a', '1', 2))),
      ],
      'had been answered at revision 3 by 11',
    ],
    [
      'a write that failed, but is read',
      [failed(0, put('a', '1')), succeeded(1, 2, 3, get('a'), getReply(2, kv('a', '1', 2)))],
      'no write that may have happened explains revision 2',
    ],
    [
      'a partly applied transaction',
      [
        succeeded(1, 0, 1, createBothKeys, createBothReply(2)),
        succeeded(1, 2, 3, { kind: 'range', ...ALL_KEYS }, getReply(2, kv('a', '1', 2))),
      ],
      'should have been answered',
    ],
    [
      'a partly applied unknown transaction',
      [
        unanswered(0, createBothKeys),
        succeeded(1, 10, 11, { kind: 'range', ...ALL_KEYS }, getReply(2, kv('a', '1', 2))),
      ],
      'should have been answered',
    ],
    [
      'a transaction over two revisions',
      [
        succeeded(1, 0, 1, createBothKeys, createBothReply(2)),
        succeeded(1, 2, 3, get('b'), getReply(3, kv('b', '1', 3))),
      ],
      'revision 3',
    ],
    [
      'a transaction that took the wrong branch',
      [firstPut, succeeded(1, 2, 3, createBothKeys, createBothReply(3))],
      'should have changed nothing',
    ],
    [
      'a version that skips',
      [firstPut, secondPut, succeeded(1, 4, 5, get('a'), getReply(3, kv('a', '2', 3, 2, 3)))],
      'revision 3',
    ],
    [
      'a create revision that moves',
      [firstPut, secondPut, succeeded(1, 4, 5, get('a'), getReply(3, kv('a', '2', 3, 3, 2)))],
      'revision 3',
    ],
    ['a deletion of what was not there', [succeeded(1, 0, 1, del('a'), delReply(2, 1))], 'changed nothing'],
    [
      'a deleted key that comes back',
      [
        firstPut,
        succeeded(1, 2, 3, del('a'), delReply(3, 1)),
        succeeded(1, 4, 5, get('a'), getReply(3, kv('a', '1', 2))),
      ],
      'revision 3',
    ],
    [
      'keys that outlive their lease',
      [
        succeeded(1, 0, 1, { ...put('a', '1'), lease: 7 }, putReply(2)),
        succeeded(1, 2, 3, { kind: 'lease-revoke', id: 7 }, { kind: 'lease-revoke', revision: 2 }),
      ],
      'should have raised the revision',
    ],
    [
      'a count that does not fit',
      [firstPut, succeeded(1, 2, 3, get('a'), { ...getReply(2, kv('a', '1', 2)), count: 2 })],
      'revision 2',
    ],
    [
      'a former value that was never there',
      [
        firstPut,
        succeeded(1, 2, 3, { ...put('a', '2'), prevKv: true }, { kind: 'put', revision: 3, prevKv: kv('a', '9', 2) }),
      ],
      'revision 2',
    ],
  ])('%s', (_, history, expectedMessage) => {
    const result = checkHistory(history)
    expect(result).toMatchObject({ verdict: 'not-linearizable', message: expect.stringMatching(expectedMessage) })
  })
})

describe('the result', () => {
  it('of a failure names the revision and the unexplained request', () => {
    const validPut = succeeded(1, 0, 1, put('a', '1'), putReply(2))
    const invalidGet = succeeded(2, 2, 3, get('a'), getReply(2, kv('a', '1', 2, 2, 7)))
    expect(
      checkHistory([
        validPut,
        succeeded(1, 4, 5, put('a', '2'), putReply(3)),
        { ...invalidGet, response: getReply(2) },
      ]),
    ).toMatchObject({
      message: expect.stringMatching(/^at revision 2, client 2's /),
    })
  })

  it('of a success names the request behind each revision', () => {
    const unansweredPut = unanswered(0, put('a', '1'))
    const history = [
      unansweredPut,
      unanswered(0, put('a', '2')),
      succeeded(1, 10, 11, get('a'), getReply(2, kv('a', '1', 2))),
    ]
    expect(checkHistory(history)).toMatchObject({ history: [{ revision: 2, writer: unansweredPut }] })
  })

  it('is "unknown" when the budget runs out', () => {
    // Any 13 of these 14 transactions could fill the gaps, and only the last revision contradicts them.
    const numberedTxn = (i: number): TxnRequest => ({
      kind: 'txn',
      compare: [],
      success: [put(`k${i}`, '1'), put('last', `${i}`)],
      failure: [],
    })
    const history = [
      ...Array.from({ length: 14 }, (_, i) => unanswered(0, numberedTxn(i))),
      succeeded(1, 90, 91, get('nothing'), getReply(14)),
      succeeded(1, 92, 93, get('x'), getReply(14, kv('x', '1', 14))),
    ]
    expect(checkHistory(history, { budget: 1_000 })).toMatchObject({ verdict: 'unknown' })
  })
})
