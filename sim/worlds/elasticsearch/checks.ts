/** Sends the periodic checks between the master and its followers. A node's mode says which kind it sends. */
import type { Kernel } from '../../kernel/world.ts'
import { Mode, type ElasticState, type NodeState, type PeerCheck } from './state.ts'
import { send } from './transport.ts'
import { ScheduledKind, schedule, type CheckId } from './scheduled.ts'

/** cluster.fault_detection.{leader_check,follower_check}.{interval,timeout,retry_count}; µs. */
export const CHECK_SETTINGS = { interval: 1_000_000, timeout: 10_000_000, retries: 3 }

export function startFollowerChecks(
  state: ElasticState,
  kernel: Kernel,
  leader: NodeState,
  nodes: readonly number[],
): void {
  leader.checks = leader.checks.filter(c => nodes.includes(c.node))
  for (const node of nodes) {
    if (node === leader.index || leader.checks.some(c => c.node === node)) continue
    const check = { node, seq: 0, failureCount: 0 }
    leader.checks = [...leader.checks, check]
    sendCheck(state, kernel, leader, check)
  }
}

export function startLeaderCheck(kernel: Kernel, node: NodeState, leader: number): void {
  const check = { node: leader, seq: (node.checks.at(0)?.seq ?? 0) + 1, failureCount: 0 }
  node.checks = [check]
  scheduleCheck(kernel, node, check, 'CheckNext')
}

/** Schedules `owner`'s next check of a peer, or the timeout of the one just sent. */
export function scheduleCheck(
  kernel: Kernel,
  owner: NodeState,
  { node, seq }: PeerCheck,
  kind: 'CheckNext' | 'CheckTimeout',
): void {
  const delay = kind === 'CheckNext' ? CHECK_SETTINGS.interval : CHECK_SETTINGS.timeout
  schedule(kernel, delay, ScheduledKind[kind], owner.index, { node, seq, term: owner.term, mode: owner.mode })
}

function sendCheck(state: ElasticState, kernel: Kernel, owner: NodeState, check: PeerCheck): void {
  check.seq++
  const name = owner.mode === Mode.Leader ? 'FollowerCheck' : 'LeaderCheck'
  send(state, kernel, owner.index, check.node, name, { term: owner.term, seq: check.seq })
  scheduleCheck(kernel, owner, check, 'CheckTimeout')
}

/** The running check, or undefined if the timer or the response is stale. */
export function currentCheck(owner: NodeState, { node, seq, term, mode }: CheckId): PeerCheck | undefined {
  if (owner.term !== term || owner.mode !== mode) return undefined
  return owner.checks.find(c => c.node === node && c.seq === seq)
}

export function handleCheckNext(state: ElasticState, kernel: Kernel, owner: NodeState, id: CheckId): void {
  const check = currentCheck(owner, id)
  if (check) sendCheck(state, kernel, owner, check)
}
