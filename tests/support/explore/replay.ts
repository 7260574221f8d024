/** Plays a finished sequence again from time 0, as the player would from a share link. */
import { createMonitor, runChecked } from '../../../sim/check/properties.ts'
import type { Micros } from '../../../sim/kernel/time.ts'
import { createEngine } from '../../../sim/kernel/world.ts'
import { digestOf } from '../../../sim/run/digest.ts'
import { frameAt, openRun, type Run } from '../../../sim/run/run.ts'
import { cardsOf } from '../cards.ts'
import { bannerOf } from './properties.ts'
import { addViolation, type Sequence } from './sequence.ts'

export function replay(sequence: Sequence): void {
  const run = openRun(sequence.start.world, sequence.start.scenario, sequence.log)
  checkForecasts(sequence, run)
  const { at, view } = sequence.moments.at(-1)!
  const frame = frameAt(run, at)
  if (digestOf(frame) !== digestOf({ ...frame, view })) addViolation(sequence, 'replays: the player ends elsewhere')
  checkInvariants(sequence, run, at)
}

/** The player must not call for a person just after an action, if the outage then ends or shrinks by itself. */
function checkForecasts(sequence: Sequence, run: Run): void {
  const { moments, start } = sequence
  for (const { stage, verdict, log } of moments) {
    if (stage !== 'settled' || (verdict.tone !== 'good' && !verdict.over && !verdict.isPartialOutage)) continue
    const outage = moments.find(then => then.log.length === log.length && then.verdict.tone !== 'good')
    if (verdict.isPartialOutage && outage?.verdict.isPartialOutage) continue
    // A look at the instant of the next action precedes it, but the player would have applied it.
    if (!outage || sequence.log.some(step => step.at === outage.at)) continue
    if (cardsOf(start.renderer, run)(outage.at).isRepairNeeded)
      addViolation(sequence, `forecast: ${bannerOf(outage)} ends by itself, but calls for action`, outage.at)
  }
}

/** An invariant remembers the whole run, so it cannot be copied along the tree of sequences. */
function checkInvariants(sequence: Sequence, { scenario, actions }: Run, end: Micros): void {
  const { world } = sequence.start
  const engine = createEngine(world, scenario.description, { seed: scenario.seed })
  const monitor = createMonitor(world)
  for (const { at, action } of [...actions, { at: end, action: null }]) {
    const [violation] = runChecked(engine, at, monitor).violations
    if (violation) return addViolation(sequence, `${violation.invariant}: ${violation.sentence}`, violation.at)
    if (action) world.act(engine.state, engine.kernel, action)
  }
}
