/** Plays one sequence of a visitor's actions, and checks the world's properties at each look. */
import { verdictText } from '../../../components/player/verdict-text.ts'
import type { Micros } from '../../../sim/kernel/time.ts'
import { createEngine, restoreKeyframe, runUntil, saveKeyframe, type Engine } from '../../../sim/kernel/world.ts'
import { actionTimeOf, cueInstant, openRun, recordTo, type TimedAction } from '../../../sim/run/run.ts'
import { repairOf } from '../cards.ts'
import { drawPicture, RED_TEXT, textsOf } from './picture.ts'
import { addFinding } from './report.ts'
import type { Action, Moment, Report, Start } from './types.ts'

const FAILURES = ['lose-site', 'cut']
const REPAIRS = ['restore-site', 'heal']

export interface Sequence {
  readonly start: Start
  readonly report: Report
  readonly engine: Engine
  readonly log: TimedAction[]
  readonly moments: Moment[]
  isRepaired: boolean
}

export async function beginSequence(start: Start, report: Report): Promise<Sequence> {
  const { world, scenario, cue } = start
  const run = openRun(world, scenario)
  const startAt = actionTimeOf(run, cueInstant(run, cue))
  recordTo(run, startAt)
  const engine = createEngine(world, scenario.description, { seed: scenario.seed, keepTrace: true })
  for (const { at, action } of run.actions.filter(step => step.at <= startAt)) {
    runUntil(engine, at)
    world.act(engine.state, engine.kernel, action)
  }
  runUntil(engine, startAt)
  const sequence = { start, report, engine, log: [], moments: [], isRepaired: false }
  await look(sequence, 'changing')
  return sequence
}

export const forkSequence = (sequence: Sequence): Sequence => ({
  ...sequence,
  engine: restoreKeyframe(sequence.start.world, saveKeyframe(sequence.engine), Infinity),
  log: [...sequence.log],
  moments: [...sequence.moments],
})

/** The failures and repairs in the menus of sites and links, but for etcd's one-way cuts. */
export function offeredActions(sequence: Sequence): Action[] {
  const [{ targetsOf, menuItemsFor }, view] = [sequence.start.renderer, viewOf(sequence)]
  return targetsOf(view)
    .filter(target => target.kind === 'site' || (target.kind === 'link' && areSites(view, target)))
    .flatMap(target => menuItemsFor(view, target).flatMap(item => ('action' in item && !item.more ? item.action : [])))
    .filter(({ type, oneWay }) => !oneWay && (FAILURES.includes(type) || REPAIRS.includes(type)))
}

/** Returns false if the world refuses the action. */
export function act({ start, engine, log }: Sequence, action: Action): boolean {
  if (start.world.act(engine.state, engine.kernel, action)) return false
  log.push({ at: engine.kernel.now, id: String(log.length), action })
  return true
}

/** Lets the world settle, or only lets `duration` pass. */
export async function wait(sequence: Sequence, duration?: Micros): Promise<void> {
  const { exploration } = sequence.start
  const lookTimes = (sequence.isRepaired && exploration.repairedLookTimes) || exploration.lookTimes
  const from = sequence.engine.kernel.now
  const end = duration ?? lookTimes.at(-1)!
  for (const time of [...lookTimes.filter(earlier => earlier < end), end]) {
    runUntil(sequence.engine, from + time)
    await look(sequence, time === lookTimes.at(-1) ? 'settled' : 'changing', time === end)
  }
}

export function sendProbe(sequence: Sequence): void {
  for (const action of sequence.start.exploration.probe?.actionsOf(viewOf(sequence)) ?? []) act(sequence, action)
}

/** Tests the service of a settled sequence. */
export async function probe(sequence: Sequence): Promise<void> {
  const { engine, start } = sequence
  if (!start.exploration.probe) return
  sendProbe(sequence)
  runUntil(engine, engine.kernel.now + start.exploration.probe.answerTime)
  await look(sequence, 'probed')
}

/** Ends the sequence: repairs everything at once, lets the world settle and tests its service. */
export async function repairAll(sequence: Sequence): Promise<void> {
  const repairs = offeredActions(sequence).filter(({ type }) => REPAIRS.includes(type))
  for (const action of repairs) act(sequence, action)
  for (const action of sequence.start.exploration.otherRepairs?.(viewOf(sequence)) ?? []) act(sequence, action)
  sequence.isRepaired = true
  const last = sequence.moments.at(-1)!
  const isSettled = last.stage === 'settled' && last.log.length === sequence.log.length
  await (isSettled ? look(sequence, 'settled') : wait(sequence))
  await probe(sequence)
}

export function addViolation(sequence: Sequence, text: string, at = sequence.engine.kernel.now): void {
  addFinding(sequence.report.violations, findingOf(sequence, text, at))
}

export async function look(sequence: Sequence, stage: Moment['stage'], isDrawn = true): Promise<void> {
  const { start, engine, log, moments, isRepaired } = sequence
  const [view, at] = [viewOf(sequence), engine.kernel.now]
  const verdict = start.renderer.verdictOf(view, at)
  const picture = isDrawn ? await drawPicture(start.renderer, view, at) : null
  const evidence = start.exploration.evidenceOf(engine.state, engine.kernel, moments.at(-1)?.evidence)
  const hasRepair = () => repairOf(start.renderer, engine) !== null
  const now: Moment = { at, stage, isRepaired, log: [...log], view, verdict, hasRepair, evidence, picture }
  for (const [name, property] of Object.entries(start.exploration.properties)) {
    const problem = property(now, moments)
    if (problem) addViolation(sequence, `${name}: ${problem}`)
  }
  moments.push(now)
  if (stage !== 'changing') addFinding(sequence.report.endStates, findingOf(sequence, describeEndState(now), at))
}

/** Leaves out past commands in a terminal, which only vary with the path. */
function describeEndState({ isRepaired, verdict, picture }: Moment): string {
  const redTexts = [...new Set(textsOf(picture!, RED_TEXT))].filter(text => !/^(?:coupé$|#|$)/.test(text)).sort()
  return `${isRepaired ? 'repaired, ' : ''}${verdict.tone} “${verdictText(verdict)}” [${redTexts.join(' | ')}]`
}

function findingOf({ start: { scenario, cue }, log }: Sequence, text: string, at: Micros) {
  const playedLog = log.filter(step => step.at <= at)
  return { text: `${scenario.world}, ${text}`, scenario: scenario.id, cue, log: playedLog, at, count: 1 }
}

const viewOf = ({ start, engine }: Sequence) => start.world.view(engine.state, engine.kernel)

/** etcd also has a link between each pair of members. */
const areSites = (view: { sites: readonly (string | { name: string })[] }, link: { from: string }) =>
  view.sites.some(site => (typeof site === 'string' ? site : site.name) === link.from)
