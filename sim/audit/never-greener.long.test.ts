/** Removes in turn each object that another one refers to. `never-greener.test.ts` draws a sample. */
import { expect, it } from 'vitest'
import {
  CALLERS,
  CASE_DUMPS,
  listGreener,
  listReferenced,
  listRemovable,
  REPORTED_DUMPS,
  verdictsOf,
} from '../../tests/support/sim/audit/removals.ts'

it.each([...CASE_DUMPS, ...REPORTED_DUMPS])('no missing object makes %s greener', (_, items) => {
  expect(listGreener(items, listReferenced(items))).toEqual([])
})

it.each(CALLERS)('no missing object hides %s', (_, items) => {
  expect(verdictsOf(items).size).toBeGreaterThan(0)
  expect(listGreener(items, listRemovable(items))).toEqual([])
})
