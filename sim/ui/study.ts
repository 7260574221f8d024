/** Statistics over many runs. */
export { BUDGETS, isWithinBudget } from '../study/budgets.ts'
export { histogramOf, recordedFailovers, summaryOf, type Failover } from '../study/failovers.ts'
export {
  availabilityOf,
  countVotes,
  MINUTES_PER_YEAR,
  nameOf,
  votesWithout,
  type Layout,
  type VoteCount,
} from '../study/layout.ts'
export {
  QUORUM_SYSTEMS,
  stateAfter,
  votesOf,
  withTwoSites,
  ZONES,
  type NodeKind,
  type QuorumState,
  type QuorumStep,
  type QuorumSystem,
  type Zone,
} from '../study/quorums.ts'
export { runTask } from '../study/run-task.ts'
export { resultCount, type Task, type TaskKind, type TaskResult } from '../study/task.ts'
export { tuningFor } from '../study/tuning.ts'
