/** Chooses what moves in the etcd scene: the messages of an exchange, or else the steady flows, and the timers. */
import { computed, type Ref } from 'vue'
import type { EtcdView, MemberView } from '../../../sim/ui/etcd.ts'
import { useFlowClock } from '../kit/flow-clock.ts'
import type { SceneProps } from '../kit/props.ts'
import { CALL_TEXT, HEART_SIZE, type SteadyMessage } from '../kit/raft-flows.ts'
import { matchesMessageMode } from '../message-filter.ts'
import { stableComputed } from '../stable.ts'
import { pillSizeOf, placeMessages } from './flights.ts'
import type { Layout } from './layout.ts'
import { crossesPartition, isSiteTrafficBlocked } from './links.ts'
import { flowOf, isElectionDue, isMidExchange, steadyMessagesOf, steadyTimerAt, timerAt } from './steady-flows.ts'
import { isCandidate, isLeader } from './roles.ts'
import { hasQuorum } from './tally.ts'
import { tripOf } from './trips.ts'

/** The share of an election timeout that is left, or the steady flow that it follows. */
export type Timer = number | SteadyMessage['type']

/** Of the gold around a member. */
const HALO_WIDTH = 16

export function useTraffic(
  props: () => Omit<SceneProps, 'interactive'> & { readonly view: EtcdView },
  layout: Readonly<Ref<Layout>>,
) {
  const clock = useFlowClock()
  /** Between two cues, a pause or the lab's details show the very messages in flight, which a user can then act on. */
  const isExact = computed(() => !props().focus && (props().detail === true || clock.value === null))
  const isWanted = (message: Parameters<typeof matchesMessageMode>[1]) => matchesMessageMode(props().messages, message)
  const isStopped = (name: string) => props().view.members.some(m => m.name === name && m.status !== 'up')

  const placedMessages = computed(() => {
    const { view, at, detail } = props()
    // Playback pauses on the instant of a cause, which must be seen before the messages that it sends.
    const shown = view.messages.filter(
      m =>
        isExact.value ||
        detail ||
        (m.significance !== 'routine' && (m.sentAt < at || props().focus) && !isStopped(m.from)),
    )
    return placeMessages(view, shown.filter(isWanted), layout.value, at, detail)
  })

  const steadyMessages = stableComputed(() => steadyMessagesOf(props().view))
  const flowingMessages = stableComputed(() => {
    if (isExact.value || isMidExchange(props().view)) return []
    if (props().focus && isElectionDue(props().view)) return []
    // While the run plays, it sends its own calls, except into a cut.
    return steadyMessages.value.filter(message => isWanted(message) && (props().focus || message.fate !== 'unanswered'))
  })
  /** Changes far less often than the view, and so do the routes. */
  const routedView = computed<{ key: string; view: EtcdView }>(previous => {
    const { view } = props()
    const key = [view.links.map(({ cut }) => cut), view.members.map(isLeader)].join()
    return previous?.key === key ? previous : { key, view }
  })
  const highlighted = stableComputed(() => (layout.value.hasLogs ? [] : (props().focus ?? [])))
  const flows = computed(() =>
    flowingMessages.value.flatMap(message => {
      const size = message.type === 'MsgVote' ? pillSizeOf(CALL_TEXT) : { width: HEART_SIZE, height: HEART_SIZE }
      const clearance = [message.from, message.to].some(end => highlighted.value.includes(end)) ? HALO_WIDTH : 0
      const room = { ...size, height: size.height + 2 * clearance }
      const { travelled, trail } = tripOf(routedView.value.view, layout.value, firstToSameCut(message), room)!
      // A member that is walled in has no room for a message, which would hide the cross.
      if (message.fate === 'blocked' && trail.length === 1) return []
      // The path of a call would then read as the heartbeat's, going on through the cut.
      const meetsHeartbeat = flowingMessages.value.some(m => m.type !== message.type && m.to === message.from)
      const hasTrail =
        message.type !== 'MsgVote' || !meetsHeartbeat || !crossesPartition(routedView.value.view, message)
      const highestEnd = Math.min(layout.value.members[message.from].y, layout.value.members[message.to].y)
      const leavesLane = travelled.some(({ y }) => y > highestEnd)
      return { message, trail: hasTrail ? trail : undefined, flow: flowOf(message, travelled), small: leavesLane }
    }),
  )

  /** The messages that one cut between sites stops share a route, so that none shows from under another. */
  function firstToSameCut(message: SteadyMessage): SteadyMessage {
    const siteOf = (name: string) => layout.value.members[name].site
    if (!isSiteTrafficBlocked(routedView.value.view, siteOf(message.from), siteOf(message.to))) return message
    return flowingMessages.value.find(({ from, to }) => from === message.from && siteOf(to) === siteOf(message.to))!
  }

  function timerOf(member: MemberView): Timer | undefined {
    const { view, at, focus } = props()
    const { name, status, standing } = member
    if (status !== 'up' || standing !== 'voter' || isLeader(member) || view.learners.includes(name)) return undefined
    if (isExact.value) return timerAt(member, at)
    if (isCandidate(member) && hasQuorum(view, member)) return undefined
    const isHeard = ({ to, fate }: SteadyMessage) => to === name && fate === 'delivered'
    if (flowingMessages.value.some(isHeard)) return 'MsgHeartbeat'
    if (steadyMessages.value.some(isHeard)) return steadyTimerAt('MsgHeartbeat', null)
    if (!focus || flowingMessages.value.length === 0) return timerAt(member, at)
    // Beside moving heartbeats, a frozen ring would say that silence has no effect.
    return flowingMessages.value.some(({ from }) => from === name) ? 'MsgVote' : undefined
  }

  return { placedMessages, flows, timerOf }
}
