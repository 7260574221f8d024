/** Checks the scenario gallery's index, which groups scenario ids by the question they answer. */
import { expect, it } from 'vitest'
import { scenarios } from '../../tests/support/scenarios.ts'
import { FEATURED, QUESTIONS, SUPERSEDED } from './questions.ts'

it('lists every scenario exactly once, as featured, superseded or under a question', () => {
  const listedIds = [...FEATURED, ...SUPERSEDED, ...QUESTIONS.flatMap(q => q.scenarioIds)]
  // The list may also name scenarios that are newer than the frozen ones.
  const listedFrozenIds = listedIds.filter(id => scenarios.some(s => s.id === id))
  expect(listedFrozenIds.toSorted()).toEqual(scenarios.map(s => s.id).toSorted())
})
