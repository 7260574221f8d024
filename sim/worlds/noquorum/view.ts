/**
 * Converts the state of the store without quorum into the data that the etcd diagram draws. Primaries appear as
 * leaders, and Raft-only fields get neutral values. `note` warns the audience that this is not etcd.
 */
import { linkViews } from '../../topology/view.ts'
import { isLostInTransit, siteNameOf } from '../../kernel/network.ts'
import type { Kernel } from '../../kernel/world.ts'
import { requestLabel, SHORT_NOT_ETCD_WARNING } from './events.ts'
import { isNewer } from './member.ts'
import { HEARTBEAT_INTERVAL, memberById, networkAddressOf, type Member, type Request, type State } from './state.ts'
import { ScheduledKind, pendingEntries } from './scheduled.ts'
import type { MemberView, MessageView, RequestView, View } from './view-types.ts'

/** Only the latest log entries of each member, and the latest requests of each client, are shown. */
const MAX_LOG_ENTRIES = 8
const MAX_REQUESTS = 24
/** A client gives up after this long, like etcdctl, µs. Only a message lost in a cut leaves it without an answer. */
const REQUEST_TIMEOUT = 5_000_000

export function view(state: State, kernel: Kernel): View {
  const { network, members, clients } = state
  return {
    note: SHORT_NOT_ETCD_WARNING,
    sites: network.sites,
    members: members.map(m => memberView(state, kernel, m)),
    messages: messageViews(state, kernel),
    links: linkViews(network, members.length),
    clients: clients.map(({ name, networkAddress, memberIds }, i) => {
      const clientRequests = state.requests.filter(r => r.clientIndex === i)
      const ok = clientRequests.filter(r => r.answeredAt >= 0).length
      return {
        name,
        site: siteNameOf(state.network, networkAddress),
        endpoints: memberIds.map(id => members[id - 1].name),
        stopped: false,
        requests: clientRequests.slice(-MAX_REQUESTS).map(r => requestView(state, kernel, r)),
        ok,
        ended: ok + clientRequests.filter(r => hasTimedOut(kernel, r)).length,
        total: clientRequests.length,
      }
    }),
    consoles: [],
    voters: members.map(m => m.name),
    learners: [],
    quorum: 1,
    electionTimeout: 0,
    // Always writable: writes `can` succeed now, and `could` for all `of` the elapsed time.
    served: { can: true, since: 0, could: kernel.now, of: kernel.now },
  }
}

function memberView(state: State, { now }: Kernel, m: Member): MemberView {
  const lastIndex = m.log.length
  return {
    name: m.name,
    site: siteNameOf(state.network, networkAddressOf(m.id)),
    status: 'up',
    standing: 'voter',
    hasData: true,
    role: m.isPrimary ? 'leader' : 'follower',
    term: m.epoch,
    vote: '',
    leader: m.isPrimary ? m.name : (state.members[m.primaryId - 1]?.name ?? ''),
    commit: lastIndex,
    applied: lastIndex,
    firstIndex: 1,
    lastIndex,
    progress: [],
    log: m.log
      .map((entry, i) => ({
        index: i + 1,
        term: entry.epoch,
        label: `${entry.key}=${entry.value}`,
        write: true as const,
        durable: true,
        // An entry that arrived after a newer write to its key is drawn as uncommitted.
        committed: !m.log.slice(0, i).some(earlier => earlier.key === entry.key && isNewer(earlier, entry)),
      }))
      .slice(-MAX_LOG_ENTRIES),
    votes: { granted: 0, refused: 0, needed: 1 },
    elapsed: m.isPrimary ? 0 : Math.floor((now - m.primaryHeardAt) / HEARTBEAT_INTERVAL),
    timeout: Math.ceil(m.failoverTimeout / HEARTBEAT_INTERVAL),
    tick: { phase: m.primaryHeardAt, period: HEARTBEAT_INTERVAL },
    writing: false,
    fsync: 0,
    store: [...m.store].map(([key, { value }]) => [key, value]),
  }
}

/** The messages in flight. A `doomed` one will be lost to a link cut. */
function messageViews(state: State, kernel: Kernel): MessageView[] {
  const defaults = { term: 0, entries: 0, commit: 0, index: 0, refused: false, label: '' }
  return pendingEntries(kernel.queue).flatMap((scheduled): MessageView[] => {
    const common = { ...defaults, id: scheduled.seq, arrivesAt: scheduled.at }
    if (scheduled.kind === ScheduledKind.Message) {
      const { from, to, message, sentAt } = scheduled.body
      const label =
        message.kind === 'write'
          ? `${message.entry.key}=${message.entry.value}`
          : message.kind === 'state'
            ? 'état'
            : ''
      const receiver = memberById(state, to)
      const isRoutine = message.kind === 'beat' && !(receiver.isPrimary && message.epoch > receiver.epoch)
      const newest = message.kind === 'state' && message.entries.toSorted((a, b) => a.writtenAt - b.writtenAt).at(-1)
      return [
        {
          ...common,
          from: memberById(state, from).name,
          to: receiver.name,
          type: message.kind === 'beat' ? 'MsgHeartbeat' : 'MsgApp',
          term: message.epoch,
          entries: message.kind === 'beat' ? 0 : 1,
          label,
          ...(newest && { write: `${newest.key}=${newest.value}` }),
          significance: isRoutine ? 'routine' : 'notable',
          sentAt,
          doomed: isLostInTransit(state.network, networkAddressOf(from), networkAddressOf(to), sentAt),
        },
      ]
    }
    if (scheduled.kind !== ScheduledKind.Request && scheduled.kind !== ScheduledKind.Answer) return []
    const { requestId, memberId, route, sentAt } = scheduled.body
    const client = state.clients[state.requests[requestId].clientIndex]
    const isRequest = scheduled.kind === ScheduledKind.Request
    const member = memberById(state, memberId)
    const [sender, receiver] = isRequest ? [client, member] : [member, client]
    return [
      {
        ...common,
        from: sender.name,
        to: receiver.name,
        type: isRequest ? 'request' : 'answer',
        label: requestLabel(state, requestId),
        sentAt,
        doomed: isLostInTransit(state.network, ...route, sentAt),
      },
    ]
  })
}

/** Whether a write was discarded everywhere, in favour of a newer one whose primary had not seen it. */
function isLost({ members }: State, requestId: number): boolean {
  const isStillServed = members.some(({ store }) => [...store.values()].some(entry => entry.requestId === requestId))
  if (isStillServed) return false
  return members.some(({ id, log }) => {
    // Looks for a member that had itself accepted a newer write to the key before this one reached its log.
    const logIndex = log.findIndex(entry => entry.requestId === requestId)
    return log
      .slice(0, Math.max(0, logIndex))
      .some(earlier => earlier.primaryId === id && earlier.key === log[logIndex].key && isNewer(earlier, log[logIndex]))
  })
}

const hasTimedOut = ({ now }: Kernel, r: Request) => r.answeredAt < 0 && now >= r.sentAt + REQUEST_TIMEOUT

function requestView(state: State, kernel: Kernel, r: Request): RequestView {
  const label = r.value === null && r.answeredAt >= 0 ? `${r.key} → ${r.foundValue ?? '∅'}` : requestLabel(state, r.id)
  return {
    id: r.id,
    label,
    call: r.value === null ? { kind: 'range', key: r.key } : { kind: 'put', key: r.key, value: r.value },
    ...(typeof r.foundValue === 'string' && { found: r.foundValue }),
    member: state.members[r.memberId - 1]?.name ?? '',
    sentAt: r.sentAt,
    answeredAt: r.answeredAt,
    outcome: r.answeredAt >= 0 ? 'ok' : 'waiting',
    ...(isLost(state, r.id) ? { lost: true } : {}),
    ended: 'none',
    error: '',
    ...(hasTimedOut(kernel, r) && {
      answeredAt: r.sentAt + REQUEST_TIMEOUT,
      outcome: 'unknown',
      ended: 'deadline',
    }),
  }
}
