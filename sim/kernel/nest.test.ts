/**
 * Tests one world running inside another, on the same clock, queue and trace. The outer world's process ticks every 10
 * µs and the inner world's every 15 µs.
 *
 * `schedule` takes a delay, a timer kind, the index of the owning process (`NOBODY` for none) and a payload.
 */
import { describe, expect, it } from 'vitest'
import { buildNested, createNest, toNestedEntry, runNested, type Nest } from './nest.ts'
import { createProcess } from './process.ts'
import { NOBODY, pendingEntries } from './queue.ts'
import { firstRetainedRow, record, rowAt } from './trace.ts'
import {
  createEngine,
  restoreKeyframe,
  runUntil,
  saveKeyframe,
  schedule,
  type AnyWorld,
  type Engine,
  type Kernel,
} from './world.ts'

/** Each world has one process, one timer kind and one event, all numbered 0. */
interface Inner {
  readonly tickTimes: number[]
}
interface Outer {
  /** The offsets added to the inner world's numbers, and its processes. */
  readonly context: Nest
  readonly inner: Inner
  readonly tickTimes: number[]
}

/** Records event code 0, then sets the next timer, of kind 0 for process 0. */
const tick = (kernel: Kernel, tickTimes: number[], interval: number) => {
  tickTimes.push(kernel.now)
  record(kernel.trace, kernel.now, 0, tickTimes.length)
  schedule(kernel, interval, 0, 0, null)
}

const outerWorld: Partial<AnyWorld> = {
  id: 'outer',
  eventTypes: [
    { name: 'outer', fields: [] },
    { name: 'inner', fields: [] },
  ],
  immutableProperties: [],
  build(_: unknown, kernel: Kernel): Outer {
    kernel.processes.push({ ...createProcess(), incarnation: 1 })
    schedule(kernel, 10, 0, 0, null)
    const context = createNest(kernel, 1)
    const inner = buildNested(kernel, context, innerKernel => {
      innerKernel.processes.push({ ...createProcess(), incarnation: 7 })
      schedule(innerKernel, 15, 0, 0, null)
      schedule(innerKernel, 15, 0, NOBODY, 'nobody')
      return { tickTimes: [] as number[] }
    })
    return { context, inner, tickTimes: [] }
  },
  handle(state: Outer, kernel: Kernel, entry: Parameters<AnyWorld['handle']>[2]) {
    const inner = toNestedEntry(state.context, entry)
    if (inner === null) return tick(kernel, state.tickTimes, 10)
    expect([0, NOBODY]).toContain(inner.owner)
    expect(inner.kind).toBe(0)
    if (inner.owner === 0) runNested(kernel, state.context, innerKernel => tick(innerKernel, state.inner.tickTimes, 15))
  },
}
const world = outerWorld as AnyWorld

const startEngine = (): Engine<Outer> => {
  const engine = createEngine(world, null, { seed: 1 }) as Engine<Outer>
  // Status 0 is `ProcessStatus.Up`: a process that is down gets no timers.
  for (const process of engine.kernel.processes) process.status = 0
  return engine
}
const recordedCodes = ({ kernel: { trace } }: Engine<Outer>) =>
  Array.from(
    { length: trace.count - firstRetainedRow(trace) },
    (_, i) => rowAt(trace, firstRetainedRow(trace) + i).code,
  )

describe('a nested world', () => {
  it('numbers from 0, and the kernel offsets its timer kinds, process indexes and event codes', () => {
    const engine = startEngine()
    runUntil(engine, 31)
    expect(engine.state.tickTimes).toEqual([10, 20, 30])
    expect(engine.state.inner.tickTimes).toEqual([15, 30])
    // Code 0 is the outer world's event, and 1 the inner world's after its offset.
    // Both share one queue: at 30 the outer timer was scheduled later, so it fires second.
    expect(recordedCodes(engine)).toEqual([0, 1, 0, 1, 0])
    expect(engine.kernel.processes).toHaveLength(2)
    // Each world's next timer. The inner one has its kind offset by 1,000 and its process index by 1.
    expect(
      pendingEntries(engine.kernel.queue)
        .map(entry => [entry.kind, entry.owner])
        .sort((a, b) => a[0] - b[0]),
    ).toEqual([
      [0, 0],
      [1_000, 1],
    ])
  })

  it('loses its timers when its process restarts', () => {
    const engine = startEngine()
    runUntil(engine, 16)
    engine.state.context.processes[0].incarnation++
    runUntil(engine, 60)
    expect(engine.state.inner.tickTimes).toEqual([15])
    expect(engine.state.tickTimes).toHaveLength(6)
  })

  it('still shares its processes with the kernel after a keyframe restore', () => {
    const engine = startEngine()
    runUntil(engine, 20)
    const restored = restoreKeyframe(world, saveKeyframe(engine)) as Engine<Outer>
    expect(restored.state.context.processes[0]).toBe(restored.kernel.processes[1])
    for (const running of [engine, restored]) runUntil(running, 100)
    expect(restored.state).toEqual(engine.state)
  })

  it('resets the offsets even when it throws', () => {
    const {
      kernel,
      state: { context },
    } = startEngine()
    expect(() =>
      runNested(kernel, context, () => {
        throw new Error('inner')
      }),
    ).toThrow('inner')
    expect([kernel.queue.kindOffset, kernel.queue.ownerOffset, kernel.trace.codeOffset]).toEqual([0, 0, 0])
  })
})
