/** A bet is a multiple-choice question for the audience, attached to a cue. */
import { describe, expect, it } from 'vitest'
import { scenariosOfWorld } from '../../tests/support/scenarios.ts'
import { betOf, settleBet } from './bet.ts'
import { openRun } from './run.ts'
import { cuesOf, validateScenario, type Scenario } from './scenario.ts'
import { loadWorld } from './worlds.ts'

const scenarios = scenariosOfWorld('etcd')

const world = await loadWorld('etcd')
/** The leader, m1, crashes at cue 1. m2 is elected between cues 2 and 3. */
const baseScenario = scenarios.find(s => s.id === 'leader-lost')!
const leaderBet = {
  question: 'Qui sera leader\u00A0?',
  answers: ['m1', 'm2', 'm3'].map(member => ({ text: member, event: 'role-changed', where: { member, to: 'leader' } })),
}
const withBet = (bet: object, betCueIndex = 3): Scenario => {
  let cueIndex = -1
  return {
    ...baseScenario,
    story: baseScenario.story.map(step =>
      'cue' in step && ++cueIndex === betCueIndex ? { ...step, bet: bet as typeof leaderBet } : step,
    ),
  }
}

it('settles a bet on the member that the run elects', () => {
  const scenario = withBet(leaderBet)
  expect(validateScenario(scenario)).toBeNull()
  expect(betOf(scenario, 3)).toEqual(leaderBet)
  expect(betOf(scenario, 1)).toBeNull()
  expect(settleBet(openRun(world, scenario), 3)).toBe(1)
})

it('ignores events outside the interval between the two cues', () => {
  // No election occurs just before cue 1 or cue 5.
  expect(settleBet(openRun(world, withBet(leaderBet, 1)), 1)).toBe(-1)
  expect(settleBet(openRun(world, withBet(leaderBet, 5)), 5)).toBe(-1)
  expect(settleBet(openRun(world, baseScenario), 3)).toBe(-1)
})

describe('bet validation', () => {
  it.each<[object, string]>([
    [{ question: 'Oui\u00A0?', answers: [] }, 'answers'],
    [{ question: '', answers: leaderBet.answers }, 'question'],
    [{ ...leaderBet, right: 1 }, 'right'],
    [{ question: 'Qui\u00A0?', answers: Array.from({ length: 9 }, () => leaderBet.answers[0]) }, 'answers'],
  ])('rejects %j', (bet, field) => {
    expect(validateScenario(withBet(bet))).toContain(field)
  })

  it('rejects a bet on an action step', () => {
    expect(
      validateScenario({
        ...baseScenario,
        story: [...baseScenario.story, { act: { type: 'crash', member: 'm1' }, bet: leaderBet }],
      }),
    ).toContain('bet')
  })

  it('throws for an unknown event', () => {
    const scenario = withBet({
      question: 'Quoi\u00A0?',
      answers: [
        { text: 'a', event: 'nothing' },
        { text: 'b', event: 'started' },
      ],
    })
    expect(() => settleBet(openRun(world, scenario), 3)).toThrow('nothing')
  })
})

it('every bet of the catalogue is decided by its run', () => {
  for (const scenario of scenarios) {
    const run = openRun(world, scenario)
    for (const cue of cuesOf(scenario).keys())
      if (betOf(scenario, cue)) expect(settleBet(run, cue), `${scenario.id}, cue ${cue}`).toBeGreaterThanOrEqual(0)
  }
})
