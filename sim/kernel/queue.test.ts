import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  ANY_INCARNATION,
  createQueue,
  dequeue,
  enqueue,
  handledCount,
  pendingSince,
  nextDueTime,
  NOBODY,
  pendingEntries,
  cancelEntry,
  type EventQueue,
  type Scheduled,
} from './queue.ts'

fc.configureGlobal({ seed: 20_261_120 })

const enqueueAt = (queue: EventQueue, at: number, body: unknown = null) =>
  enqueue(queue, at, 0, NOBODY, ANY_INCARNATION, body)
const dequeueNext = (queue: EventQueue) => dequeue(queue) as Scheduled
const drain = (queue: EventQueue) => {
  const all: Scheduled[] = []
  while (nextDueTime(queue) < Infinity) all.push(dequeueNext(queue))
  return all
}

describe('the event queue', () => {
  it('dequeues in time order', () => {
    fc.assert(
      fc.property(fc.array(fc.nat(50), { maxLength: 200 }), instants => {
        const queue = createQueue()
        for (const at of instants) enqueueAt(queue, at)
        expect(drain(queue).map(e => e.at)).toEqual([...instants].sort((a, b) => a - b))
      }),
    )
  })

  it('dequeues simultaneous entries in scheduling order', () => {
    fc.assert(
      fc.property(fc.array(fc.nat(3), { maxLength: 200 }), instants => {
        const queue = createQueue()
        instants.forEach((at, i) => enqueueAt(queue, at, i))
        const expected = instants.map((at, i) => ({ at, i })).sort((a, b) => a.at - b.at || a.i - b.i)
        expect(drain(queue).map(e => e.body)).toEqual(expected.map(e => e.i))
      }),
    )
  })

  it.each([1, 4])('stays ordered with %i enqueues per dequeue', weight => {
    // A number enqueues with that delay in µs; null dequeues.
    const steps = fc.array(
      fc.oneof({ weight, arbitrary: fc.nat(9 * weight) }, { weight: 1, arbitrary: fc.constant(null) }),
      { size: 'max', maxLength: 300 },
    )
    fc.assert(
      fc.property(steps, list => {
        const queue = createQueue()
        let model: { at: number; seq: number }[] = []
        let now = 0
        for (const step of list) {
          if (step !== null) {
            model.push({ at: now + step, seq: queue.nextSeq })
            enqueueAt(queue, now + step)
          } else if (model.length > 0) {
            const first = model.reduce((a, b) => (b.at < a.at || (b.at === a.at && b.seq < a.seq) ? b : a))
            model = model.filter(e => e !== first)
            expect(nextDueTime(queue)).toBe(first.at)
            const { at, seq } = dequeueNext(queue)
            expect({ at, seq }).toEqual(first)
            now = at
          }
        }
        expect(queue.scheduled).toHaveLength(model.length)
      }),
    )
  })

  it('dequeues only entries due by the given instant', () => {
    const queue = createQueue()
    for (const at of [30, 10, 20]) enqueueAt(queue, at)
    expect([dequeue(queue, 9)?.at, dequeue(queue, 10)?.at, dequeue(queue, 19)?.at, handledCount(queue)]).toEqual([
      undefined,
      10,
      undefined,
      1,
    ])
    expect(pendingEntries(queue).map(e => e.at)).toEqual([30, 20])
  })

  it('keeps the order of the other entries when one is withdrawn', () => {
    fc.assert(
      fc.property(
        fc.array(fc.nat(20), { size: 'max', minLength: 1, maxLength: 200 }),
        fc.nat(),
        (instants, randomIndex) => {
          const [queue, referenceQueue] = [createQueue(), createQueue()]
          instants.forEach((at, i) => {
            enqueueAt(queue, at, i)
            enqueueAt(referenceQueue, at, i)
          })
          const cancelledSeq = randomIndex % instants.length
          for (const target of [queue, referenceQueue]) dequeueNext(target)
          cancelEntry(queue, cancelledSeq)
          expect(
            pendingSince(queue, instants.length >> 1).every(
              entry => entry.seq >= instants.length >> 1 && entry.seq !== cancelledSeq,
            ),
          ).toBe(true)
          enqueueAt(queue, 30, 'later')
          enqueueAt(referenceQueue, 30, 'later')
          const drainOrder = (source: EventQueue) => drain(source).map(({ at, seq }) => ({ at, seq }))
          expect(drainOrder(queue)).toEqual(drainOrder(referenceQueue).filter(({ seq }) => seq !== cancelledSeq))
        },
      ),
    )
  })

  it('has nothing due when empty', () => {
    expect(nextDueTime(createQueue())).toBe(Infinity)
  })
})
