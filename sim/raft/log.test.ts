/** Tests a Raft node's log. A log is written as its entries' terms, from index 1. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { acceptAppend } from './append.ts'
import {
  commitTo,
  createLog,
  entriesBetween,
  findConflict,
  findConflictByTerm,
  lastIndex,
  lastTerm,
  matchesTerm,
  termAt,
  truncateFrom,
} from './log.ts'
import { allLogs, entries, makeNode, msg, termsOf } from '../../tests/support/sim/raft/helpers.ts'
import { MsgType } from './types.ts'

fc.configureGlobal({ seed: 20_261_120 })

const CONF = { voters: [1], votersOutgoing: [], learners: [], learnersNext: [], autoLeave: false }
const logOf = (...terms: number[]) => createLog(entries(terms), 0)

/** The terms of a valid log, which never decrease. */
const anyLogTerms = fc.array(fc.integer({ min: 1, max: 5 }), { maxLength: 12 }).map(list => list.sort((a, b) => a - b))

describe('the log', () => {
  it('knows index and term of its last entry, and 0 for both when empty', () => {
    expect([lastIndex(logOf()), lastTerm(logOf())]).toEqual([0, 0])
    expect([lastIndex(logOf(1, 1, 4)), lastTerm(logOf(1, 1, 4))]).toEqual([3, 4])
  })

  it('has term 0 before its beginning and past its end', () => {
    expect([-1, 0, 1, 2, 3].map(i => termAt(logOf(2, 3), i))).toEqual([0, 0, 2, 3, 0])
  })

  it('keeps index and term of the entry before a compacted prefix, and nothing below', () => {
    const log = createLog(entries([3, 3], 6), 5, { index: 5, term: 2, confState: CONF, data: null })
    expect([4, 5, 6, 7, 8].map(i => termAt(log, i))).toEqual([0, 2, 3, 3, 0])
    expect([4, 5, 6].map(i => matchesTerm(log, i, termAt(log, i)))).toEqual([false, true, true])
    expect(lastIndex(log)).toBe(7)
    expect(entriesBetween(log, 7, 7).map(e => e.index)).toEqual([7])
    // The search stops at the first compacted index, where the logs may agree.
    expect(findConflictByTerm(log, 7, 1)).toBe(4)
    expect(findConflictByTerm(log, 7, 2)).toBe(5)
  })

  it('returns the entries in an index range', () => {
    const log = logOf(1, 1, 2)
    expect(entriesBetween(log, 2, 3).map(e => e.index)).toEqual([2, 3])
    expect(entriesBetween(log, 4, 3)).toEqual([])
    expect(entriesBetween(log, 1, 2).map(e => e.index)).toEqual([1, 2])
    expect(entriesBetween(log, 3, 2)).toEqual([])
  })
})

describe('matching (paper §5.3)', () => {
  it('holds only where the log has an entry of that index and term', () => {
    const log = logOf(1, 2)
    expect(matchesTerm(log, 0, 0)).toBe(true)
    expect(matchesTerm(log, 2, 2)).toBe(true)
    expect(matchesTerm(log, 2, 1)).toBe(false)
    // Past the end no term matches, not even the 0 that `termAt` returns there.
    expect(matchesTerm(log, 3, 0)).toBe(false)
  })

  it('reports as a conflict the first received entry that the log does not hold, or 0', () => {
    const logs = allLogs({ maxLength: 3, maxTerm: 2 })
    for (const stored of logs) {
      const storedPayloads = new Set(entries(stored).map(entry => entry.data))
      for (const terms of logs) {
        for (let first = 1; first <= stored.length + 1; first++) {
          const received = entries(terms, first)
          // A test entry's payload is "index@term", which identifies it.
          const expected = received.find(entry => !storedPayloads.has(entry.data))?.index ?? 0
          expect(findConflict(logOf(...stored), received), `${terms} from ${first} in ${stored}`).toBe(expected)
        }
      }
    }
  })
})

describe('findConflictByTerm', () => {
  it('is the largest index, up to the given one, whose term is at most the given term', () => {
    for (const terms of allLogs({ maxLength: 4, maxTerm: 3 })) {
      for (let index = 0; index <= terms.length; index++) {
        for (let maxTerm = 0; maxTerm <= 4; maxTerm++) {
          const expected = terms.slice(0, index).filter(term => term <= maxTerm).length
          expect(findConflictByTerm(logOf(...terms), index, maxTerm), `${terms}: ${index}, ${maxTerm}`).toBe(expected)
        }
      }
    }
  })
})

describe('acceptAppend', () => {
  const append = (followerTerms: number[], index: number, logTerm: number, terms: number[], commit = 0) => {
    const node = makeNode({ log: followerTerms })
    const before = [...node.log.entries]
    const accepted = acceptAppend(
      node,
      msg({ type: MsgType.App, from: 2, to: 1, term: 9, index, logTerm, entries: entries(terms, index + 1), commit }),
    )
    return { node, before, accepted }
  }

  it('removes nothing when the entries are already there, even if the log is longer', () => {
    const { node, before, accepted } = append([1, 1, 2, 2], 0, 0, [1, 1])
    expect(accepted).toBe(true)
    expect(node.log.entries).toEqual(before)
    expect(node.log.revision).toBe(0)
  })

  it('truncates at the first conflict and keeps the entries before it', () => {
    const { node, before } = append([1, 1, 2, 2], 1, 1, [1, 3])
    expect(termsOf(node)).toEqual([1, 1, 3])
    expect(node.log.entries.slice(0, 2).every((e, i) => e === before[i])).toBe(true)
  })

  it('rejects the append and changes nothing when the previous entry does not match', () => {
    for (const { index, logTerm } of [
      { index: 4, logTerm: 3 },
      { index: 5, logTerm: 2 },
      { index: 2, logTerm: 2 },
    ]) {
      const { node, before, accepted } = append([1, 1, 2, 2], index, logTerm, [3])
      expect(accepted).toBe(false)
      expect(node.log.entries).toEqual(before)
    }
  })

  it('commits no further than the last entry of the append', () => {
    expect(append([1, 1, 1], 0, 0, [1, 1], 3).node.log.committed).toBe(2)
    expect(append([1, 1, 1], 0, 0, [1, 1], 1).node.log.committed).toBe(1)
  })

  it('copies the leader’s entries, and keeps later entries only if nothing conflicted', () => {
    fc.assert(
      fc.property(anyLogTerms, anyLogTerms, fc.nat(12), fc.nat(12), (followerTerms, leaderTerms, from, length) => {
        const index = Math.min(from, leaderTerms.length)
        const sentTerms = leaderTerms.slice(index, index + length)
        const { node, accepted } = append(followerTerms, index, leaderTerms[index - 1] ?? 0, sentTerms)
        const matched =
          index <= followerTerms.length && (index === 0 || followerTerms[index - 1] === leaderTerms[index - 1])
        expect(accepted).toBe(matched)
        if (!matched) {
          expect(termsOf(node)).toEqual(followerTerms)
          return
        }
        const end = index + sentTerms.length
        const conflicts = sentTerms.some((term, i) => followerTerms[index + i] !== term)
        const prefix = [...followerTerms.slice(0, index), ...sentTerms]
        expect(termsOf(node)).toEqual(conflicts ? prefix : [...prefix, ...followerTerms.slice(end)])
      }),
    )
  })
})

describe('the commit index', () => {
  it('never decreases', () => {
    const log = logOf(1, 1, 1, 1)
    expect(commitTo(log, 3)).toBe(true)
    expect(commitTo(log, 2)).toBe(false)
    expect(commitTo(log, 3)).toBe(false)
    expect(log.committed).toBe(3)
  })

  it('throws when set past the end of the log, which indicates lost data', () => {
    expect(() => commitTo(logOf(1), 2)).toThrow('tocommit(2) is out of range [lastIndex(1)]')
  })

  it('prevents a committed entry from being truncated', () => {
    const log = logOf(1, 1, 1)
    commitTo(log, 2)
    expect(() => truncateFrom(log, 2)).toThrow('invariant log/committed-stays')
    expect(log.entries).toHaveLength(3)
    truncateFrom(log, 3)
    expect(log.entries).toHaveLength(2)
  })

  it('allows uncommitted entries to be truncated, and their indexes to be persisted again', () => {
    const log = logOf(1, 1, 1)
    expect(log.lastSentToStorage).toBe(3)
    truncateFrom(log, 2)
    expect(log.lastSentToStorage).toBe(1)
  })
})
