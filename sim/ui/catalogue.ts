/** The talk’s scenarios, its architectures and its challenges. */
export { architectureFiles } from '../catalogue/architecture-files.ts'
export { architectures } from '../catalogue/architectures.ts'
export { challenges } from '../catalogue/challenges.ts'
export { cover } from '../catalogue/cover.ts'
export type { Durations } from '../catalogue/durations.ts'
export { scenarios, unarchivedIds } from '../catalogue/index.ts'
export {
  architectureWith,
  eventsAfter,
  FAULT_TIME,
  measureFailure,
  withFailure,
  type Failure,
  type Outcome,
  type Phase,
} from '../catalogue/outcomes.ts'
