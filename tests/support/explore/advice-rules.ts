/**
 * What the talk asks of the card's advice. The rules judge its text and its actions from the run's history and from
 * `service.ts`. They never read the `asRepair` of an action, from which the advice is chosen.
 */
import type { Micros } from '../../../sim/kernel/time.ts'
import { dryRunAction, frameAt, type Run } from '../../../sim/run/run.ts'
import type { EtcdView, MemberView } from '../../../sim/worlds/etcd/view/view.ts'
import type { KafkaView } from '../../../sim/worlds/kafka/view.ts'
import type { Action } from './types.ts'
import { serviceAt, undoOf } from './visitor.ts'

export interface Advice {
  readonly run: Run
  readonly at: Micros
  readonly text: string
  /** None for a written last resort. */
  readonly actions: readonly Action[]
  readonly settleTime: Micros
}

const TUNING = ['delay', 'throttle', 'slow-disk']
const STARTS = ['restore-site', 'restart', 'resume', 'start']
const RECONNECTIONS = ['heal', 'rejoin']
const PUTTING_BACK = [...TUNING, ...STARTS, ...RECONNECTIONS, 'restore-host', 'rejoin-host']
/** They can lose confirmed writes, even if they happen not to. */
const RISKY = ['elect-unclean', 'promote', 'fail-over', 'restore-backup']

const RULES: Record<string, (advice: Advice) => string | false | undefined> = {
  'advice-undoes-first': advice => {
    const undos = undosOf(advice)
    const { actions } = advice
    const isUndoing = actions.some(action => undos.some(undo => subjectOf(undo) === subjectOf(action)))
    if (actions.length === 0 || undos.length === 0) return false
    if (isUndoing && actions.every(({ type }) => PUTTING_BACK.includes(type))) return false
    return !doesHarm(advice, undos) && `${undos[0].type} is possible`
  },

  'advice-is-allowed': advice => {
    const forbidden = advice.actions.find(action => isForbidden(advice, action))
    return forbidden && `${forbidden.type} is forbidden`
  },

  'advice-states-loss': advice => {
    const { run, at, text, actions, settleTime } = advice
    if (actions.length === 0) return false
    const lost = serviceAt(run, at, { actions, wait: settleTime }).lostCount
    const cost = lost === 0 ? 0 : lost - lostAnyway(run, at + settleTime)
    const stated = Number(/(?:efface|perd) (\d[\d ]*)/.exec(text)?.[1].replaceAll(' ', '') ?? 0)
    // A side that goes on confirming doomed writes makes waiting cost more than the tap.
    if (cost > 0 && (stated < cost || stated > lost || !text.includes('opérateur'))) return `${cost} writes are lost`
    if (stated > lost) return `only ${lost} writes are lost`
    const isWarned = stated > 0 || /\. [^.]*perd[^.]*\. /.test(text)
    return actions.some(({ type }) => RISKY.includes(type)) && !isWarned && 'it can lose writes'
  },

  'last-resort-is-last': advice => {
    const undos = isLastResort(advice) ? undosOf(advice) : []
    return undos.length > 0 && !doesHarm(advice, undos) && `${undos[0].type} is possible`
  },

  'last-resort-is-possible': advice => isLastResort(advice) && obstacleTo(advice),
}

export function brokenRules(advice: Advice): string[] {
  return Object.entries(RULES).flatMap(([name, problemOf]) => {
    const problem = problemOf(advice)
    return problem ? `${name}: ${problem}, under “${advice.text}”` : []
  })
}

const isLastResort = ({ actions, text }: Advice) => actions.length === 0 && !text.includes('Attendez')

const subjectOf = ({ site, from, to }: Action) => [site, from, to].sort().join()

/** The actions that undo what the visitor has broken, and is still broken. */
function undosOf(advice: Advice): Action[] {
  const { run, at } = advice
  const actions = run.log.map(({ action }) => action)
  const isLatestOnItsSubject = (action: Action) =>
    actions.findLast(each => subjectOf(each) === subjectOf(action)) === action
  return actions
    .filter(action => ['lose-site', 'cut'].includes(action.type) && isLatestOnItsSubject(action))
    .map(undoOf)
    .filter(undo => dryRunAction(run, at, undo) === null && !isForbidden(advice, undo))
}

/** Whether undoing makes a second writer, or loses writes. */
function doesHarm({ run, at, settleTime }: Advice, undos: readonly Action[]): boolean {
  const undone = serviceAt(run, at, { actions: undos, wait: settleTime })
  return undone.writerCount > 1 || undone.lostCount > lostAnyway(run, at)
}

function lostAnyway(run: Run, at: Micros): number {
  const { lostCount } = serviceAt(run, at)
  // etcd shows the story's loss only while it serves.
  return run.scenario.world === 'etcd' ? Math.max(lostCount, serviceAt(run, run.log[0].at - 1).lostCount) : lostCount
}

function isForbidden({ run, at }: Advice, action: Action): boolean {
  const history = run.actions.filter(each => each.at <= at).map(each => each.action)
  if (TUNING.includes(action.type)) return !history.some(({ type }) => type === action.type)
  if (run.scenario.world !== 'etcd') return false
  const { members } = frameAt(run, at).view as EtcdView
  const membersAt = (name: unknown) => members.filter(m => m.hasData && (m.name === name || m.site === name))
  const isLeftBehind = (m: MemberView) => m.isFormer || m.isFenced
  if (RECONNECTIONS.includes(action.type))
    return [action.member, action.from, action.to].map(membersAt).some(end => end.length > 0 && end.every(isLeftBehind))
  const commit = Math.max(...members.map(m => m.commit))
  function hasForgotten({ name, lastIndex }: MemberView): boolean {
    const lastChange = history.findLast(({ type, member }) => member === name && /-disk$/.test(type))
    return lastChange?.type === 'roll-back-disk' && lastIndex < commit
  }
  const started = STARTS.includes(action.type) ? membersAt(action.member ?? action.site) : []
  return started.some(m => m.status !== 'up' && ((isLeftBehind(m) && m.voters?.includes(m.name)) || hasForgotten(m)))
}

/** Why an operator could not do what the card says. */
function obstacleTo({ run, at, text }: Advice): string | false {
  const { view } = frameAt(run, at)
  if (run.scenario.world === 'kafka') {
    const { quorums, controllers, brokers } = view as KafkaView
    const upCount = (machines: readonly { status: string }[]) => machines.filter(m => m.status === 'up').length
    const isRunning = quorums.some(({ needed }) => upCount(controllers) >= needed) && upCount(brokers) > 0
    return /relancerait|ajouterait/.test(text) && !isRunning && 'Kafka does not run'
  }
  if (run.scenario.world !== 'etcd') return false
  const { members, served, backup } = view as EtcdView
  const isOn = (site: string) => members.some(m => m.site === site && m.exit !== 'site-lost' && !m.unborn)
  if (text.includes('copierait')) return !members.some(m => m.hasData && isOn(m.site)) && 'no member has survived'
  if (text.includes('restaurerait')) return !backup && 'there is no backup'
  return /remplacerait|dirigerait/.test(text) && !served.can && 'there is no quorum'
}
