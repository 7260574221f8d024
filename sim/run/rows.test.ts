/**
 * A run records one trace row per event, evicts old rows, and recomputes them by replay when they are read. These tests
 * compare what it returns with a trace that retains every row.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { twoSites } from '../../tests/support/sim/etcd/helpers.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { scenarios } from '../../tests/support/scenarios.ts'
import { firstRetainedRow, firstRetainedRowAfter as positionIn, rowAt, type Trace } from '../kernel/trace.ts'
import { createEngine, runUntil } from '../kernel/world.ts'
import { countForSuite } from '../../tests/support/amount.ts'
import { journalOf, JOURNAL_LIMIT } from './journal.ts'
import { firstRowAfter, rowOf } from './rows.ts'
import { forkRun, frameAt, openRun, playStory, recordTo, type Run, type TimedAction } from './run.ts'
import { fullTempoBetween } from './tempo.ts'
import { timelineOf } from './timeline.ts'
import { loadWorld } from './worlds.ts'

/** The scripted steps: a `cue` is a captioned instant and an `act` is an action. A run with user actions is a fork. */
const story = [
  { cue: 'Début.' },
  { act: { type: 'pause', member: 'm3' }, event: 'committed', plus: 2_000_000 },
  { cue: 'Fin.', plus: 1_000 },
] as const
const userActions: readonly TimedAction[] = [
  { at: 9_000_000, id: 'a', action: { type: 'crash', member: 'm1' } },
  { at: 9_000_000, id: 'b', action: { type: 'resume', member: 'm3' } },
  { at: 20_000_000, id: 'c', action: { type: 'restart', member: 'm1' } },
]
const END = 60_000_000

/** A run long enough to evict most rows, and its full trace from a separate engine. */
function runAndFullTrace(
  log: readonly TimedAction[],
  // `every`: µs between the client's background writes.
  { seed, every }: { seed: number; every: number } = { seed: 17, every: 20_000 },
): { run: Run; fullTrace: Trace } {
  const description = { ...twoSites(), clients: [{ ...twoSites().clients[0], every, from: 1_000_000 }] }
  const run = openRun(etcd, { id: 'long', title: 'Long', world: 'etcd', seed, description, story }, log)
  recordTo(run, END)
  const { state, kernel } = createEngine(etcd, description, { seed, keepTrace: true })
  const engine = { world: etcd, kernel, state }
  for (const { at, action } of run.actions) {
    runUntil(engine, at)
    etcd.act(state, kernel, action as never)
  }
  runUntil(engine, END)
  return { run, fullTrace: kernel.trace }
}

const isSameRow = (a: ReturnType<typeof rowAt>, b: ReturnType<typeof rowAt>) =>
  a.rowIndex === b.rowIndex && a.at === b.at && a.code === b.code && a.fields.every((n, i) => n === b.fields[i])

describe.each([
  ['the story’s own run', []],
  ['a forked run', userActions],
] as const)('the rows of %s', (_, log) => {
  const { run, fullTrace } = runAndFullTrace(log)
  const { trace } = run.recorder.kernel

  it('exceed what the recorder retains', () => {
    // The user's actions, plus the story's pause.
    expect(run.actions.length).toBe(log.length + 1)
    expect(trace.count).toBe(fullTrace.count)
    expect(firstRetainedRow(trace)).toBeGreaterThan(20_000)
  })

  it('are the same for forward, backward and random access', () => {
    for (let rowIndex = 0; rowIndex < fullTrace.count; rowIndex++)
      if (!isSameRow(rowOf(run, rowIndex), rowAt(fullTrace, rowIndex)))
        expect(rowOf(run, rowIndex)).toEqual(rowAt(fullTrace, rowIndex))
    for (let rowIndex = 30_000; rowIndex >= 10_000; rowIndex--)
      if (!isSameRow(rowOf(run, rowIndex), rowAt(fullTrace, rowIndex)))
        expect(rowOf(run, rowIndex)).toEqual(rowAt(fullTrace, rowIndex))
    for (let i = 0; i < 60; i++) {
      const rowIndex = (i * 7_919_777) % fullTrace.count
      expect(rowOf(run, rowIndex)).toEqual(rowAt(fullTrace, rowIndex))
    }
  })

  it('are counted up to any instant as in the full trace', () => {
    for (let i = 0; i < 60; i++) {
      const at = (i * 777_777_777) % END
      expect(firstRowAfter(run, at), `at ${at}`).toBe(positionIn(fullTrace, at))
      expect(frameAt(run, at).rows, `at ${at}`).toBe(positionIn(fullTrace, at))
    }
  })

  it('are replayed with bounded memory', () => {
    for (let rowIndex = 0; rowIndex < fullTrace.count; rowIndex += 2_500) rowOf(run, rowIndex)
    // `replays` caches the engines that recompute evicted rows. Each retains 4,096 rows plus its open page.
    expect(run.replays.length).toBeLessThanOrEqual(4)
    for (const {
      engine: {
        kernel: { trace },
      },
    } of run.replays)
      expect(trace.count - firstRetainedRow(trace)).toBeLessThanOrEqual(4_096 + 512)
  })

  it('give the same on-screen log and playback pacing after eviction', () => {
    for (const at of [0, 1_500_000, 8_999_999, 9_000_000, 15_000_000, 20_300_000]) {
      const fresh = openRun(etcd, run.scenario, log)
      const rows = frameAt(fresh, at).rows
      expect(frameAt(run, at).rows).toBe(rows)
      expect(journalOf(run, rows, JOURNAL_LIMIT), `at ${at}`).toEqual(journalOf(fresh, rows, JOURNAL_LIMIT))
      recordTo(fresh, at + 1_000_000)
      expect(fullTempoBetween(run, at, at + 500_000)).toEqual(fullTempoBetween(fresh, at, at + 500_000))
    }
  })
})

it('returns all rows when a member catching up writes thousands in one event', () => {
  fc.assert(
    fc.property(
      fc.nat(1_000),
      fc.constantFrom('m1', 'm2', 'm3'),
      fc.integer({ min: 3, max: 6 }),
      fc.integer({ min: 40, max: 55 }),
      (seed, member, from, to) => {
        const { run, fullTrace } = runAndFullTrace(
          [
            { at: from * 1_000_000, id: 'a', action: { type: 'crash', member } },
            { at: to * 1_000_000, id: 'b', action: { type: 'restart', member } },
          ],
          { seed, every: 8_000 },
        )
        // Backward like the journal, then forward like the timeline.
        for (let rowIndex = fullTrace.count - 1; rowIndex >= fullTrace.count - 40_000; rowIndex--)
          if (!isSameRow(rowOf(run, rowIndex), rowAt(fullTrace, rowIndex)))
            expect(rowOf(run, rowIndex)).toEqual(rowAt(fullTrace, rowIndex))
        for (let rowIndex = 0; rowIndex < fullTrace.count; rowIndex++)
          if (!isSameRow(rowOf(run, rowIndex), rowAt(fullTrace, rowIndex)))
            expect(rowOf(run, rowIndex)).toEqual(rowAt(fullTrace, rowIndex))
      },
    ),
    { seed: 1, numRuns: countForSuite(2, 5) },
  )
})

describe('the on-screen log, filtered to one group of events', () => {
  it('matches a full scan of the trace, however old its entries are', () => {
    const { run, fullTrace } = runAndFullTrace(userActions)
    for (const at of [1_500_000, 9_500_000, 25_000_000, END]) {
      const rows = positionIn(fullTrace, at)
      for (const { id } of etcd.groups!) {
        const expected = []
        for (let rowIndex = rows - 1; rowIndex >= 0 && expected.length < JOURNAL_LIMIT; rowIndex--) {
          const { at: when, code, fields } = rowAt(fullTrace, rowIndex)
          const text = etcd.group!(code, fields) === id ? etcd.narrate(run.recorder.state as never, code, fields) : null
          if (text !== null) expected.push({ rowIndex, at: when, text, group: id })
        }
        expect(journalOf(run, rows, JOURNAL_LIMIT, id), `${id} at ${at}`).toEqual(expected)
      }
    }
  })
})

describe('the on-screen log', () => {
  it('keeps its entries through a long idle period', () => {
    const idle = openRun(etcd, {
      id: 'calm',
      title: 'Calme',
      world: 'etcd',
      seed: 17,
      description: { ...twoSites(), clients: [] },
      story: [{ cue: 'Début.' }],
    })
    recordTo(idle, 600_000_000)
    const { rows } = frameAt(idle, 600_000_000)
    const entries = journalOf(idle, rows, 9)
    expect(entries).toHaveLength(9)
    expect(entries).toEqual(journalOf(idle, frameAt(idle, 10_000_000).rows, 9))
    expect(entries[0].at).toBeLessThan(10_000_000)
  })
})

it('a fork can read the rows recorded while the world was built', async () => {
  const scenario = scenarios.find(s => s.id === 'cold-open')!
  const run = openRun(await loadWorld('platform'), scenario)
  const end = playStory(run)
  expect(run.keyframes[0].keyframe.traceCheckpoint.rowCount).toBeGreaterThan(0)
  const fork = forkRun(run, [{ at: end, id: 'a', action: { type: 'cut', from: 'A', to: 'B' } }])
  recordTo(fork, end + 1_000_000)
  for (let rowIndex = 0; rowIndex < run.recorder.kernel.trace.count; rowIndex++)
    expect(rowOf(fork, rowIndex)).toEqual(rowOf(run, rowIndex))
  expect(timelineOf(fork).leaderPeriods[0]).toEqual(timelineOf(run).leaderPeriods[0])
})
