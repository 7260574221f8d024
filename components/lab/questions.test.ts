/** Checks the scenario gallery's index, which groups scenario ids by the question they answer. */
import { expect, it } from 'vitest'
import { scenarios } from '../../sim/catalogue/index.ts'
import { FEATURED, QUESTIONS } from './questions.ts'

it('lists every scenario exactly once, as featured or under a question', () => {
  const listedIds = [...FEATURED, ...QUESTIONS.flatMap(q => q.scenarioIds)]
  expect(listedIds.toSorted()).toEqual(scenarios.map(s => s.id).toSorted())
})
