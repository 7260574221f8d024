import { describe, expect, it } from 'vitest'
import { createProcess } from '../kernel/process.ts'
import { enqueue, ANY_INCARNATION, NOBODY } from '../kernel/queue.ts'
import { createEngine, type Engine, type Invariant, type Verification, type World } from '../kernel/world.ts'
import { runChecked, createMonitor } from './properties.ts'

interface CounterState {
  value: number
}

/**
 * A minimal world: it counts events scheduled at 10, 20, … µs, and any action adds 100. Apart from `build`, `act` and
 * `handle`, its methods are stubs.
 */
function counterWorld(
  invariants: readonly Invariant<CounterState>[],
): World<null, CounterState, { readonly type: string }, CounterState> & Verification<CounterState> {
  return {
    id: 'counting',
    eventTypes: [],
    valueLabels: () => null,
    validateDescription: () => null,
    validateAction: () => null,
    classifyAction: () => ({ kind: 'client', searchWords: [] }),
    build(_, kernel) {
      kernel.processes.push(createProcess())
      for (let i = 1; i <= 8; i++) enqueue(kernel.queue, i * 10, 0, NOBODY, ANY_INCARNATION, null)
      return { value: 0 }
    },
    act(state) {
      state.value += 100
      return null
    },
    deferWhilePaused: (_state, _kernel, entry) => entry,
    modelLimits: '',
    handle(state) {
      state.value++
    },
    view: state => state,
    slowMotionOf: () => null,
    importance: () => 0,
    narrate: () => null,
    landmark: () => null,
    explainRefusal: refusal => refusal.refused,
    invariants,
    immutableProperties: [],
  }
}

/** An invariant's check returns null while it holds, and otherwise describes the violation. */
const atMost = (id: string, max: number): Invariant<CounterState> => ({
  id,
  start: () => state => (state.value > max ? `${state.value} is more than ${max}` : null),
})

/** A stateful invariant: the counter never increases by more than one between checks. */
const noJump: Invariant<CounterState> = {
  id: 'no-jump',
  start() {
    let last = 0
    return ({ value }) => {
      const jump = value - last
      last = value
      return jump > 1 ? `jumped by ${jump}` : null
    }
  },
}

const engineWith = (...invariants: Invariant<CounterState>[]) =>
  createEngine(counterWorld(invariants), null, { seed: 1 })

const runWithNewMonitor = (engine: Engine, until: number) => runChecked(engine, until, createMonitor(engine.world))

describe('runChecked', () => {
  it('handles every event up to and including the end time, and advances the clock to it', () => {
    const engine = engineWith(atMost('ten', 10))
    expect(runWithNewMonitor(engine, 45)).toEqual({ events: 4, violations: [] })
    expect(engine.kernel.now).toBe(45)
    expect(runWithNewMonitor(engine, 50)).toEqual({ events: 1, violations: [] })
  })

  it('stops at the event that causes the first violation', () => {
    const engine = engineWith(atMost('three', 3))
    expect(runWithNewMonitor(engine, 1000)).toEqual({
      events: 4,
      violations: [{ invariant: 'three', at: 40, sentence: '4 is more than 3' }],
    })
    expect(engine.kernel.now).toBe(40)
  })

  it('reports each invariant violated by that event once', () => {
    const { violations } = runWithNewMonitor(engineWith(atMost('a', 2), atMost('b', 5), atMost('c', 2)), 1000)
    expect(violations.map(v => v.invariant)).toEqual(['a', 'c'])
  })

  it('detects a violation caused by an action before the next event', () => {
    const engine = engineWith(atMost('ninety', 90))
    engine.world.act(engine.state, engine.kernel, { type: 'jump' })
    expect(runWithNewMonitor(engine, 5)).toEqual({
      events: 0,
      violations: [{ invariant: 'ninety', at: 0, sentence: '100 is more than 90' }],
    })
  })

  it('keeps invariant state across calls that share a monitor', () => {
    const engine = engineWith(noJump)
    const monitor = createMonitor(engine.world)
    expect(runChecked(engine, 30, monitor).violations).toEqual([])
    engine.world.act(engine.state, engine.kernel, { type: 'jump' })
    expect(runChecked(engine, 60, monitor).violations).toEqual([
      { invariant: 'no-jump', at: 30, sentence: 'jumped by 100' },
    ])
  })

  it('starts the invariants afresh in each monitor', () => {
    const world = counterWorld([noJump])
    for (let i = 0; i < 2; i++)
      expect(runWithNewMonitor(createEngine(world, null, { seed: 1 }), 100).violations).toEqual([])
  })
})
