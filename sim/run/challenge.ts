/**
 * A challenge is a scenario with a success condition. The condition reads the simulated state, not the player's
 * actions, so any solution within the rules wins.
 */
import type { Micros } from '../kernel/time.ts'
import type { AnyWorld } from '../kernel/world.ts'
import { rowsAfter, sentenceOf } from './rows.ts'
import { cueInstant, frameAt, openRun, recordTo, type Run, type TimedAction } from './run.ts'
import type { Scenario } from './scenario.ts'

export interface Challenge {
  /** Its steps set up the problem. The last one is its only cue, where the player takes over. */
  readonly scenario: Scenario
  readonly goal: string
  readonly hint: string
  readonly explanation: string
  /** Alias of the slide that teaches the solution. */
  readonly slide: string
  readonly panel?: string
  /** How long a move takes to show its effect, µs. */
  readonly effectDelay: Micros
  /** Selects the actions that the card offers as buttons: the solution's, and others that look as likely. */
  readonly offers?: (action: TimedAction['action']) => boolean
  /** Shown between the winning move and the win. */
  readonly progressText?: string
  /** The last allowed move loses, with `text` as the reason, unless waiting is then enough to win. */
  readonly moveLimit?: { readonly count: number; readonly text: string }
  /** A move whose action type is not allowed loses, with `text` as the reason. */
  readonly rule?: { readonly allows: (type: string) => boolean; readonly text: string }
  /** The player assigns members to sites, and the condition must hold after the loss of each site. */
  readonly placement?: true
  /** The success condition. `view` is the world's visible state; `never` lets each challenge declare its own type. */
  readonly isMet: (view: never, at: Micros) => boolean
}

export interface ChallengeResult {
  readonly status: 'playing' | 'won' | 'lost'
  readonly moves: number
  readonly wonAt?: Micros
  /** For a last move that was not enough: when the cluster has visibly got over it. */
  readonly recoveredAt?: Micros
  readonly reason?: string
}

interface Loss {
  readonly at: Micros
  readonly reason: string
  readonly recoveredAt?: Micros
}

export interface Placement {
  readonly sites: readonly { readonly name: string }[]
  readonly members: readonly { readonly name: string; readonly site: string }[]
}

/** The condition is checked at this interval, and at every narrated event so that a brief state is not missed. */
const CHECK_INTERVAL: Micros = 1_000_000
/** How many times its `effectDelay` the last allowed move is given to win. */
const PATIENCE = 3

/** The player's actions that count: asking for help is free. */
export const movesOf = ({ world, recorder, log }: Run): readonly TimedAction[] =>
  log.filter(({ action }) => !world.isHelpRequest?.(recorder.state, action))

/** Returns a function that gives the run's result at an instant. Later moves do not cancel a win. */
export function createJudge(challenge: Challenge, run: Run): (at: Micros) => ChallengeResult {
  if (challenge.placement) {
    const result = evaluatePlacement(challenge, run.world, run.scenario)
    return () => result
  }
  const loss = vainLastMove(challenge, run) ?? firstIllegalMove(challenge, run)
  const moves = movesOf(run)
  const movesUntil = (at: Micros) => moves.filter(move => move.at <= at).length
  const winBy = createWinSearch(challenge, run)
  return at => {
    const wonAt = winBy(Math.min(at, (loss?.at ?? Infinity) - 1))
    if (wonAt !== undefined) return { status: 'won', moves: movesUntil(wonAt), wonAt }
    if (loss && loss.at <= at)
      return { status: 'lost', moves: movesUntil(at), reason: loss.reason, recoveredAt: loss.recoveredAt }
    return { status: 'playing', moves: movesUntil(at) }
  }
}

/** The time at which the moves played so far win if the player only waits, or undefined. It simulates a copy. */
export function forecastWin(challenge: Challenge, run: Run): Micros | undefined {
  const { world, scenario, log } = run
  const lastMove = movesOf(run).at(-1)
  return lastMove && createJudge(challenge, openRun(world, scenario, log))(lastMove.at + challenge.effectDelay).wonAt
}

export function withPlacement(scenario: Scenario, sites: readonly string[]): Scenario {
  const description = scenario.description as Placement
  const members = description.members.map((member, i) => ({ ...member, site: sites[i] ?? member.site }))
  return { ...scenario, description: { ...description, members } }
}

/** Returns a function that gives the first instant, up to `until`, at which the condition holds. */
function createWinSearch(challenge: Challenge, run: Run): (until: Micros) => Micros | undefined {
  // Nothing counts as a win before the player's first move.
  let checkedUntil = (movesOf(run)[0]?.at ?? Infinity) - 1
  let wonAt: Micros | undefined
  return until => {
    if (wonAt === undefined && until > checkedUntil) {
      wonAt = instantsToCheck(run, checkedUntil, until).find(at => challenge.isMet(frameAt<never>(run, at).view, at))
      checkedUntil = until
    }
    return wonAt !== undefined && wonAt <= until ? wonAt : undefined
  }
}

/** The last allowed move, if the moves up to it are legal and waiting does not win. It simulates a copy. */
function vainLastMove(challenge: Challenge, played: Run): Loss | null {
  const { moveLimit, effectDelay } = challenge
  const lastMove = moveLimit && movesOf(played)[moveLimit.count - 1]
  if (!moveLimit || !lastMove) return null
  const { world, scenario, log } = played
  const run = openRun(world, scenario, log.slice(0, log.indexOf(lastMove) + 1))
  if (firstIllegalMove(challenge, run)) return null
  const { at } = lastMove
  return createWinSearch(challenge, run)(at + PATIENCE * effectDelay) === undefined
    ? { at, reason: moveLimit.text, recoveredAt: at + effectDelay }
    : null
}

function firstIllegalMove({ rule, moveLimit }: Challenge, run: Run): Loss | null {
  const start = cueInstant(openRun(run.world, run.scenario), 0)
  const [first] = run.log
  // Any earlier action would cancel the steps that set up the problem.
  if (first && first.at < start) return { at: first.at, reason: 'Ce coup précède le début du défi.' }
  for (const [i, { at, action }] of movesOf(run).entries()) {
    if (rule && !rule.allows(action.type)) return { at, reason: rule.text }
    if (i === moveLimit?.count) return { at, reason: `${moveLimit.count} coups suffisent.` }
  }
  return null
}

/** Sorted instants in (`from`, `to`]. */
function instantsToCheck(run: Run, from: Micros, to: Micros): Micros[] {
  recordTo(run, to)
  const instants = new Set<Micros>()
  for (let at = from - (from % CHECK_INTERVAL) + CHECK_INTERVAL; at <= to; at += CHECK_INTERVAL) instants.add(at)
  for (const row of rowsAfter(run, from, to)) if (sentenceOf(run, row) !== null) instants.add(row.at)
  return [...instants].sort((a, b) => a - b)
}

/** Simulates the loss of each site in turn. A move is a member that is no longer on its initial site. */
function evaluatePlacement(challenge: Challenge, world: AnyWorld, scenario: Scenario): ChallengeResult {
  const { sites, members } = scenario.description as Placement
  const initial = (challenge.scenario.description as Placement).members
  const moves = members.filter((member, i) => member.site !== initial[i].site).length
  const start = cueInstant(openRun(world, scenario), 0)
  const end = start + challenge.effectDelay
  const fatalSite = sites.find(({ name }) => {
    const loss: TimedAction = { at: start, id: 'loss', action: { type: 'lose-site', site: name } }
    return !challenge.isMet(frameAt<never>(openRun(world, scenario, [loss]), end).view, end)
  })
  return fatalSite
    ? { status: 'playing', moves, reason: `Si ${fatalSite.name} tombe, personne ne peut écrire.` }
    : { status: 'won', moves }
}
