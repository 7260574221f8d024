/** `recordSlice` simulates a run a few events at a time, so that the page stays responsive in between. */
import { describe, expect, it } from 'vitest'
import { scenariosOfWorld } from '../../tests/support/scenarios.ts'
import { errorStating } from '../../tests/support/stating.ts'
import { twoSites } from '../../tests/support/sim/etcd/helpers.ts'
import type { EtcdState } from '../worlds/etcd/state.ts'
import { etcd } from '../worlds/etcd/world.ts'
import { handledCount, NOBODY } from '../kernel/queue.ts'
import { schedule, type World } from '../kernel/world.ts'
import { EVENT_LIMIT } from './limits.ts'
import { recordExactly } from './recorder.ts'
import { frameAt, openRun, playStory, recordSlice, recordTo, type Run } from './run.ts'
import { runHash } from '../../tests/support/sim/run-hash.ts'

const scenarios = scenariosOfWorld('etcd')

// `every`: µs between the client's background writes.
const description = { ...twoSites(), clients: [{ ...twoSites().clients[0], every: 50_000, from: 1_000_000 }] }
const busyScenario = {
  id: 'busy',
  title: 'Trafic',
  world: 'etcd',
  seed: 17,
  description,
  story: [{ cue: 'Début.' }, { cue: 'Élu.', event: 'role-changed', where: { to: 'leader' }, plus: 300 }],
}
const UNTIL = 20_000_000
const eventCount = (run: Run) => handledCount(run.recorder.kernel.queue)

describe('recording in slices', () => {
  it.each([1, 100, 2_000])('of %i events matches recording in one call', size => {
    for (const [scenario, log] of [
      [busyScenario, []],
      [busyScenario, [{ at: 5_000_000, id: 'a', action: { type: 'crash', member: 'm1' } }]],
      [scenarios[3], []],
    ] as const) {
      const [referenceRun, sliced] = [openRun(etcd, scenario, log), openRun(etcd, scenario, log)]
      recordTo(referenceRun, UNTIL)
      let lastProgress = 0
      for (;;) {
        const before = eventCount(sliced)
        const { done, progress } = recordSlice(sliced, UNTIL, size)
        expect(eventCount(sliced) - before).toBeLessThan(size + 512)
        expect(progress).toBeGreaterThanOrEqual(lastProgress)
        expect(progress).toBeLessThanOrEqual(1)
        lastProgress = progress
        if (done) break
      }
      expect(lastProgress).toBe(1)
      expect([runHash(sliced), sliced.cues, sliced.actions]).toEqual([
        runHash(referenceRun),
        referenceRun.cues,
        referenceRun.actions,
      ])
    }
  })

  it('reports progress', () => {
    const run = openRun(etcd, busyScenario)
    const progressValues: number[] = []
    for (let slice = recordSlice(run, UNTIL, 500); !slice.done; slice = recordSlice(run, UNTIL, 500))
      progressValues.push(slice.progress)
    expect(progressValues.length).toBeGreaterThan(5)
    expect(progressValues[progressValues.length >> 1]).toBeGreaterThan(0.2)
    expect(progressValues[progressValues.length >> 1]).toBeLessThan(0.8)
  })

  it('leaves a usable run when abandoned', () => {
    const [referenceRun, abandoned] = [openRun(etcd, busyScenario), openRun(etcd, busyScenario)]
    recordSlice(abandoned, UNTIL, 3_000)
    expect(frameAt(abandoned, 1_000_000)).toEqual(frameAt(referenceRun, 1_000_000))
    expect(frameAt(abandoned, UNTIL)).toEqual(frameAt(referenceRun, UNTIL))
    expect(runHash(abandoned)).toBe(runHash(referenceRun))
  })
})

/** A world where each event schedules another with no delay, so time never advances. */
const endlessWorld: World<null, object, never, null> = {
  id: 'standstill',
  eventTypes: [],
  valueLabels: () => null,
  validateDescription: () => null,
  validateAction: () => null,
  classifyAction: () => ({ kind: 'client', searchWords: [] }),
  build(_, kernel) {
    schedule(kernel, 1_000, 0, NOBODY, null)
    return {}
  },
  act: () => null,
  handle: (_, kernel) => schedule(kernel, 0, 0, NOBODY, null),
  deferWhilePaused: (_state, _kernel, entry) => entry,
  view: () => null,
  slowMotionOf: () => null,
  importance: () => 0,
  narrate: () => null,
  landmark: () => null,
  modelLimits: '',
  explainRefusal: r => r.refused,
  immutableProperties: [],
}

it('stops an endless run at the event limit', () => {
  const run = openRun(endlessWorld, {
    id: 'sans-fin',
    title: 'Sans fin',
    world: 'standstill',
    seed: 1,
    description: null,
    story: [{ cue: 'Début.' }],
  })
  expect(() => recordTo(run, 2_000)).toThrow(errorStating('sans-fin', 0, 5, 'millions'))
  expect(eventCount(run)).toBe(EVENT_LIMIT + 1)
  // Earlier frames remain available.
  expect(frameAt(run, 500).at).toBe(500)
})

describe('recording exactly', () => {
  it('leaves the recorder at the frame of each instant, until the run ends', () => {
    for (const scenario of [busyScenario, ...scenarios.slice(0, 4)]) {
      const [referenceRun, run] = [openRun(etcd, scenario), openRun(etcd, scenario)]
      const end = playStory(referenceRun)
      const stepTimes = [...referenceRun.actions, ...referenceRun.cues].flatMap(({ at }) => [Math.max(0, at - 1), at])
      for (const at of [...stepTimes, end].sort((a, b) => a - b)) {
        expect(recordExactly(run, at)).toBe(true)
        expect(etcd.view(run.recorder.state as EtcdState, run.recorder.kernel)).toEqual(frameAt(referenceRun, at).view)
      }
      expect(recordExactly(run, end + 1)).toBe(false)
    }
  })
})
