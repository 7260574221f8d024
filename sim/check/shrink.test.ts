import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { shrink } from './shrink.ts'

const MAX_TRIALS = 1_000
const range = (count: number) => Array.from({ length: count }, (_, i) => i)
/** A failure predicate: a list fails as long as it contains all the required items. */
const containsAll = (requiredItems: readonly number[]) => (items: readonly number[]) =>
  requiredItems.every(item => items.includes(item))

describe('shrinking a failing list', () => {
  it.each([
    ['one culprit', 100, [37]],
    ['two neighbours', 100, [4, 5]],
    ['the first and the last', 64, [0, 63]],
    ['five far apart', 200, [3, 50, 99, 140, 198]],
    ['everything', 9, range(9)],
    ['nothing at all', 50, []],
    ['the only item', 1, [0]],
  ])('finds %s, in order', (_, count, requiredItems) => {
    expect(shrink(range(count), containsAll(requiredItems), MAX_TRIALS)).toEqual(requiredItems)
  })

  it('returns a list from which no single item can be removed', () => {
    // Divisibility of the sum is a non-monotonic predicate.
    fc.assert(
      fc.property(
        fc.array(fc.integer({ min: 1, max: 50 }), { minLength: 1, maxLength: 25 }),
        fc.integer({ min: 2, max: 7 }),
        (list, divisor) => {
          const fails = (items: readonly number[]) =>
            items.length > 0 && items.reduce((a, b) => a + b, 0) % divisor === 0
          fc.pre(fails(list))
          const items = shrink(list, fails, 100_000)
          expect(fails(items)).toBe(true)
          for (const i of items.keys()) expect(fails(items.filter((_, j) => j !== i))).toBe(false)
        },
      ),
    )
  })

  it('finds a single culprit in about 2 log n trials', () => {
    expect(shrink(range(1_024), containsAll([777]), 22)).toEqual([777])
  })

  it('returns a smaller list that still fails when the trial limit is reached', () => {
    let callCount = 0
    const result = shrink(
      range(1_000),
      items => {
        callCount++
        return containsAll([1, 500, 998])(items)
      },
      25,
    )
    expect(callCount).toBe(25)
    expect(containsAll([1, 500, 998])(result)).toBe(true)
    expect(result.length).toBeLessThan(1_000)
  })

  it('is deterministic', () => {
    const run = () => shrink(range(300), containsAll([7, 200]), MAX_TRIALS)
    expect(run()).toEqual(run())
  })

  it('refuses a list that does not fail', () => {
    expect(() => shrink([1, 2], () => false, MAX_TRIALS)).toThrow('only a list that fails')
  })
})
