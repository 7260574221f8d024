/** Tests the check that an etcd member’s store revision never decreases. */
import { describe, expect, it } from 'vitest'
import { checkRevisions } from './history-revisions.ts'

describe('a member’s revision', () => {
  const sample = (member: number, time: number, revision: number, restored = false) => ({
    member,
    at: time,
    revision,
    restored,
  })
  it.each([
    ['stays or rises', [sample(1, 0, 1), sample(1, 5, 1), sample(1, 9, 4)]],
    ['may be behind another’s', [sample(1, 0, 5), sample(2, 1, 2), sample(1, 2, 5)]],
    ['may go back when restored', [sample(1, 0, 5), sample(1, 1, 2, true), sample(1, 2, 3)]],
    ['is judged in order of time', [sample(1, 9, 5), sample(1, 0, 2)]],
  ])('%s', (_, samples) => {
    expect(checkRevisions(samples)).toBeNull()
  })

  it.each([
    [
      'goes back',
      [sample(1, 0, 5), sample(2, 1, 7), sample(1, 2, 4)],
      'member 1 was at revision 5 at 0, and at revision 4 at 2',
    ],
    [
      'goes back after a restoration',
      [sample(1, 0, 5), sample(1, 1, 3, true), sample(1, 2, 2)],
      'member 1 was at revision 3 at 1, and at revision 2 at 2',
    ],
    ['goes back though another was restored', [sample(1, 0, 5), sample(2, 1, 1, true), sample(1, 2, 2)], 'member 1'],
  ])('is rejected when it %s', (_, samples, expectedMessage) => {
    expect(checkRevisions(samples)).toMatch(expectedMessage)
  })
})
