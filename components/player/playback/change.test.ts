/** Tests how user changes update a playback (the state of a simulation's player), and how two windows merge theirs. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { TimedAction } from '../../../sim/run/run.ts'
import {
  MAX_BRANCHES,
  DEFAULT_VIEW_OPTIONS,
  includesActionsOf,
  actionLogOf,
  mergePlaybacks,
  type Playback,
} from './playback.ts'
import { applyChange, type Change } from './change.ts'

const NOW = 1_790_000_000_000
const initialPlayback: Playback = {
  cue: 1,
  epoch: '3/a',
  branches: [],
  branch: '',
  tombstones: [],
  speed: 'tempo', // Slows down around important events.
  viewOptions: DEFAULT_VIEW_OPTIONS,
  from: 2_000_000,
  startedAt: null,
  to: null,
  version: 3,
  author: 'a',
}
const crash = (at: number, id: string, member = 'm1'): TimedAction => ({ at, id, action: { type: 'crash', member } })
/**
 * Applies an action to the scripted run (branch ''), which forks a new branch named `f-<action id>`. With `forkId:
 * null` it extends `branch` instead. `baseVersion` is the playback version that the author saw.
 */
const actChange = (action: TimedAction, overrides: Partial<Extract<Change, { kind: 'act' }>> = {}): Change => ({
  kind: 'act',
  baseVersion: 3,
  branch: '',
  forkId: `f-${action.id}`,
  action,
  autoplay: true,
  ...overrides,
})
const applyChanges = (before: Playback, ...changes: Change[]) =>
  changes.reduce((playback, c) => applyChange(playback, c, NOW, 'a'), before)

describe('applyChange', () => {
  it.each<[Change, Partial<Playback>]>([
    [
      { kind: 'play', baseVersion: 3, at: 2_500_000 },
      { from: 2_500_000, startedAt: NOW, to: null },
    ],
    [
      { kind: 'pause', baseVersion: 3, at: 2_500_000 },
      { from: 2_500_000, startedAt: null },
    ],
    [
      { kind: 'seek', baseVersion: 3, at: 0 },
      { from: 0, startedAt: null },
    ],
    [
      { kind: 'speed', baseVersion: 3, at: 2_500_000, speed: 0.1 },
      { from: 2_500_000, startedAt: null, speed: 0.1 },
    ],
  ])('applies %j and bumps the version', (change, expected) => {
    expect(applyChange(initialPlayback, change, NOW, 'b')).toEqual({
      ...initialPlayback,
      ...expected,
      version: 4,
      author: 'b',
    })
  })

  it('keeps the playhead and target when the speed changes', () => {
    const playing = { ...initialPlayback, startedAt: NOW - 500, to: 4_000_000 }
    expect(applyChange(playing, { kind: 'speed', baseVersion: 3, at: 2_300_000, speed: 1 }, NOW, 'a')).toMatchObject({
      from: 2_300_000,
      startedAt: NOW,
      to: 4_000_000,
      speed: 1,
    })
  })

  it('gives a version above the one the author saw', () => {
    expect(applyChange(initialPlayback, { kind: 'pause', baseVersion: 9, at: 1 }, NOW, 'a').version).toBe(10)
  })
})

describe('an action', () => {
  it('creates a branch and plays from its time', () => {
    const playback = applyChanges(initialPlayback, actChange(crash(2_001_000, 'one')))
    expect(playback).toMatchObject({
      branch: 'f-one',
      branches: [{ id: 'f-one', log: [crash(2_001_000, 'one')] }],
      from: 2_001_000,
      startedAt: NOW,
      to: null,
    })
  })

  it('is appended to the current branch', () => {
    const playback = applyChanges(
      initialPlayback,
      actChange(crash(1, 'one')),
      actChange(crash(2, 'two'), { branch: 'f-one', forkId: null, baseVersion: 4 }),
    )
    expect(playback.branches).toEqual([{ id: 'f-one', createdVersion: 4, log: [crash(1, 'one'), crash(2, 'two')] }])
  })

  it('placed before an existing action forks, and both branches stay selectable', () => {
    const playback = applyChanges(
      initialPlayback,
      actChange(crash(5, 'one')),
      actChange(crash(9, 'two'), { branch: 'f-one', forkId: null, baseVersion: 4 }),
      actChange(crash(7, 'three'), { branch: 'f-one', forkId: 'other', baseVersion: 5 }),
    )
    expect(playback.branch).toBe('other')
    expect(playback.branches.map(b => b.log.map(a => a.id))).toEqual([
      ['one', 'two'],
      ['one', 'three'],
    ])
    const switchedBack = applyChange(
      playback,
      { kind: 'switch-branch', baseVersion: 6, branch: 'f-one', at: 8 },
      NOW,
      'a',
    )
    expect(actionLogOf(switchedBack).map(a => a.id)).toEqual(['one', 'two'])
    expect(
      actionLogOf(
        applyChange(switchedBack, { kind: 'switch-branch', baseVersion: 7, branch: 'no such', at: 8 }, NOW, 'a'),
      ),
    ).toEqual([])
  })

  it('concurrent with another joins the same branch', () => {
    const playback = applyChanges(
      initialPlayback,
      actChange(crash(5, 'mine')),
      actChange(crash(4, 'theirs'), { baseVersion: 3 }),
    )
    expect(playback.branches).toEqual([
      { id: 'f-mine', createdVersion: 4, log: [crash(4, 'theirs'), crash(5, 'mine')] },
    ])
    expect(playback.branch).toBe('f-mine')
  })

  it('evicts the oldest branch at the limit', () => {
    const acts = Array.from({ length: MAX_BRANCHES + 3 }, (_, i) =>
      actChange(crash(i, `a${i}`), { baseVersion: 3 + i }),
    )
    const playback = applyChanges(initialPlayback, ...acts)
    expect(playback.branches).toHaveLength(MAX_BRANCHES)
    expect(playback.branches.at(-1)?.id).toBe(playback.branch)
  })
})

describe('undo', () => {
  const withTwoActions = applyChanges(
    initialPlayback,
    actChange(crash(5, 'one')),
    actChange(crash(9, 'two'), { branch: 'f-one', forkId: null, baseVersion: 4 }),
  )

  it('removes the action and pauses at its time', () => {
    const playback = applyChanges(withTwoActions, { kind: 'undo', baseVersion: 5, branch: 'f-one', action: 'two' })
    expect(playback).toMatchObject({ branch: 'f-one', from: 9, startedAt: null, tombstones: ['f-one/two'] })
    expect(actionLogOf(playback).map(a => a.id)).toEqual(['one'])
  })

  it('returns to the scripted run when the branch becomes empty', () => {
    const playback = applyChanges(
      withTwoActions,
      { kind: 'undo', baseVersion: 5, branch: 'f-one', action: 'two' },
      { kind: 'undo', baseVersion: 6, branch: 'f-one', action: 'one' },
    )
    expect(playback).toMatchObject({ branch: '', branches: [], tombstones: ['f-one/two', 'f-one/one'] })
  })

  it('leaves a shared action in other branches', () => {
    const playback = applyChanges(
      withTwoActions,
      actChange(crash(7, 'three'), { branch: 'f-one', forkId: 'other', baseVersion: 5 }),
      {
        kind: 'undo',
        baseVersion: 6,
        branch: 'f-one',
        action: 'one',
      },
    )
    expect(playback.branches.map(b => b.log.map(a => a.id))).toEqual([['two'], ['one', 'three']])
    expect(playback.tombstones).toEqual(['f-one/one'])
  })

  it('only bumps the version for an unknown action', () => {
    expect(applyChanges(withTwoActions, { kind: 'undo', baseVersion: 5, branch: 'f-one', action: 'zero' })).toEqual({
      ...withTwoActions,
      version: 6,
    })
  })
})

it('a reset drops all branches and starts a new epoch', () => {
  const playback = applyChanges(initialPlayback, actChange(crash(5, 'one')), {
    kind: 'reset',
    baseVersion: 4,
    cue: 1,
    at: 2_000_000,
  })
  expect(playback).toMatchObject({ branches: [], branch: '', tombstones: [], from: 2_000_000, startedAt: null })
  expect(playback.epoch).not.toBe(initialPlayback.epoch)
})

describe('mergePlaybacks', () => {
  it('keeps the actions of both, except undone ones', () => {
    const base = applyChanges(initialPlayback, actChange(crash(5, 'one')))
    const local = applyChange(
      base,
      actChange(crash(6, 'mine'), { branch: 'f-one', forkId: null, baseVersion: 4 }),
      NOW,
      'a',
    )
    const remote = applyChange(base, { kind: 'undo', baseVersion: 4, branch: 'f-one', action: 'one' }, NOW, 'b')
    const merged = mergePlaybacks(local, remote)
    expect(actionLogOf(merged).map(a => a.id)).toEqual([])
    expect(merged.branches.map(b => b.log.map(a => a.id))).toEqual([['mine']])
  })

  it('applies an undo to one branch only, in either order', () => {
    const before = applyChanges(
      initialPlayback,
      actChange(crash(5, 'one')),
      actChange(crash(9, 'two'), { branch: 'f-one', forkId: null, baseVersion: 4 }),
      actChange(crash(7, 'three'), { branch: 'f-one', forkId: 'other', baseVersion: 5 }),
    )
    const now = applyChanges(before, { kind: 'undo', baseVersion: 6, branch: 'f-one', action: 'one' })
    for (const merged of [mergePlaybacks(before, now), mergePlaybacks(now, before)])
      expect(merged.branches.map(b => [b.id, b.log.map(a => a.id)])).toEqual([
        ['f-one', ['two']],
        ['other', ['one', 'three']],
      ])
  })

  it('drops the oldest branch at the limit and keeps the displayed one', () => {
    const acts = Array.from({ length: MAX_BRANCHES }, (_, i) => actChange(crash(i, `a${i}`), { baseVersion: 3 + i }))
    const before = applyChanges(initialPlayback, ...acts)
    const now = applyChanges(before, actChange(crash(99, 'last'), { baseVersion: before.version }))
    expect(mergePlaybacks(before, now)).toEqual(now)
    expect(now.branch).toBe('f-last')
  })

  it('returns the newer playback when the epochs differ', () => {
    const old = applyChanges(initialPlayback, actChange(crash(5, 'one')))
    const afterReset = applyChange(old, { kind: 'reset', baseVersion: 4, cue: 1, at: 0 }, NOW, 'b')
    expect(mergePlaybacks(old, afterReset)).toBe(afterReset)
    expect(mergePlaybacks(afterReset, old)).toBe(afterReset)
  })

  it('is commutative and includes the actions of both', () => {
    const actionArbitrary = fc.record({
      id: fc.constantFrom('p', 'q', 'r', 's'),
      at: fc.nat(9),
      branch: fc.constantFrom('', 'f-p', 'f-q'),
    })
    const build = (by: string, list: readonly { id: string; at: number; branch: string }[]) =>
      list.reduce(
        (playback, { id, at, branch }) =>
          applyChange(
            playback,
            actChange(crash(at, `${id}-${by}`), {
              branch,
              forkId: branch === '' || !playback.branches.some(b => b.id === branch) ? `f-${id}` : null,
              baseVersion: playback.version,
            }),
            NOW,
            by,
          ),
        initialPlayback,
      )
    fc.assert(
      fc.property(
        fc.array(actionArbitrary, { maxLength: 4 }),
        fc.array(actionArbitrary, { maxLength: 4 }),
        (local, remote) => {
          const [a, b] = [build('a', local), build('b', remote)]
          const one = mergePlaybacks(a, b)
          const other = mergePlaybacks(b, a)
          const sorted = (playback: Playback) => playback.branches.toSorted((x, y) => (x.id < y.id ? -1 : 1))
          expect({ ...one, branches: sorted(one) }).toEqual({ ...other, branches: sorted(other) })
          expect(includesActionsOf(one, a) && includesActionsOf(one, b)).toBe(true)
        },
      ),
    )
  })
})
