/**
 * Repairs each failure just before and just after each of its timeouts, and compares runs with each other. The timeouts
 * are not listed: they are the instants at which something happens while the failure lasts.
 */
import { MS, SECOND, type Micros } from '../../../sim/kernel/time.ts'
import { rowAt } from '../../../sim/kernel/trace.ts'
import { runUntil } from '../../../sim/kernel/world.ts'
import { act, addViolation, beginSequence, forkSequence, look, offeredActions, type Sequence } from './sequence.ts'
import type { Action, Report, ShortFailures, Start } from './types.ts'

/** Events of lower importance are routine, such as heartbeats and requests. */
const MIN_IMPORTANCE = 2

/** A sequence that is measured at every `step`, from its failure on. */
interface Trial {
  readonly sequence: Sequence
  readonly rules: ShortFailures<unknown>
  readonly failedAt: Micros
  nextSampleAt: Micros
  lastOutageAt: Micros
  /** By part of the service. */
  readonly downtimes: Map<string, Micros>
}

export async function exploreShortFailures(start: Start, report: Report): Promise<void> {
  const rules = start.exploration.shortFailures
  if (!rules) return
  const root = await beginSequence(start, report)
  const offered = offeredActions(root)
  // After a failure of the story, the end of an outage would depend on more than one repair.
  if (offered.some(({ type }) => type !== 'lose-site' && type !== 'cut')) return
  const cuts = offered.filter(({ type }) => type === 'cut')
  const failures = offered.map(action => [action])
  for (const loss of offered.filter(({ type }) => type === 'lose-site')) {
    const site = String(loss.site)
    const allCuts = cuts.filter(({ from, to }) => from === site || to === site)
    if (allCuts.length > 1) failures.push(allCuts)
    compareCutWithLoss(fail(root, rules, [loss]), fail(root, rules, allCuts), site)
  }
  for (const failure of failures) await compareDurations(root, rules, failure)
}

function fail(root: Sequence, rules: Trial['rules'], failure: readonly Action[]): Trial {
  const sequence = forkSequence(root)
  for (const action of failure) act(sequence, action)
  const { now } = sequence.engine.kernel
  return { sequence, rules, failedAt: now, nextSampleAt: now, lastOutageAt: now, downtimes: new Map() }
}

const settlingTimeOf = ({ start }: Sequence) => start.exploration.lookTimes.at(-1)!

function advance(trial: Trial, until: Micros): void {
  const { sequence, rules, downtimes } = trial
  for (; trial.nextSampleAt <= until; trial.nextSampleAt += rules.step) {
    runUntil(sequence.engine, trial.nextSampleAt)
    for (const part of rules.outagesOf(sequence.engine.state)) {
      downtimes.set(part, (downtimes.get(part) ?? 0) + rules.step)
      trial.lastOutageAt = trial.nextSampleAt
    }
    const address = rules.unheldAddressInUse?.(sequence.engine.state)
    if (address) addViolation(sequence, `address-is-held: traffic passes through ${address}, which nobody holds`)
  }
  runUntil(sequence.engine, until)
}

/** No message leaves a site whose links are all cut, so the other sites must do as if it were dead. */
function compareCutWithLoss(lost: Trial, cut: Trial, site: string): void {
  const { rules, failedAt, sequence } = cut
  const lastAgreedAt = new Map<string, Micros>()
  for (let at = failedAt; at <= failedAt + settlingTimeOf(sequence); at += rules.step) {
    const [ifLost, ifCut] = [lost, cut].map(trial => {
      advance(trial, at)
      return rules.beliefsOutside(trial.sequence.engine.state, site, at)
    })
    for (const [who, belief] of Object.entries(ifCut)) {
      if (belief === ifLost[who]) lastAgreedAt.set(who, at)
      else if (at - (lastAgreedAt.get(who) ?? failedAt) > rules.jitter)
        return addViolation(
          sequence,
          `cut-looks-like-loss: ${who} has [${belief}], and [${ifLost[who]}] if ${site} is lost`,
        )
    }
  }
}

async function compareDurations(root: Sequence, rules: Trial['rules'], failure: readonly Action[]): Promise<void> {
  const lasting = fail(root, rules, failure)
  const shorter: Trial[] = []
  for (const repairAt of repairTimesOf(fail(root, rules, failure))) {
    advance(lasting, repairAt)
    // A copy has no past events, so the evidence must be read from them first.
    await look(lasting.sequence, 'changing', false)
    const trial = { ...lasting, sequence: forkSequence(lasting.sequence), downtimes: new Map(lasting.downtimes) }
    await repair(trial, failure)
    for (const earlier of shorter) compareOutages(earlier, trial, repairAt - trial.failedAt)
    shorter.push(trial)
  }
}

/** A millisecond before and after the first event of each notable kind, in a failure that nobody repairs. */
function repairTimesOf({ sequence, failedAt }: Trial): Micros[] {
  const { engine, start } = sequence
  const firstRow = engine.kernel.trace.count
  runUntil(engine, failedAt + settlingTimeOf(sequence))
  const times = new Set([failedAt + MS])
  const seenEvents = new Set<string>()
  for (let row = firstRow; row < engine.kernel.trace.count; row++) {
    const { at, code, fields } = rowAt(engine.kernel.trace, row)
    const { name } = start.world.eventTypes[code]
    if (start.world.importance(code, fields) < MIN_IMPORTANCE || seenEvents.has(name)) continue
    seenEvents.add(name)
    times.add(Math.ceil(at / MS) * MS - MS).add(Math.floor(at / MS) * MS + MS)
  }
  return [...times].filter(at => at > failedAt).sort((a, b) => a - b)
}

/** Runs until nothing has been down for a while. Otherwise the world's properties judge what is left. */
async function repair(trial: Trial, failure: readonly Action[]): Promise<void> {
  const { sequence, rules } = trial
  const { kernel } = sequence.engine
  for (const action of failure) act(sequence, { ...action, type: action.type === 'cut' ? 'heal' : 'restore-site' })
  sequence.isRepaired = true
  sequence.report.shortFailures++
  trial.lastOutageAt = kernel.now
  const deadline = kernel.now + settlingTimeOf(sequence)
  const isQuiet = () => kernel.now - trial.lastOutageAt >= rules.quietTime
  while (kernel.now < deadline && !isQuiet()) advance(trial, trial.nextSampleAt)
  await look(sequence, isQuiet() ? 'changing' : 'settled', !isQuiet())
}

function compareOutages(shorter: Trial, longer: Trial, longerDuration: Micros): void {
  const { rules, sequence } = shorter
  for (const [part, downtime] of shorter.downtimes) {
    const longerDowntime = longer.downtimes.get(part) ?? 0
    if (downtime <= longerDowntime + rules.period) continue
    if (rules.explainsLongerOutage?.(sequence.engine.state, part, downtime)) continue
    addViolation(
      sequence,
      `shorter-is-no-worse: ${part} down for ${downtime / SECOND} s, ` +
        `and for ${longerDowntime / SECOND} s if the failure lasts ${longerDuration / SECOND} s`,
    )
  }
}
