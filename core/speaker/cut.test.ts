/** Tests which slides a shortened talk leaves out. Each slide below lasts one minute, unless it says otherwise. */
import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { parseFrontmatter } from '../frontmatter.ts'
import { secondsOf } from './pacing.ts'
import { slidesCutFrom, slidesToDrop, timingOf } from './cut.ts'

const talkOf = (slides: Record<string, object>) =>
  Object.entries(slides).map(([alias, frontmatter]) => ({
    alias,
    ...timingOf(parseFrontmatter({ minutes: 1, ...frontmatter })),
  }))
const aliasesOf = (slides: { alias: string }[]) => slides.map(({ alias }) => alias).join('')

it.each([
  [0, ''],
  [1, 'd'],
  [61, 'cd'],
  [121, 'cde'],
  [181, 'bcde'],
  [900, 'bcde'],
])('saves %i s by dropping “%s”: optional slides, then the highest cut, then the later slide', (seconds, dropped) => {
  const talk = talkOf({ a: {}, b: { cut: 2 }, c: { cut: 3 }, d: { optional: true }, e: { cut: 2 }, f: {} })
  expect(aliasesOf(slidesToDrop(talk, seconds))).toBe(dropped)
})

it('keeps a short slide when a longer one must go anyway', () => {
  expect(aliasesOf(slidesToDrop(talkOf({ a: { cut: 9 }, b: { cut: 8, minutes: 3 } }), 120))).toBe('b')
})

it('drops a slide together with all that need it', () => {
  const talk = talkOf({ a: { cut: 9 }, b: { needs: 'a' }, c: { needs: ['b', 'd'] }, d: {} })
  expect(aliasesOf(slidesToDrop(talk, 1))).toBe('abc')
  expect(aliasesOf(slidesCutFrom(talk, 9))).toBe('abc')
})

it('drops the slides that need a hidden one, and uses their time for the others', () => {
  const talk = talkOf({ a: { cut: 1 }, b: { needs: 'hidden' }, c: { needs: 'b' }, d: {} })
  expect(aliasesOf(slidesCutFrom(talk, 2))).toBe('bc')
})

it('keeps the answer to a slide that has begun', () => {
  const talk = talkOf({ a: { cut: 9, needs: 'b' }, b: { cut: 9, needs: 'a' }, c: { cut: 1 } })
  expect(aliasesOf(slidesToDrop(talk, 900, 0))).toBe('abc')
  expect(aliasesOf(slidesToDrop(talk, 900, 1))).toBe('c')
})

it('drops a slide at its own cut even if the talk fits, and above it only as needed', () => {
  const talk = talkOf({ a: {}, b: { cut: 2 }, c: { cut: 2 }, d: { cut: 30 }, e: {}, f: { appendix: true, cut: 1 } })
  expect([31, 30, 4, 3, 2].map(minutes => aliasesOf(slidesCutFrom(talk, minutes)))).toEqual(['', 'd', 'd', 'cd', 'bcd'])
})

it('saves the time asked for whenever that is possible, and leaves no slide without those that it needs', () => {
  const slide = fc.record({
    minutes: fc.integer({ min: 1, max: 4 }),
    cut: fc.option(fc.integer({ min: 1, max: 9 }), { nil: undefined }),
    needs: fc.array(fc.nat(9).map(String), { maxLength: 1 }),
  })
  fc.assert(
    fc.property(fc.array(slide, { maxLength: 10 }), fc.nat(900), fc.nat(5), (slides, seconds, begunCount) => {
      const talk = talkOf({ ...slides } as never)
      const dropped = slidesToDrop(talk, seconds, begunCount)
      const mostSeconds = secondsOf(slidesToDrop(talk, Infinity, begunCount))
      expect(secondsOf(dropped)).toBeGreaterThanOrEqual(Math.min(seconds, mostSeconds))
      expect(dropped.filter(each => talk.indexOf(each) < begunCount)).toEqual([])
      const kept = talk.filter(each => !dropped.includes(each))
      expect(kept.filter(({ needs }) => dropped.some(({ alias }) => needs?.includes(alias)))).toEqual([])
    }),
    { seed: 1 },
  )
})

it('drops last a slide that has been promised, and the one that it needs', () => {
  const [first, ...others] = talkOf({ a: {}, b: { optional: true }, c: { cut: 9, needs: 'b' }, d: { cut: 2 } })
  const talk = [{ ...first, mentions: ['c'] }, ...others]
  expect([60, 180].map(seconds => aliasesOf(slidesToDrop(talk, seconds, 1)))).toEqual(['d', 'bcd'])
  expect(aliasesOf(slidesToDrop(talk, 60, 0)), 'nothing has been said yet').toBe('bc')
})
