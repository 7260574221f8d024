/**
 * A keyframe is a snapshot of a whole simulation. Resuming from one must not change what follows, which these tests
 * check by hashing the recorded events (the trace). Times are in µs.
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { etcd } from '../worlds/etcd/world.ts'
import { cluster } from '../../tests/support/sim/etcd/helpers.ts'
import { hashOf, checkpointOf } from './trace.ts'
import { createEngine, restoreKeyframe, runUntil, saveKeyframe, type Engine } from './world.ts'

fc.configureGlobal({ seed: 20_261_120 })

const END = 6_000_000
/** Three etcd members, all on site A, with 5 % message loss and a client that writes every 50 ms after 1 s. */
const busyCluster = cluster({ members: 3, loss: 0.05, client: { every: 50_000, from: 1_000_000 } })
const startEngine = (seed: number, keepTrace = false) => createEngine(etcd, busyCluster, { seed, keepTrace })
const hash = (engine: Engine) => hashOf(checkpointOf(engine.kernel.trace))
/** Everything but the trace. */
const stateWithoutTrace = ({ kernel, state }: Engine) => ({ kernel: { ...kernel, trace: null }, state })

function runUninterrupted(seed: number) {
  const engine = startEngine(seed)
  runUntil(engine, END)
  return engine
}

describe('a keyframe', () => {
  it.each([0, 1, 999_999, 1_050_000, 2_345_678, 5_999_999, END])(
    'saved at %i µs resumes to the same state and trace as an uninterrupted run',
    at => {
      const engine = startEngine(5)
      runUntil(engine, at)
      const restored = restoreKeyframe(etcd, saveKeyframe(engine))
      expect(restored.kernel.now).toBe(at)
      runUntil(restored, END)
      const uninterrupted = runUninterrupted(5)
      expect(hash(restored)).toBe(hash(uninterrupted))
      expect(stateWithoutTrace(restored)).toEqual(stateWithoutTrace(uninterrupted))
      expect(etcd.view(restored.state as never, restored.kernel)).toEqual(
        etcd.view(uninterrupted.state, uninterrupted.kernel),
      )
    },
  )

  it('gives the same trace through any chain of saves and restores', () => {
    const uninterrupted = new Map([1, 2, 3].map(seed => [seed, hash(runUninterrupted(seed))]))
    fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 3 }),
        fc.array(fc.nat(END), { minLength: 1, maxLength: 4 }),
        (seed, instants) => {
          let engine: Engine = startEngine(seed)
          for (const at of instants.sort((a, b) => a - b)) {
            runUntil(engine, at)
            engine = restoreKeyframe(etcd, saveKeyframe(engine))
          }
          runUntil(engine, END)
          expect(hash(engine)).toBe(uninterrupted.get(seed))
        },
      ),
      { numRuns: 40 },
    )
  })

  it('is unchanged when the original or a restored engine advances', () => {
    const engine = startEngine(5)
    runUntil(engine, 2_000_000)
    const keyframe = saveKeyframe(engine)
    const before = structuredClone(keyframe)
    runUntil(engine, 3_000_000)
    runUntil(restoreKeyframe(etcd, keyframe), 4_000_000)
    expect(keyframe).toEqual(before)
  })

  it('restores independent engines', () => {
    const engine = startEngine(5)
    runUntil(engine, 2_000_000)
    const keyframe = saveKeyframe(engine)
    const [untouched, faulted] = [0, 1].map(() => restoreKeyframe(etcd, keyframe))
    etcd.act(faulted.state as never, faulted.kernel, { type: 'lose-site', site: 'A' })
    runUntil(faulted, END)
    runUntil(untouched, END)
    expect(hash(untouched)).toBe(hash(runUninterrupted(5)))
    expect(hash(faulted)).not.toBe(hash(untouched))
  })

  it('holds plain data only', () => {
    const engine = startEngine(5)
    runUntil(engine, 3_000_000)
    const { snapshot } = saveKeyframe(engine)
    const restored = restoreKeyframe(etcd, saveKeyframe(engine))
    const visit = (value: unknown, path: string): void => {
      if (typeof value !== 'object' || value === null) {
        expect(typeof value, path).not.toBe('function')
        return
      }
      const isPlain =
        Array.isArray(value) ||
        value instanceof Map ||
        value instanceof Set ||
        Object.getPrototypeOf(value) === Object.prototype
      expect(isPlain, `${path} is plain`).toBe(true)
      for (const [key, inner] of value instanceof Map ? value : Object.entries(value)) visit(inner, `${path}.${key}`)
    }
    visit(stateWithoutTrace(engine), 'engine')
    visit(stateWithoutTrace(restored), 'restored')
    visit(snapshot, 'saved')
  })

  it('needs no old rows: the hash does not depend on trace retention', () => {
    const fullTraceEngine = startEngine(5, true)
    runUntil(fullTraceEngine, END)
    expect(hash(fullTraceEngine)).toBe(hash(runUninterrupted(5)))
  })
})

describe('a run', () => {
  it('is identical for the same seed and differs between seeds', () => {
    const hashes = [1, 1, 2, 3].map(seed => hash(runUninterrupted(seed)))
    expect(hashes[0]).toBe(hashes[1])
    expect(new Set(hashes).size).toBe(3)
  })
})
