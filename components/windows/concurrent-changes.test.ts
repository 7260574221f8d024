/**
 * Tests concurrent changes to a simulation's player state (`Playback`) from several windows, with no presenter window
 * to order them. The windows must converge and lose no user action.
 */
import * as fc from 'fast-check'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { TimedAction } from '../../sim/run/run.ts'
import { createBroadcastBus, type BroadcastBus } from '../../tests/support/fake-broadcast.ts'
import { DEFAULT_VIEW_OPTIONS, actionLogOf, type Playback } from '../player/playback/playback.ts'
import { openSession } from './session.ts'
import { applyChange, type Change } from '../player/playback/change.ts'

fc.configureGlobal({ seed: 20_261_120 })

const KEY = '4/election'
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

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

function openWindow(bus: BroadcastBus) {
  const session = openSession({
    deck: 'deck',
    isPresenter: () => false,
    position: () => ({ no: 4, clicks: 1 }),
    navigate: () => {},
    channel: bus.channel,
  })
  const currentPlayback = () => session.playbacks[KEY] ?? initialPlayback
  return {
    currentPlayback,
    /** Applies a change locally and broadcasts it, as `useRun` does when no presenter window is open. */
    apply(change: Change) {
      expect(session.requestChange(KEY, change)).toBe(false)
      session.publishPlayback(KEY, applyChange(currentPlayback(), change, NOW, session.id))
    },
  }
}

/** Applies an action on a new branch or on the displayed one. */
function actOn(window: ReturnType<typeof openWindow>, id: string, at: number, startsBranch: boolean): void {
  const playback = window.currentPlayback()
  const action: TimedAction = { id, at, action: { type: 'crash', member: 'm1' } }
  window.apply({
    kind: 'act',
    baseVersion: playback.version,
    branch: playback.branch,
    forkId: startsBranch || playback.branch === '' ? `f-${id}` : null,
    action,
    autoplay: false,
  })
}

const allActionIds = (p: Playback) => [...new Set(p.branches.flatMap(b => b.log.map(a => a.id)))].sort()

it('concurrent actions on one branch reach both windows', () => {
  const bus = createBroadcastBus()
  const windows = [openWindow(bus), openWindow(bus)]
  actOn(windows[0], 'first', 1, true)
  bus.deliver()
  actOn(windows[0], 'mine', 3, false)
  actOn(windows[1], 'theirs', 2, false)
  bus.deliver()
  for (const { currentPlayback } of windows)
    expect(actionLogOf(currentPlayback()).map(a => a.id)).toEqual(['first', 'theirs', 'mine'])
})

interface Operation {
  windowIndex: number
  kind: 'act' | 'fork' | 'undo' | 'switch-branch' | 'seek'
  /** Simulated time, µs. For 'switch-branch', it also picks the branch. */
  at: number
  /** How many queued messages are delivered after the operation. */
  deliveryCount: number
}
/** Regression case: an undo empties a branch before a concurrent action on it is delivered. */
const deliveredAfterUndo: Operation[] = [
  { windowIndex: 0, kind: 'act', at: 0, deliveryCount: 0 },
  { windowIndex: 0, kind: 'seek', at: 0, deliveryCount: 4 },
  { windowIndex: 0, kind: 'act', at: 0, deliveryCount: 0 },
  { windowIndex: 0, kind: 'undo', at: 0, deliveryCount: 1 },
  { windowIndex: 2, kind: 'act', at: 0, deliveryCount: 0 },
  { windowIndex: 1, kind: 'undo', at: 0, deliveryCount: 0 },
]

it('windows converge without losing actions for any interleaving of changes and deliveries', () => {
  const operation = fc.record<Operation>({
    windowIndex: fc.nat(2),
    kind: fc.constantFrom('act', 'fork', 'undo', 'switch-branch', 'seek'),
    at: fc.nat(99),
    deliveryCount: fc.nat(4),
  })
  fc.assert(
    fc.property(fc.array(operation, { maxLength: 7 }), operations => {
      const bus = createBroadcastBus()
      const windows = [openWindow(bus), openWindow(bus), openWindow(bus)]
      const appliedIds = new Set<string>()
      const undoneIds = new Set<string>()
      operations.forEach(({ windowIndex, kind, at, deliveryCount }, i) => {
        const window = windows[windowIndex]
        const playback = window.currentPlayback()
        const last = actionLogOf(playback).at(-1)
        if (kind === 'act' || kind === 'fork') {
          actOn(window, `a${i}`, at, kind === 'fork')
          appliedIds.add(`a${i}`)
        } else if (kind === 'undo' && last) {
          window.apply({ kind: 'undo', baseVersion: playback.version, branch: playback.branch, action: last.id })
          undoneIds.add(last.id)
        } else if (kind === 'switch-branch') {
          window.apply({
            kind: 'switch-branch',
            baseVersion: playback.version,
            branch: playback.branches[at % 3]?.id ?? '',
            at,
          })
        } else {
          window.apply({ kind: 'seek', baseVersion: playback.version, at })
        }
        bus.deliver(deliveryCount)
      })
      bus.deliver()
      const [one, ...others] = windows.map(({ currentPlayback }) => currentPlayback())
      for (const other of others) expect(other).toEqual(one)
      for (const id of appliedIds) if (!undoneIds.has(id)) expect(allActionIds(one)).toContain(id)
      // A fork copies actions, and an undo removes only one copy, so this holds only without forks.
      for (const id of undoneIds)
        if (!operations.some(d => d.kind === 'fork')) expect(allActionIds(one)).not.toContain(id)
    }),
    { numRuns: 500, examples: [[deliveredAfterUndo]] },
  )
})
