/** What an etcd cluster keeps sending while nothing changes: a leader's heartbeats, a lone candidate's calls. */
import type { EtcdView, MemberView } from '../../../sim/ui/etcd.ts'
import { phaseMsOf, type Flow } from '../kit/flow.ts'
import { lengthOf, type Point } from '../kit/layout.ts'
import type { SteadyMessage } from '../kit/raft-flows.ts'
import { isBlocked } from '../topology/labels.ts'
import { linksOfKind } from './links.ts'
import { isCandidate, isLeader } from './roles.ts'
import { hasQuorum, votersOf } from './tally.ts'

/** Far slower than etcd's ten heartbeats a second, so that one can talk over them. */
const PERIODS_MS = { MsgHeartbeat: 1_600, MsgVote: 3_000 }
/** Canvas units per second. Calls along one lane travel as one, so that none covers another. */
const CALL_SPEED = 220
const MIN_LINGER_MS = 600
/** The share of a ring that drains between two heartbeats. */
const DRAIN_PER_HEARTBEAT = 0.2

/**
 * Heartbeats to a stopped member are left out: they would change nothing, and hide that it is gone. So are the
 * unanswered calls of a candidate that a cut also stops, so that the cut stands out.
 */
export function steadyMessagesOf(view: EtcdView): SteadyMessage[] {
  const messages = view.members.flatMap(sender =>
    view.members.flatMap((receiver): SteadyMessage[] => {
      if (receiver === sender) return []
      const ends = { from: sender.name, to: receiver.name }
      const isCut = isBlocked(linksOfKind(view, 'member'), ends.from, ends.to)
      const fate = isCut ? 'blocked' : receiver.status === 'up' ? 'delivered' : 'unanswered'
      const isVoter = votersOf(view, sender).includes(receiver.name)
      if (isLeader(sender) && receiver.status === 'up' && (isVoter || view.learners.includes(receiver.name)))
        return fate === 'blocked' || receiver.leader === sender.name ? [{ ...ends, type: 'MsgHeartbeat', fate }] : []
      const callsInVain = isCandidate(sender) && isVoter && fate !== 'delivered' && !hasQuorum(view, sender)
      return callsInVain ? [{ ...ends, type: 'MsgVote', fate }] : []
    }),
  )
  const isStopped = (sender: string) => messages.some(({ from, fate }) => from === sender && fate === 'blocked')
  return messages.filter(({ from, fate }) => fate !== 'unanswered' || !isStopped(from))
}

/** Milliseconds then take seconds on screen, so a heartbeat has no place there. A vain election does not count. */
export const isMidExchange = (view: EtcdView) =>
  view.messages.some(({ significance }) => significance !== 'routine') ||
  view.members.some(m => m.status === 'up' && m.writing && (!isCandidate(m) || hasQuorum(view, m)))

/** A majority has no leader, which cannot last: nothing is steady. */
export const isElectionDue = (view: EtcdView) =>
  !view.served.can && view.members.some(m => m.status === 'up' && hasQuorum(view, m))

/** A heartbeat arrives as the next one leaves. What is lost stays a moment where it ends. */
export function flowOf({ type, fate }: SteadyMessage, route: readonly Point[], callSpeed = CALL_SPEED): Flow {
  const periodMs = PERIODS_MS[type]
  const length = Math.max(1, lengthOf(route))
  const heartbeatMs = fate === 'delivered' ? periodMs : 0.6 * periodMs
  const tripMs = type === 'MsgVote' ? 1_000 * Math.max(1, length / callSpeed) : heartbeatMs
  const lingerMs = fate === 'delivered' ? 0 : Math.max(MIN_LINGER_MS, periodMs - tripMs)
  return { route, periodMs, speed: (1_000 * length) / tripMs, lingerMs }
}

/** What is left of a ring that each heartbeat refills on arrival, or that each call restarts. */
export function steadyTimerAt(type: SteadyMessage['type'], nowMs: number | null): number {
  const periodMs = PERIODS_MS[type]
  const drain = type === 'MsgHeartbeat' ? DRAIN_PER_HEARTBEAT : 1
  return 1 - drain * (nowMs === null ? 0.5 : phaseMsOf({ periodMs }, nowMs) / periodMs)
}

/** What is left of a member's election timeout at time `at`, µs, from 1 to 0. */
export function timerAt({ elapsed, timeout, tick }: MemberView, at: number): number {
  const sinceTick = tick ? Math.max(0, ((at - tick.phase) % tick.period) / tick.period) : 0
  return Math.max(0, 1 - (elapsed + sinceTick) / timeout)
}
