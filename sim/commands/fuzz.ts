/**
 * The `fuzz` command: applies seeded random faults and requests to a world while checking its invariants. On a
 * violation, it shrinks the actions to those needed to reproduce it.
 */
import { runChecked, createMonitor } from '../check/properties.ts'
import { shrink } from '../check/shrink.ts'
import type { FuzzFinding, FuzzAction, FuzzCaseGenerator, RunnableFuzzCase, CheckedRunner } from '../kernel/fuzz.ts'
import type { WorldWithInvariants } from '../kernel/world.ts'
import type { WorldId } from '../run/worlds.ts'
import { loadWorldWithInvariants, TOOLING } from './tooling.ts'

/** Checks all invariants, or only the given one, after every event. It is stateful: create one per fuzz case. */
export function createCheckedRunner(world: WorldWithInvariants, onlyInvariantId?: string): CheckedRunner {
  const monitor = createMonitor(
    onlyInvariantId === undefined
      ? world
      : { ...world, invariants: world.invariants.filter(({ id }) => id === onlyInvariantId) },
  )
  return (engine, until) => {
    const [violation] = runChecked(engine, until, monitor).violations
    return violation ? { at: violation.at, property: violation.invariant, sentence: violation.sentence } : null
  }
}

export async function loadFuzzer(id: WorldId): Promise<FuzzCaseGenerator> {
  return TOOLING[id].loadFuzzer(await loadWorldWithInvariants(id), createCheckedRunner)
}

/** The command that reproduces a fuzz case. etcd is the default world. */
export function replayCommand(world: string, seed: number, seconds: number, commandPrefix: string): string {
  return `${commandPrefix} fuzz${world === 'etcd' ? '' : ` --world ${world}`} --seeds ${seed}..${seed} --seconds ${seconds}`
}

/** Run budget for each shrinking pass: faults, then client requests. */
const SHRINK_RUNS = 150

/** etcd client requests are numerous, so they are shrunk last. */
const isClientRequest = ({ action }: FuzzAction) => action.type === 'ask'

export function shrinkFuzzCase(
  { actions, play }: RunnableFuzzCase,
  { property, atMs }: FuzzFinding,
): readonly FuzzAction[] {
  const fails = (subset: readonly FuzzAction[]) => play(subset).finding?.property === property
  const sortByTime = (subset: readonly FuzzAction[]) => subset.toSorted((a, b) => a.at - b.at)
  const actionsUntilFailure = actions.filter(({ at }) => at <= atMs * 1_000)
  // Later actions may still matter: an assertion failure has no instant, and some checks run only at the end.
  const failingActions = fails(actionsUntilFailure) ? actionsUntilFailure : actions
  const clientRequests = failingActions.filter(isClientRequest)
  const faults = shrink(
    failingActions.filter(action => !isClientRequest(action)),
    subset => fails(sortByTime([...subset, ...clientRequests])),
    SHRINK_RUNS,
  )
  const requests = shrink(clientRequests, subset => fails(sortByTime([...faults, ...subset])), SHRINK_RUNS)
  return sortByTime([...faults, ...requests])
}
