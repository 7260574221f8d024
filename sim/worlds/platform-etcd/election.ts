/** What the platform's scene draws of etcd's elections, and the time that playback gives them. */
import { readFields } from '../../kernel/event-table.ts'
import { toNestedEntry } from '../../kernel/nest.ts'
import type { Kernel, SlowMotion } from '../../kernel/world.ts'
import { MsgType, Role } from '../../raft/index.ts'
import { Code, EVENTS } from '../etcd/events/index.ts'
import { isDelivery, routeOf } from '../etcd/member/route.ts'
import { pendingEntries, type Scheduled } from '../etcd/scheduled.ts'
import type { VoteMessageView } from '../platform/view.ts'
import type { PlatformEtcdState } from './sync.ts'

const REQUEST_MS = 1_000
const ANSWER_MS = 1_500
const NEW_LEADER_MS = 500

export function electionViewOf(state: PlatformEtcdState, kernel: Kernel) {
  const counts = state.store.members.flatMap(({ node }) =>
    node?.role === Role.Candidate ? [Math.max(1, node.votes.filter(vote => vote === 1).length)] : [],
  )
  return { candidateVotes: Math.max(0, ...counts), voteMessages: voteMessagesOf(state, kernel) }
}

function voteMessagesOf({ store, storeOffsets }: PlatformEtcdState, kernel: Kernel): VoteMessageView[] {
  return pendingEntries(kernel.queue).flatMap(entry => {
    const delivery = toNestedEntry(storeOffsets, entry) as Scheduled | null
    if (!delivery || !isDelivery(delivery) || 'request' in delivery.body) return []
    const { type, reject } = delivery.body
    if (type !== MsgType.Vote && type !== MsgType.VoteResp) return []
    const { from, to, sentAt, willBeLost } = routeOf(store, delivery)
    const answer = reject ? 'refused' : 'granted'
    return willBeLost
      ? []
      : [{ kind: type === MsgType.Vote ? 'request' : answer, from, to, sentAt, arrivesAt: entry.at }]
  })
}

/** Pre-votes take no time: they are not drawn, and a minority repeats them for ever. `code` is etcd's own. */
export function electionSlowMotionOf(code: number, fields: ArrayLike<number>): SlowMotion | null {
  if (code === Code.RoleChanged && readFields(EVENTS['role-changed'], fields).to === Role.Leader)
    return { virtualDuration: 0, playbackMs: NEW_LEADER_MS }
  if (code !== Code.MessageSent) return null
  const { message, delay } = readFields(EVENTS['message-sent'], fields)
  if (message === MsgType.Vote) return { virtualDuration: delay, playbackMs: REQUEST_MS }
  return message === MsgType.VoteResp ? { virtualDuration: delay, playbackMs: ANSWER_MS } : null
}
