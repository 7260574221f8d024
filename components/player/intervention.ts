/** Reads the faults and the interventions among a run's actions. */
import { takeWhile } from 'es-toolkit/array'
import type { Micros } from '../../sim/ui/numbers.ts'
import type { ActionKind, Run } from '../../sim/ui/run.ts'
import type { Faults } from './card/candidates.ts'

type Played = Run['actions'][number]

/** @param actions by default, the story's and the visitor's */
export const actionsUntil = (run: Run, at: Micros, actions: readonly Played[] = run.actions) =>
  actions
    .filter(each => each.at <= at)
    .map(each => ({ ...each, kind: run.world.classifyAction(run.recorder.state, each.action).kind }))

export const isFault = ({ kind }: { kind: ActionKind }) => kind === 'fault'
const isByOperator = ({ kind }: { kind: ActionKind }) => kind === 'repair' || kind === 'intervention'

/** There was a fault, and since then no repair and no administration. */
export function hadNoIntervention(run: Run, at: Micros): boolean {
  const actions = actionsUntil(run, at)
  return actions.findIndex(isFault) > actions.findLastIndex(isByOperator)
}

/** A repair or administration has followed the latest fault. */
export function isBeingRepaired(run: Run, at: Micros): boolean {
  const actions = actionsUntil(run, at)
  return actions.some(isFault) && actions.findLastIndex(isByOperator) > actions.findLastIndex(isFault)
}

export function faultsOf(run: Run, at: Micros): Faults {
  const all = actionsUntil(run, at)
  const faultsIn = (actions: typeof all) => actions.filter(isFault).map(({ action }) => action)
  const ofVisitor = faultsIn(actionsUntil(run, at, run.log))
  const beforeIntervention = takeWhile(all, ({ kind }) => kind !== 'intervention')
  return { ofVisitor, accidents: [...faultsIn(beforeIntervention), ...ofVisitor], all: faultsIn(all) }
}
