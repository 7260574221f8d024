/** Causes two site or link failures, in both orders, then taps the card's advice until it has no more. */
import { SECOND, type Micros } from '../../../sim/kernel/time.ts'
import { cueInstant, openRun, type Run } from '../../../sim/run/run.ts'
import { brokenRules } from './advice-rules.ts'
import { falseClaims, falseClaimsOfTap, hasNewLoss } from './card-claims.ts'
import { addFinding } from './report.ts'
import type { Report, Start } from './types.ts'
import { failuresAt, MAX_TAPS, serviceAt, settleTimeOf, withActions, type CardReader } from './visitor.ts'

/** Long enough for an election, or for a probe to promote a replica. */
const TIME_BETWEEN_FAILURES = 40 * SECOND

export async function explorePairs(start: Start, report: Report, readCards: CardReader): Promise<void> {
  const { world, scenario, cue } = start
  const settleTime = settleTimeOf(start)
  const findingOf = ({ log }: Run, at: Micros, text: string) => ({
    text,
    scenario: scenario.id,
    cue,
    log,
    at,
    count: 1,
  })
  const addViolation = (run: Run, at: Micros, text: string) =>
    addFinding(report.violations, findingOf(run, at, `${scenario.world}, ${text}`))

  async function follow(run: Run, at: Micros, tapCount: number): Promise<void> {
    const cardAt = readCards(start, run)
    const card = cardAt(at)
    const { text, actions } = card.callsForAction ? card.advice() : { text: card.text, actions: [] }
    addFinding(report.sentences, findingOf(run, at, text))
    if (tapCount === 0) for (const problem of await falseClaims(start, run, at, cardAt)) addViolation(run, at, problem)
    if (!card.callsForAction) return checkEnd(run, at, { ...card, isRepaired: tapCount > 0 })
    for (const problem of brokenRules({ run, at, text, actions, settleTime })) addViolation(run, at, problem)
    if (actions.length === 0) return
    if (tapCount === MAX_TAPS) return addViolation(run, at, `advice-works: the card still says “${text}”`)
    for (const problem of await falseClaimsOfTap(start, { run, at, text, actions }, readCards))
      addViolation(run, at, problem)
    await follow(withActions(run, at, actions), at + settleTime, tapCount + 1)
  }

  /** The card has nothing more to advise. */
  async function checkEnd(
    run: Run,
    at: Micros,
    card: { isGreen: boolean; isRed: boolean; isRepaired: boolean; text: string },
  ) {
    const { isServed, writerCount } = serviceAt(run, at)
    if (card.isGreen && (!isServed || writerCount > 1))
      addViolation(run, at, `card-is-current: the cluster does not serve, under “${card.text}”`)
    if (card.isRed && card.isRepaired && isServed && !(await hasNewLoss(start, run, at)))
      addViolation(run, at, `card-is-current: the repair has worked, under “${card.text}”`)
  }

  const story = openRun(world, scenario)
  const firstAt = cueInstant(story, cue)
  const secondAt = firstAt + TIME_BETWEEN_FAILURES
  for (const first of failuresAt(start, story, firstAt)) {
    const broken = withActions(story, firstAt, [first])
    for (const second of failuresAt(start, broken, secondAt)) {
      report.followedPairs++
      await follow(withActions(broken, secondAt, [second]), secondAt + settleTime, 0)
    }
  }
}
