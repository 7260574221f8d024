/** Causes each single failure that the menus offer at a cue, and checks the picture on a slide and on a phone. */
import { openRun, recordTo } from '../../../sim/run/run.ts'
import { MARK_RULES } from './marks.ts'
import { PICTURE_RULES } from './picture-rules.ts'
import { darkSitesOf, drawPicture } from './picture.ts'
import { act, addViolation, beginSequence, forkSequence, probe, wait, type Sequence } from './sequence.ts'
import type { Action, Moment, Report, Start } from './types.ts'

const FAILURE_LABEL = /^(?:Couper|Perdre|Arrêter)/

export async function exploreEachFailure(start: Start, report: Report): Promise<void> {
  const root = await beginSequence(start, report)
  await checkPictures(root, root.moments)
  for (const [i, action] of offeredFailures(root).entries()) {
    const sequence = forkSequence(root)
    if (!act(sequence, action)) continue
    report.sequences++
    await wait(sequence)
    await checkPictures(sequence, sequence.moments.slice(1))
    checkSitesStayOn(sequence, action)
    await probe(forkSequence(sequence))
    // The story's steps do not depend on the action.
    if (i === 0) checkStoryIsDropped(sequence)
  }
}

/** Those of sites, links and machines, etcd's one-way cuts included. */
function offeredFailures({ start: { renderer }, moments: [{ view }] }: Sequence): Action[] {
  return renderer
    .targetsOf(view)
    .flatMap(target => renderer.menuItemsFor(view, target))
    .flatMap(item => ('action' in item && !item.more && FAILURE_LABEL.test(item.label) ? item.action : []))
}

async function checkPictures(sequence: Sequence, moments: readonly Moment[]): Promise<void> {
  for (const { view, at, picture } of moments) {
    for (const narrow of [false, true]) {
      const { geometry } = (!narrow && picture) || (await drawPicture(sequence.start.renderer, view, at, { narrow }))
      for (const [name, problemsOf] of Object.entries({ ...PICTURE_RULES, ...MARK_RULES }))
        for (const problem of problemsOf(geometry))
          addViolation(sequence, `${name}: ${narrow ? 'on a phone, ' : ''}${problem}`, at)
    }
  }
}

/** Stopping the last machine of a site does not cut its power. */
function checkSitesStayOn(sequence: Sequence, action: Action): void {
  const pictures = sequence.moments.flatMap(({ picture }) => picture ?? [])
  const [before, after] = [pictures[0], pictures.at(-1)!].map(darkSitesOf)
  const site = after.find(name => !before.includes(name))
  if (site && action.type !== 'lose-site') addViolation(sequence, `only-the-visitor-acts: site ${site} is off`)
}

function checkStoryIsDropped(sequence: Sequence): void {
  const { start, log, engine } = sequence
  const run = openRun(start.world, start.scenario, log)
  recordTo(run, engine.kernel.now)
  const step = run.actions.find(({ at, action }) => at > run.cues[start.cue].at && action !== log[0].action)
  if (step) addViolation(sequence, `only-the-visitor-acts: the story still plays “${step.action.type}”`)
}
