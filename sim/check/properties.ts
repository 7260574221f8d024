/**
 * Runs a world while checking its invariants after every event. Used by tests, fuzzing and the CLI. A check returns
 * null if its invariant holds, and otherwise a `sentence` that describes the violation.
 *
 * Invariants are stateful (past leaders, committed entries), so all calls for one run must share one monitor.
 */
import {
  stepEngine,
  type AnyWorld,
  type Engine,
  type InvariantChecker,
  type Invariant,
  type WorldWithInvariants,
  type BrokenInvariant,
} from '../kernel/world.ts'
import type { Micros } from '../kernel/time.ts'

export interface Violation extends BrokenInvariant {
  /** Time of the event that caused the violation, µs. */
  readonly at: Micros
}

interface CheckResult {
  readonly events: number
  /** Violations caused by the last event, at most one per invariant. */
  readonly violations: readonly Violation[]
}

type InvariantMonitor = InvariantChecker<unknown>

/** The world must have been loaded with its invariants. */
export function createMonitor(world: AnyWorld | WorldWithInvariants): InvariantMonitor {
  if (!('invariants' in world))
    throw new Error(`invariant check/no-invariants: ${world.id} was loaded without its invariants`)
  return (world.combineChecks ?? combineInvariants)(world.invariants)
}

function combineInvariants(invariants: readonly Invariant<unknown>[]): InvariantChecker<unknown> {
  const checks = invariants.map(({ id, start }) => ({ invariant: id, check: start() }))
  return (state, kernel) => {
    const broken: BrokenInvariant[] = []
    for (const { invariant, check } of checks) {
      const message = check(state, kernel)
      if (message !== null) broken.push({ invariant, sentence: message })
    }
    return broken
  }
}

/**
 * Runs the events up to and including `until` (µs) and stops at the first violation. Also checks before the first
 * event, since an action may just have changed the state. Without a violation, the clock ends at `until`.
 */
export function runChecked(engine: Engine, until: Micros, monitor: InvariantMonitor): CheckResult {
  const { kernel } = engine
  let events = 0
  let violations = checkNow(engine, monitor)
  while (violations.length === 0 && stepEngine(engine, until)) {
    events++
    violations = checkNow(engine, monitor)
  }
  if (violations.length === 0 && kernel.now < until) kernel.now = until
  return { events, violations }
}

function checkNow({ state, kernel }: Engine, findViolations: InvariantMonitor): readonly Violation[] {
  const violations = findViolations(state, kernel)
  return violations.length === 0
    ? NO_VIOLATIONS
    : violations.map(({ invariant, sentence }) => ({ invariant, at: kernel.now, sentence }))
}

const NO_VIOLATIONS: readonly Violation[] = Object.freeze([])
