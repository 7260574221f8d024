/**
 * Fuzzing support shared by all worlds. The invariant checker is passed in, because worlds may not import sim/check.
 */
import { createEngine, type Engine, type World, type WorldWithInvariants } from './world.ts'
import { SECOND, type Micros } from './time.ts'

export interface FuzzFailure {
  readonly at: Micros
  readonly property: string
  readonly sentence: string
}

/** Runs an engine to an instant (µs), and checks its world's invariants after every event. */
export type CheckedRunner = (engine: Engine, until: Micros) => FuzzFailure | null

/**
 * Applies time-ordered actions and runs to `until`. Returns the first failure, or null.
 *
 * @param onApplied called for each action that was not refused
 */
export function playChecked<A extends { readonly type: string }>(
  engine: Engine,
  actions: readonly { readonly at: Micros; readonly action: A }[],
  until: Micros,
  runAndCheck: CheckedRunner,
  onApplied?: (action: A) => void,
): FuzzFailure | null {
  const { world, state, kernel } = engine
  for (const { at, action } of actions) {
    const failure = runAndCheck(engine, at)
    if (failure) return failure
    if (world.act(state, kernel, action) === null) onApplied?.(action)
  }
  return runAndCheck(engine, until)
}

/**
 * A world's `fuzz` function: it plays a case, and returns the first failure, or null.
 *
 * @param repairAndCheck ends the faults, and checks that the world recovers. `until` is the case's duration.
 */
export function createFuzz<Description, State, Action extends { readonly type: string }, View>(
  world: World<Description, State, Action, View>,
  repairAndCheck: (engine: Engine<State>, runAndCheck: CheckedRunner, until: Micros) => FuzzFailure | null,
) {
  return (seed: number, fuzzCase: FuzzCaseOf<Description, Action>, runAndCheck: CheckedRunner): FuzzFailure | null => {
    const { description, actions, until } = fuzzCase
    const engine = createEngine(world, description, { seed })
    return playChecked(engine, actions, until, runAndCheck) ?? repairAndCheck(engine, runAndCheck, until)
  }
}

export interface FuzzFinding extends Omit<FuzzFailure, 'at'> {
  readonly seed: number
  readonly atMs: number
}

export interface FuzzResult {
  readonly finding: FuzzFinding | null
  /** The linearizability search ran out of budget: neither a pass nor a failure. */
  readonly undecided: boolean
}

export interface FuzzAction {
  readonly at: Micros
  readonly action: { readonly type: string }
}

/** `actions` are sorted by time. One that is invalid when its time comes is refused. */
export interface FuzzCaseOf<Description, Action> {
  readonly description: Description
  readonly actions: readonly { readonly at: Micros; readonly action: Action }[]
  readonly until: Micros
}

/** One seed's actions. `play` accepts a subset of them, for shrinking. */
export interface RunnableFuzzCase {
  readonly actions: readonly FuzzAction[]
  play(actions: readonly FuzzAction[]): FuzzResult
}

export type FuzzCaseGenerator = (seed: number, seconds: number) => RunnableFuzzCase

interface FuzzModule<Case> {
  generateFuzzCase(seed: number, duration: Micros): Case
  fuzz(seed: number, fuzzCase: Case, runAndCheck: CheckedRunner): FuzzFailure | null
}

export type FuzzerLoader = (
  world: WorldWithInvariants,
  createCheckedRunner: (world: WorldWithInvariants) => CheckedRunner,
) => Promise<FuzzCaseGenerator>

/** Plays the cases of a world's `fuzz.ts`, so that a failure or a thrown assertion becomes a `FuzzFinding`. */
export function createFuzzerLoader<Case extends { readonly actions: readonly FuzzAction[] }>(
  loadModule: () => Promise<FuzzModule<Case>>,
): FuzzerLoader {
  return async (world, createCheckedRunner) => {
    const { generateFuzzCase, fuzz } = await loadModule()
    return (seed, seconds) => {
      const fuzzCase = generateFuzzCase(seed, seconds * SECOND)
      return {
        actions: fuzzCase.actions,
        play(actions) {
          try {
            return toFuzzResult(seed, fuzz(seed, { ...fuzzCase, actions }, createCheckedRunner(world)))
          } catch (error) {
            return toFuzzResult(seed, assertionFailure(error as Error, 0))
          }
        },
      }
    }
  }
}

export const assertionFailure = ({ message, stack }: Error, at: Micros): FuzzFailure => ({
  at,
  property: `assertion: ${message}`,
  sentence: stack ?? message,
})

export function toFuzzResult(seed: number, failure: FuzzFailure | 'undecided' | null): FuzzResult {
  if (failure === null || failure === 'undecided') return { finding: null, undecided: failure !== null }
  const { at, property, sentence } = failure
  return { finding: { seed, atMs: at / 1_000, property, sentence }, undecided: false }
}
