/**
 * After each site or link failure that the menus offer, does what the card says. The cluster must end up serving, and
 * a green card must stay green until the visitor acts. `service.ts` is the judge, not the search that gives the advice.
 */
import type { Micros } from '../../../sim/kernel/time.ts'
import { cueInstant, openRun, type Run } from '../../../sim/run/run.ts'
import { brokenRules } from './advice-rules.ts'
import { falseClaims, falseClaimsOfTap, untoldErasures } from './card-claims.ts'
import { addFinding } from './report.ts'
import type { Service } from './service.ts'
import type { Report, Start } from './types.ts'
import {
  failuresAt,
  MAX_TAPS,
  serviceAt,
  settleTimeOf,
  undoOf,
  withActions,
  type CardReader,
  type SeenCard,
} from './visitor.ts'

/** How often the card is read until the world has settled. A prime, so as to miss the forecast's samples. */
const READINGS = 149
/** When a visitor who hesitates reads the advice again, as shares of the time that the world takes to settle. */
const LATER_READINGS = [0.25, 0.5, 0.75, 1.25]
/** How many times a button that has just replaced « trop tôt » is read again. */
const BUTTON_READINGS = 15
const TOO_EARLY = /trop tôt/

export async function exploreAdvice(start: Start, report: Report, readCards: CardReader): Promise<void> {
  const { world, scenario, cue } = start
  const story = openRun(world, scenario)
  const cueAt = cueInstant(story, cue)
  const settleTime = settleTimeOf(start)
  const step = Math.round(settleTime / READINGS)

  function addViolation({ log }: Run, at: Micros, text: string): void {
    const finding = { text: `${scenario.world}, ${text}`, scenario: scenario.id, cue, log, at, count: 1 }
    addFinding(report.violations, finding)
  }

  /** Reads the card until the world has settled. Returns when it first calls for action, if it does. */
  function watch(run: Run, cardAt: (at: Micros) => SeenCard, from: Micros, stopsAtCall: boolean): Micros | null {
    let [wasGreen, calledAt] = [false, null as Micros | null]
    for (let at = from; at <= from + settleTime; at += step) {
      const { isGreen, callsForAction, text } = cardAt(at)
      if (wasGreen && !isGreen) addViolation(run, at, `card-stays-green: it turns to “${text}”`)
      if (isGreen && calledAt !== null) {
        addViolation(run, calledAt, 'card-calls-for-nothing: it asks for an action, and turns green without one')
        return null
      }
      wasGreen = isGreen
      if (callsForAction) calledAt ??= at
      if (callsForAction && stopsAtCall) break
    }
    return calledAt
  }

  /** While a disk holds writes that are lost, the card must go on announcing what its button erases. */
  function hesitate(run: Run, cardAt: (at: Micros) => SeenCard): void {
    for (const share of LATER_READINGS) {
      const at = cueAt + share * settleTime
      const { lostCount, erasedCount } = serviceAt(run, at)
      if (lostCount <= erasedCount || !cardAt(at).callsForAction) continue
      const advice = cardAt(at).advice()
      if (advice.actions.length === 0) continue
      for (const problem of untoldErasures(start, { run, at, ...advice })) addViolation(run, at, problem)
    }
  }

  /** A button that the visitor was told to wait for must not go away again. */
  function checkButtonStays(run: Run, cardAt: (at: Micros) => SeenCard, from: Micros): void {
    if (cardAt(from).advice().actions.length === 0) return
    for (let at = from + step; at <= from + BUTTON_READINGS * step; at += step) {
      const { text } = cardAt(at).advice()
      if (TOO_EARLY.test(text)) return addViolation(run, at, `advice-stays: the button gives way to “${text}”`)
    }
  }

  /** Taps a moment after reading the advice, and again each time that the card has another. */
  async function follow(run: Run, cardAt: (at: Micros) => SeenCard, readAt: Micros, tapCount = 0): Promise<void> {
    const { text, actions } = cardAt(readAt).advice()
    const tapAt = readAt + step
    for (const problem of brokenRules({ run, at: readAt, text, actions, settleTime }))
      addViolation(run, readAt, problem)
    addFinding(report.sentences, { text, scenario: scenario.id, cue, log: run.log, at: readAt, count: 1 })
    if (TOO_EARLY.test(text) && tapAt < run.log.at(-1)!.at + settleTime) {
      checkButtonStays(run, readCards(start, run), tapAt)
      return follow(run, cardAt, tapAt, tapCount)
    }
    if (actions.length === 0) return checkGivingUp(run, tapAt, text)
    if (tapCount === MAX_TAPS) return addViolation(run, readAt, `advice-works: the card still says “${text}”`)
    for (const problem of await falseClaimsOfTap(start, { run, at: readAt, text, actions }, readCards))
      addViolation(run, readAt, problem)
    const repaired = withActions(run, tapAt, actions)
    const nextCardAt = readCards(start, repaired)
    const calledAt = watch(repaired, nextCardAt, tapAt, true)
    const service = serviceAt(repaired, tapAt + settleTime)
    // A first step need not be enough, if the card then gives the next.
    if (service.writerCount > 1 || (!service.isServed && calledAt === null))
      return addViolation(repaired, tapAt + settleTime, `advice-works: ${problemOf(service)} after “${text}”`)
    const undone = service.lostCount > 0 ? serviceIfUndone(run, tapAt) : null
    if (undone && undone.lostCount < service.lostCount)
      addViolation(repaired, tapAt + settleTime, `advice-loses-least: undoing the failure loses less than “${text}”`)
    if (calledAt !== null) await follow(repaired, nextCardAt, calledAt, tapCount + 1)
  }

  /** The card may only give up, on a cluster that does not serve, if the visitor's failure cannot simply be undone. */
  function checkGivingUp(run: Run, at: Micros, text: string): void {
    const couldServe = () =>
      run.log.length === 1
        ? serviceIfUndone(run, at)
        : run.log[0].action.type !== 'burn-site' && serviceAt(story, cueAt).isServed
    if (!serviceAt(run, at + settleTime).isServed && couldServe())
      addViolation(run, at, `advice-works: clients are not served, and the card only says “${text}”`)
    addFinding(report.endStates, {
      text: `${scenario.world}, no repair: “${text}”`,
      scenario: scenario.id,
      cue,
      log: run.log,
      at,
      count: 1,
    })
  }

  /** Null unless undoing the visitor's failure gives a cluster that serves. */
  function serviceIfUndone(run: Run, at: Micros): Service | null {
    const undo = undoOf(run.log[0].action)
    const service = serviceAt(run, at, { actions: [undo], wait: settleTime })
    return service.isServed && service.writerCount <= 1 ? service : null
  }

  for (const failure of failuresAt(start, story, cueAt)) {
    report.followedFailures++
    const run = withActions(story, cueAt, [failure])
    const cardAt = readCards(start, run)
    const calledAt = watch(run, cardAt, cueAt, false)
    const settledAt = cueAt + settleTime
    for (const problem of await falseClaims(start, run, settledAt, cardAt)) addViolation(run, settledAt, problem)
    if (calledAt === null) {
      const service = serviceAt(run, settledAt)
      if (!service.isServed || service.writerCount > 1)
        addViolation(run, settledAt, `advice-works: ${problemOf(service)} under “${cardAt(settledAt).text}”`)
      continue
    }
    hesitate(run, cardAt)
    // One visitor lets the outage settle first, and another taps at once.
    if (cardAt(settledAt).callsForAction) await follow(run, cardAt, settledAt)
    await follow(run, cardAt, calledAt)
  }
}

const problemOf = ({ isServed }: Service) => (isServed ? 'two machines take writes' : 'clients are not served')
