/** Compares the texts of the card with those of the drawn picture, before and after a tap. */
import { MS, type Micros } from '../../../sim/kernel/time.ts'
import { forkRun, frameAt, type Run } from '../../../sim/run/run.ts'
import { drawPicture, textsOf, type Picture } from './picture.ts'
import type { Action, Start } from './types.ts'
import { serviceAt, settleTimeOf, withActions, type CardReader } from './visitor.ts'

const NUMBER = String.raw`(?<![\w=,])(\d+(?: \d{3})*)`
const WRITES = String.raw`(?:(?:achat|commande|requête|écriture|message)s? )?`
/** « 3 commandes perdues », « 50 écritures confirmées sont perdues ». */
const LOST = new RegExp(String.raw`${NUMBER} ${WRITES}(?:(?:confirmé|acquitté)\S* )?(?:sont )?perdu`)
/** The pile of a former primary that has rejoined the new one. */
const ERASED = new RegExp(`${NUMBER} effacé`)
const COST = new RegExp(`geste (?:efface|perd) ${NUMBER}`)
const LOSS_WITHOUT_NUMBER = /etcd a perdu(?: \d+ (?:h|min|s)\b)*|[=:] ?\S+ perdue/

/** 0 if the text has no such number. */
const numberIn = (text: string, pattern: RegExp) => Number(pattern.exec(text)?.[1].replaceAll(' ', '') ?? 0)

const pictureAt = ({ renderer }: Start, run: Run, at: Micros) => drawPicture(renderer, frameAt(run, at).view, at)
const textOf = (picture: Picture) => textsOf(picture, 'text').join(' ')

/** What is wrong with a card, beside the picture of the same instant. */
export async function falseClaims(
  start: Start,
  run: Run,
  at: Micros,
  cardAt: ReturnType<CardReader>,
): Promise<string[]> {
  const shown = textOf(await pictureAt(start, run, at))
  const shownCount = numberIn(shown, LOST)
  if (shownCount === 0 && !LOSS_WITHOUT_NUMBER.test(shown)) return []
  const { isGreen, text } = cardAt(at)
  const statedCount = numberIn(text, LOST)
  const isUntold = shownCount > 0 ? statedCount === 0 : !/(?<!été )perdu/.test(text)
  if (isGreen && isUntold) return [`card-states-shown-loss: the picture shows a loss, under the green “${text}”`]
  const disagrees = shownCount > 0 && statedCount > 0 && shownCount !== statedCount
  return disagrees ? [`card-states-shown-loss: the picture counts ${shownCount}, under “${text}”`] : []
}

/**
 * Whether the drawn picture or the clients' counters show a loss that they did not show before the visitor's
 * first action. The renderer's `lossOf` is not asked, since the card decides from it.
 */
export async function hasNewLoss(start: Start, run: Run, at: Micros): Promise<boolean> {
  const story = forkRun(run, [])
  const brokenAt = run.log[0].at
  const [before, now] = [textOf(await pictureAt(start, story, brokenAt)), textOf(await pictureAt(start, run, at))]
  if (numberIn(now, LOST) > numberIn(before, LOST)) return true
  // Not every picture gives the count.
  if (serviceAt(run, at).lostCount > serviceAt(story, brokenAt).lostCount) return true
  // A write that was never confirmed, and the time that a restored etcd has lost, are in no counter.
  const uncounted = LOSS_WITHOUT_NUMBER.exec(now)?.[0]
  return uncounted !== undefined && !before.includes(uncounted)
}

interface Tap {
  readonly run: Run
  readonly at: Micros
  /** The card, as it is read before the tap. */
  readonly text: string
  readonly actions: readonly Action[]
}

/**
 * Whether the card announces what its tap erases in the end. A former primary may wait for minutes before it rejoins,
 * so the world gets twice its time to settle, however far the card looks ahead.
 */
export function untoldErasures(start: Start, { run, at, text, actions }: Tap): string[] {
  const erasedAfter = (applied: readonly Action[]) =>
    serviceAt(run, at, { actions: applied, wait: 2 * settleTimeOf(start) }).erasedCount
  const erasedByTap = erasedAfter(actions)
  const cost = erasedByTap === 0 ? 0 : erasedByTap - erasedAfter([])
  return numberIn(text, COST) < cost ? [`card-is-current: the tap erases ${cost} writes, under “${text}”`] : []
}

/** What is wrong with the cost that a card announces, and with the cards that follow its tap. */
export async function falseClaimsOfTap(start: Start, tap: Tap, readCards: CardReader): Promise<string[]> {
  const { run, at, text, actions } = tap
  const [tapped, settledAt] = [withActions(run, at, actions), at + settleTimeOf(start)]
  const cardAt = readCards(start, tapped)
  const first = cardAt(at + MS)
  const problems = await falseClaims(start, tapped, settledAt, cardAt)
  if (serviceAt(tapped, settledAt).lostCount > 0) problems.push(...untoldErasures(start, tap))
  const cost = await shownCostOf(start, tap, tapped)
  const stated = numberIn(text, COST)
  if (stated < cost.min || stated > cost.max)
    problems.push(`tap-costs-what-card-says: the picture loses ${cost.min} to ${cost.max}, after “${text}”`)
  if (first.text.includes('va être perturbé') && cardAt(settledAt).isGreen)
    problems.push(`card-says-service-returns: the repair works, under “${first.text}”`)
  if (/Pas encore de (?:master|leader)/.test(first.text) && (await hadLeader(start, run)))
    problems.push(`card-says-service-returns: there was a leader, under “${first.text}”`)
  return problems
}

/**
 * The number that the card may announce. It is exact if the picture counts the writes that are erased, or only newly
 * lost ones. A picture that had counted them already, as a total, gives only an upper bound.
 */
async function shownCostOf(start: Start, { run, at }: Tap, tapped: Run): Promise<{ min: number; max: number }> {
  const textAt = async (shown: Run, instant: Micros) => textOf(await pictureAt(start, shown, instant))
  const settledAt = at + settleTimeOf(start)
  const [before, after] = [await textAt(run, at), await textAt(tapped, settledAt)]
  const [erased, lost] = [numberIn(after, ERASED), numberIn(after, LOST)]
  if (erased === 0 && lost === 0) return { min: 0, max: LOSS_WITHOUT_NUMBER.test(after) ? Infinity : 0 }
  // An outage can hide an earlier loss, so the pictures from before the visitor's actions count too.
  const earlier = [before, ...(await Promise.all(run.log.map(step => textAt(run, step.at - 1))))]
  if (erased > 0 && earlier.every(each => numberIn(each, ERASED) !== erased)) return { min: erased, max: erased }
  const lostBefore = Math.max(...earlier.map(each => numberIn(each, LOST)))
  const isLostAnyway = numberIn(await textAt(run, settledAt), LOST) >= lost
  return { min: isLostAnyway ? 0 : lost - lostBefore, max: lost }
}

async function hadLeader(start: Start, run: Run): Promise<boolean> {
  const pictures = await Promise.all(run.cues.slice(0, start.cue + 1).map(({ at }) => pictureAt(start, run, at)))
  return pictures.some(({ scene }) => scene.querySelector('.crown'))
}
