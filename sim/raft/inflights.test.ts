import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { addInflight, clearInflights, createInflights, freeUpTo, isFull } from './inflights.ts'

fc.configureGlobal({ seed: 20_261_120 })

describe('the window of in-flight appends', () => {
  it('is full at its message limit', () => {
    const window = createInflights(3, Infinity)
    for (const index of [5, 6, 9]) {
      expect(isFull(window)).toBe(false)
      addInflight(window, index, 1)
    }
    expect(isFull(window)).toBe(true)
    expect(() => addInflight(window, 10, 1)).toThrow('invariant inflights/room')
  })

  it('is full once an append reaches or exceeds its byte limit', () => {
    const window = createInflights(10, 100)
    addInflight(window, 1, 60)
    expect(isFull(window)).toBe(false)
    addInflight(window, 2, 60)
    expect(isFull(window)).toBe(true)
    freeUpTo(window, 1)
    expect([isFull(window), window.bytes]).toEqual([false, 60])
  })

  it('frees the appends up to an index and ignores a stale index', () => {
    const window = createInflights(4, Infinity)
    for (const index of [2, 4, 6, 8]) addInflight(window, index, 1)
    freeUpTo(window, 1)
    expect(window.count).toBe(4)
    freeUpTo(window, 6)
    expect(window.count).toBe(1)
    freeUpTo(window, 99)
    expect([window.count, window.bytes]).toEqual([0, 0])
  })

  it('is empty again when it is cleared', () => {
    const window = createInflights(1, 1)
    addInflight(window, 1, 5)
    clearInflights(window)
    expect([isFull(window), window.count, window.bytes]).toEqual([false, 0, 0])
  })

  it('behaves like a plain list as the ring buffer wraps and grows', () => {
    const anyLimits = fc.record({ size: fc.integer({ min: 1, max: 6 }), maxBytes: fc.integer({ min: 1, max: 40 }) })
    // `amount` is the size of an added append, or how many of the latest appends stay unacknowledged.
    const anyOperations = fc.array(fc.record({ add: fc.boolean(), amount: fc.nat(9) }), { maxLength: 60 })
    fc.assert(
      fc.property(anyLimits, anyOperations, ({ size, maxBytes }, operations) => {
        const window = createInflights(size, maxBytes)
        let model: { index: number; bytes: number }[] = []
        let lastIndex = 0
        for (const { add, amount } of operations) {
          if (add && !isFull(window)) {
            addInflight(window, ++lastIndex, amount)
            model.push({ index: lastIndex, bytes: amount })
          } else if (!add) {
            freeUpTo(window, lastIndex - amount)
            model = model.filter(m => m.index > lastIndex - amount)
          }
          const bytes = model.reduce((sum, m) => sum + m.bytes, 0)
          expect([window.count, window.bytes]).toEqual([model.length, bytes])
          expect(isFull(window)).toBe(model.length === size || bytes >= maxBytes)
          expect(window.indexes.length).toBeLessThanOrEqual(size)
        }
      }),
    )
  })
})
