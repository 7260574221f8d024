/** Tests the quiz on whether a layout survives a site loss. "2/1" is two control planes on site A and one on B. */
import { expect, it } from 'vitest'
import { LAYOUT_ANSWERS, settleLayoutBet } from './layout-bet.ts'

it.each([
  ['2/1', ['Non', 'Ça dépend du site'], ['A']],
  ['0/3', ['Non', 'Ça dépend du site'], ['B']],
  ['2/2', ['Non'], ['A', 'B']],
  ['2/2/1', ['Oui'], []],
  ['2/1/1', ['Non', 'Ça dépend du site'], ['A']],
])('settles the bet on %s', (name, expected, sites) => {
  const { rightAnswers, fatalSites } = settleLayoutBet(name)
  expect([rightAnswers.map(index => LAYOUT_ANSWERS[index]), fatalSites]).toEqual([expected, sites])
})
