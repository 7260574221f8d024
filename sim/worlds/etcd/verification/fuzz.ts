/**
 * Runs one fuzz case in three phases. During the faults, every invariant is checked after every event. Then a majority
 * recovers (`liveness.ts`) and must acknowledge a write, serve a read and converge. Finally the history is checked:
 * linearizability (a lost write shows in the final read), serializable reads, ordered and complete watches, and
 * monotonic revisions.
 */
import { createEngine, type WorldWithInvariants, type Engine, type Kernel } from '../../../kernel/world.ts'
import { act } from '../actions.ts'
import type { Call } from '../clients/calls.ts'
import {
  assertionFailure,
  toFuzzResult,
  type FuzzFailure,
  type FuzzResult,
  type CheckedRunner,
} from '../../../kernel/fuzz.ts'
import {
  beginRecovery,
  checkConvergence,
  establishedLeader,
  healMajority,
  hasNoElectableMember,
  type Recovery,
} from './liveness.ts'
import { createRandomChoices } from '../../../kernel/random-choices.ts'
import {
  createRecorder,
  recordDeliberateStops,
  recordStep,
  recordedRequests,
  recordedWatches,
  appliedChanges,
  type Recorder,
} from './history-record.ts'
import { checkHistoryAndWatches } from './history-watches.ts'
import { Outcome, type EtcdState } from '../state.ts'
import { ALL_KEYS } from './fuzz-load.ts'
import { generateFuzzCase, type FuzzCase } from './fuzz-case.ts'
import { etcd } from './verification.ts'

/**
 * Time limit for each recovery step, µs. It is long because, without pre-vote, lagging members with fast clocks can
 * disrupt elections for half a minute (seed 74519).
 */
const RECOVERY_TIMEOUT_US = 120_000_000
const POLL_INTERVAL_US = 500_000

const HISTORY_STEP_BUDGET = 100_000

/** The fuzz case for a seed, lasting `seconds` of virtual time. */
export function fuzzCaseOf(seed: number, seconds: number): FuzzCase {
  return generateFuzzCase(seed, seconds * 1_000_000)
}

/**
 * Runs a fuzz case and returns the first violation.
 *
 * @param createInvariantRunner creates the invariant checker for the given world, which also records the history
 */
export function fuzz(
  seed: number,
  fuzzCase: FuzzCase,
  createInvariantRunner: (world: WorldWithInvariants) => CheckedRunner,
): FuzzResult {
  const recorder = createRecorder()
  const world = withRecorder(recorder)
  const engine = createEngine(world, fuzzCase.description, { seed }) as Engine<EtcdState>
  const run: FuzzRun = { engine, recorder, runAndCheckUntil: createInvariantRunner(world) }
  try {
    return toFuzzResult(seed, runFaults(run, fuzzCase) ?? checkRecovery(run, seed, fuzzCase) ?? checkHistories(run))
  } catch (error) {
    return toFuzzResult(seed, assertionFailure(error as Error, engine.kernel.now))
  }
}

interface FuzzRun {
  readonly engine: Engine<EtcdState>
  readonly recorder: Recorder
  readonly runAndCheckUntil: CheckedRunner
}

function withRecorder(recorder: Recorder): WorldWithInvariants {
  const check = (state: EtcdState, kernel: Kernel) => recordStep(recorder, state, kernel)
  return { ...etcd, invariants: [...etcd.invariants, { id: 'stays-up', start: () => check }] }
}

function runFaults({ engine, recorder, runAndCheckUntil }: FuzzRun, { actions, until }: FuzzCase): FuzzFailure | null {
  for (const { at, action } of actions) {
    const failure = runAndCheckUntil(engine, at)
    if (failure) return failure
    // An action whose precondition fails is refused and has no effect.
    act(engine.state, engine.kernel, action)
    recordDeliberateStops(recorder, engine.state)
  }
  return runAndCheckUntil(engine, until)
}

/** Recovery must yield, in order: an acknowledged write, a read of all keys, and identical stores. */
function checkRecovery(run: FuzzRun, seed: number, { rest: minorityState }: FuzzCase): FuzzFailure | null {
  const { state, kernel } = run.engine
  // 'calm' names the random stream of this phase; renaming it would change what each seed does.
  const recovery = beginRecovery(state, kernel, run.recorder, minorityState, createRandomChoices(seed, 'calm'))
  // Write with a delete, which succeeds even when the cluster is over its quota.
  return (
    recoverUntil(run, recovery, 'progress', () => pollCall(run, recovery, { kind: 'delete', key: 'calm' })) ??
    recoverUntil(run, recovery, 'progress', () => pollCall(run, recovery, { kind: 'range', ...ALL_KEYS })) ??
    recoverUntil(run, recovery, 'convergence', () => {
      const convergence = checkConvergence(state, run.recorder, recovery)
      if (typeof convergence !== 'object') return convergence === 'converged'
      return { at: kernel.now, property: 'convergence', sentence: convergence.sentence }
    })
  )
}

/**
 * Runs until the condition holds; returns a violation if it does not in time, unless no member can ever be elected. The
 * condition may return a violation of its own.
 */
function recoverUntil(
  { engine, recorder, runAndCheckUntil }: FuzzRun,
  recovery: Recovery,
  property: string,
  condition: () => boolean | FuzzFailure,
): FuzzFailure | null {
  const { state, kernel } = engine
  const startedAt = kernel.now
  while (kernel.now - startedAt <= RECOVERY_TIMEOUT_US) {
    healMajority(state, kernel, recorder, recovery)
    recordDeliberateStops(recorder, state)
    const result = condition()
    if (result === true) return null
    const failure = result === false ? runAndCheckUntil(engine, kernel.now + POLL_INTERVAL_US) : result
    if (failure) return failure
  }
  if (hasNoElectableMember(state, recorder, recovery)) return null
  const healedNames = state.members.filter(m => recovery.healedIds.has(m.id)).map(m => m.name)
  return {
    at: kernel.now,
    property,
    sentence: `not achieved within ${RECOVERY_TIMEOUT_US / 1e6} s, with ${healedNames.join(', ')} healed`,
  }
}

/** Whether such a call has succeeded since recovery began. If not, sends it to the leader. */
function pollCall({ engine: { state, kernel }, recorder }: FuzzRun, recovery: Recovery, call: Call): boolean {
  const attempts = state.requests.filter(
    r => r.call.kind === call.kind && r.sentAt >= recovery.startedAt && r.answeredAt >= recovery.startedAt,
  )
  if (attempts.some(r => r.outcome === Outcome.Ok)) return true
  const leader = establishedLeader(state, recorder, recovery)
  if (leader) act(state, kernel, { type: 'ask', client: state.clients[0].description.name, member: leader.name, call })
  return false
}

function checkHistories({ engine: { state, kernel }, recorder }: FuzzRun): FuzzFailure | 'undecided' | null {
  const at = kernel.now
  if (recorder.revisionDecrease !== null) return { at, property: 'revisions', sentence: recorder.revisionDecrease }
  const requests = recordedRequests(state.requests)
  const watches = recordedWatches(recorder, state)
  // Fast path: the order in which members applied the writes usually explains the history.
  const appliedOrder = appliedChanges(recorder)
  if (checkHistoryAndWatches(requests, [...watches, ...appliedOrder], HISTORY_STEP_BUDGET).verdict === 'valid')
    return null
  const { verdict, property, message } = checkHistoryAndWatches(requests, watches, HISTORY_STEP_BUDGET, appliedOrder)
  if (verdict === 'unknown') return 'undecided'
  if (verdict === 'valid') return null
  if (property === 'watch') return { at, property: 'watches', sentence: message }
  // Check again without the serializable reads, to tell which property is violated.
  const linearizableRequests = requests.filter(({ request }) => !('serializable' in request && request.serializable))
  const isLinearizable = checkHistoryAndWatches(linearizableRequests, watches, HISTORY_STEP_BUDGET).verdict === 'valid'
  return { at, property: isLinearizable ? 'serializable-reads' : 'linearizability', sentence: message }
}
