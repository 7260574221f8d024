/** The etcd simulation (`world`) with its safety invariants attached, for tests and fuzzing. */
import { etcd as world } from '../world.ts'
import { combineChecks } from './invariant-rules.ts'
import { invariants } from './invariants.ts'

export const etcd = { ...world, invariants, combineChecks }
export default etcd
