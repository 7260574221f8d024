/**
 * Steers the next election towards a chosen winner or a split vote, without bypassing Raft. A `nudge` action only sets
 * the members' randomized election timeouts (within etcd's range: raft.go resetRandomizedElectionTimeout) and their
 * tick phases; the protocol does the rest.
 *
 * Candidate nudges are simulated on a copy of the cluster, and only one that works is returned.
 */
import { ProcessStatus } from '../../kernel/process.ts'
import {
  restoreKeyframe,
  saveKeyframe,
  stepEngine,
  recordEvent,
  type Engine,
  type Kernel,
  type Refusal,
  type Goal,
} from '../../kernel/world.ts'
import { promotable, Role, type RaftNode } from '../../raft/index.ts'
import { Code } from './events/index.ts'
import { tickPeriod } from './member/member.ts'
import type { EtcdState, Member } from './state.ts'
import { refuse } from '../../kernel/refusals.ts'

export interface ElectionTimer {
  readonly member: string
  /** Its election timeout, in ticks: one to two times --election-timeout. */
  readonly ticks: number
  /** Shift of the member's tick phase, µs; less than one tick. */
  readonly later: number
}

export interface Nudge {
  readonly type: 'nudge'
  readonly timers: readonly ElectionTimer[]
}

/** How long a trial waits for the election, µs. */
const TRIAL_TIMEOUT = 6_000_000

/** Sets the timers, or refuses and changes nothing. */
export function setElectionTimers(state: EtcdState, kernel: Kernel, { timers }: Nudge): Refusal | null {
  const { electionTicks } = state.settings
  for (const { member: name, ticks, later: phaseShift } of timers) {
    const member = state.members.find(m => m.name === name)
    if (!member) return refuse('unknown-member', name)
    if (!member.node || member.node.role === Role.Leader || !promotable(member.node)) return refuse('no-timer', name)
    if (ticks < electionTicks || ticks >= 2 * electionTicks || phaseShift >= tickPeriod(state, member))
      return refuse('no-such-draw', name)
  }
  for (const { member: name, ticks, later: phaseShift } of timers) {
    const member = state.members.find(m => m.name === name) as Member
    member.node!.randomizedElectionTimeout = ticks
    member.tickPhase += phaseShift
    recordEvent(kernel, Code.Nudged, member.id, ticks, phaseShift)
  }
  return null
}

/**
 * Finds a nudge that achieves the goal, or null. Goals: `wins` (`member` wins the next election) and `split` (the next
 * term has several candidates and no leader).
 */
export function actionForGoal(engine: Engine<EtcdState>, goal: Goal): Nudge | null {
  const { state, kernel } = engine
  const eligibleMembers = state.members.filter(
    m =>
      m.node !== null &&
      m.node.role !== Role.Leader &&
      promotable(m.node) &&
      kernel.processes[m.id - 1].status === ProcessStatus.Up,
  )
  const plans =
    goal.verb === 'wins'
      ? winningPlans(state, eligibleMembers, goal.member)
      : goal.verb === 'split'
        ? splitVotePlans(engine, eligibleMembers)
        : []
  const keyframe = saveKeyframe(engine)
  for (const timers of plans) {
    const action: Nudge = { type: 'nudge', timers }
    const trial = restoreKeyframe(engine.world, keyframe, 4_096) as Engine<EtcdState>
    if (setElectionTimers(trial.state, trial.kernel, action) === null && reachesGoal(trial, goal)) return action
  }
  return null
}

/**
 * Gives the winner a short timeout and the others the longest. The minimum does not always work: members that heard
 * from the leader less than ten ticks ago ignore vote requests.
 */
function winningPlans(
  state: EtcdState,
  eligibleMembers: readonly Member[],
  name: string | undefined,
): ElectionTimer[][] {
  const { electionTicks } = state.settings
  if (!eligibleMembers.some(m => m.name === name)) return []
  // Ticks added to the winner's minimum timeout, in the order in which they are tried.
  return [2, 1, 0, 3].map(extraTicks =>
    eligibleMembers.map(m => ({
      member: m.name,
      ticks: Math.min(m.name === name ? electionTicks + extraTicks : Infinity, 2 * electionTicks - 1),
      later: 0,
    })),
  )
}

/**
 * Makes two members time out at the same instant, and gives the others the longest timeout. For each pair, shifts the
 * ticks of `first` onto those of `second`, then lists a few timeouts around the tick on which both would expire.
 */
function splitVotePlans({ state, kernel }: Engine<EtcdState>, eligibleMembers: readonly Member[]): ElectionTimer[][] {
  const { electionTicks } = state.settings
  const plans: ElectionTimer[][] = []
  for (const first of eligibleMembers) {
    for (const second of eligibleMembers) {
      if (first.id >= second.id) continue
      const period = tickPeriod(state, first)
      // `first` ticks at its old phase once more, then together with `second`.
      const [firstTickDelay, secondTickDelay] = [first, second].map(
        m => period - ((((kernel.now - m.tickPhase) % period) + period) % period),
      )
      const phaseShift = (((secondTickDelay - firstTickDelay) % period) + period) % period
      const secondTicksUntilAligned = secondTickDelay > firstTickDelay ? 1 : 2
      const [firstElapsedTicks, secondElapsedTicks] = [
        (first.node as RaftNode).electionElapsed + 2,
        (second.node as RaftNode).electionElapsed + secondTicksUntilAligned,
      ]
      const minExtraTicks = Math.max(0, electionTicks - firstElapsedTicks, electionTicks - secondElapsedTicks)
      const otherTimers = eligibleMembers
        .filter(m => m !== first && m !== second)
        .map(m => ({ member: m.name, ticks: 2 * electionTicks - 1, later: 0 }))
      for (let extraTicks = minExtraTicks; extraTicks < minExtraTicks + 4; extraTicks++) {
        for (const shift of [-1, 0, 1]) {
          plans.push([
            { member: first.name, ticks: firstElapsedTicks + extraTicks + shift, later: phaseShift },
            { member: second.name, ticks: secondElapsedTicks + extraTicks, later: 0 },
            ...otherTimers,
          ])
        }
      }
    }
  }
  return plans
}

/** Runs the copy until the next term is decided, and returns whether the goal was met. */
function reachesGoal({ world, state, kernel }: Engine<EtcdState>, goal: Goal): boolean {
  const engine = { world, state, kernel }
  const term = Math.max(...state.members.map(m => m.node?.term ?? 0))
  const isNewLeader = (m: Member) => m.node?.role === Role.Leader && m.node.term > term
  const until = kernel.now + TRIAL_TIMEOUT
  let candidateCount = 0
  while (stepEngine(engine, until)) {
    const leader = state.members.find(isNewLeader)
    const membersInNextTerm = state.members.filter(m => m.node?.term === term + 1)
    candidateCount = Math.max(candidateCount, membersInNextTerm.filter(m => m.node?.role === Role.Candidate).length)
    if (leader?.node?.term === term + 1) return goal.verb === 'wins' && leader.name === goal.member
    if (state.members.some(m => (m.node?.term ?? 0) > term + 1)) return goal.verb === 'split' && candidateCount > 1
  }
  return false
}
