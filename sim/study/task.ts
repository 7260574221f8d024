/**
 * Inputs and results of the batch simulations behind the deck's charts, which run in a worker. Separate from
 * `run-task.ts`, so that callers do not load the engine.
 */
import type { Failover } from './failovers.ts'
import type { TimingConditions, Timings } from './timings.ts'
import type { WitnessConditions, WitnessTimings } from './witness.ts'

interface TaskTypes {
  /** etcd leader crashes, with seeds 1 to `runs`. One result per crash. */
  failovers: { readonly task: { readonly preVote: boolean; readonly runs: number }; readonly result: Failover }
  timings: { readonly task: TimingConditions; readonly result: Timings }
  witness: { readonly task: WitnessConditions; readonly result: WitnessTimings }
}

export type TaskKind = keyof TaskTypes
export type Task<K extends TaskKind = TaskKind> = { [Kind in K]: { readonly kind: Kind } & TaskTypes[Kind]['task'] }[K]
export type TaskResult<K extends TaskKind> = TaskTypes[K]['result']

export const resultCount = (task: Task): number => (task.kind === 'failovers' ? task.runs : 1)
