/**
 * Audience bets (« Pariez »): a multiple-choice question about what happens next. Playing the simulation to the next
 * cue (where the presenter's next click stops) shows which one occurs.
 */
import { rowOf } from './rows.ts'
import { cueInstant, type Run } from './run.ts'
import { compileEventMatcher, matchesEvent } from './match.ts'
import type { Bet, Scenario } from './scenario.ts'

export function betOf(scenario: Pick<Scenario, 'story'>, cueIndex: number): Bet | null {
  return scenario.story.flatMap(step => ('cue' in step ? [step.bet ?? null] : []))[cueIndex] ?? null
}

/** Index of the winning answer: the one whose event occurs first between the previous cue and this one, or -1. */
export function settleBet(run: Run, cueIndex: number): number {
  const bet = betOf(run.scenario, cueIndex)
  if (bet === null || cueIndex === 0) return -1
  cueInstant(run, cueIndex)
  const { world, recorder, cues } = run
  const matchers = bet.answers.map(answer => compileEventMatcher(world, recorder.state, answer))
  for (let rowIndex = cues[cueIndex - 1].rows; rowIndex < cues[cueIndex].rows; rowIndex++) {
    const row = rowOf(run, rowIndex)
    const answerIndex = matchers.findIndex(matcher => matchesEvent(matcher, row))
    if (answerIndex >= 0) return answerIndex
  }
  return -1
}
