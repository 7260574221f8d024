/** Describes what the clients of an etcd cluster get: the response to each request, and the overall consequence. */
import { plural } from '../../../sim/ui/numbers.ts'
import { majorityOf, type ClientView, type EtcdView, type MemberView, type RequestView } from '../../../sim/ui/etcd.ts'
import type { IconName } from '../../../core/drawing/icon-names.ts'
import { linkName } from '../../../core/drawing/link-name.ts'
import type { Tone } from '../../../core/drawing/tones.ts'
import type { Loss } from '../renderer.ts'
import { NORMAL_WAIT_MICROS } from '../serving-verdict.ts'
import { areSitesLinked } from './links.ts'
import { isLeader } from './roles.ts'
import { hasQuorum, reachableVoters, type Tally } from './tally.ts'
import { isKubectl, isSiteLost, lastActivityAt, formatKeyValue } from './labels.ts'
import { logLinesOf } from './log-lines.ts'

export interface ClientRequest {
  readonly client: ClientView
  readonly request: RequestView
}

/** What the cluster's state means for its users, such as « écritures bloquées ». */
export interface Consequence {
  readonly text: string
  readonly tone: Tone
  readonly icon: IconName
  /** It reports a write that is gone for good. */
  readonly isLoss?: true
}

const COMMITTED = 'écriture commitée'
const WRITABLE = 'on peut écrire'
const REFUSED = 'demande refusée'
const NO_ANSWER = 'sans réponse'

/** `word` is shown on slides, and `mark` after the request in the detailed view. `local` is a serializable read. */
const RESPONSES = {
  ok: { word: 'OK', mark: '✓', tone: 'good' },
  waiting: { word: 'attend…', mark: '…', tone: 'warning' },
  unknown: { word: 'erreur', mark: '?', tone: 'bad' },
  failed: { word: 'refusé', mark: '✕', tone: 'bad' },
  lost: { word: 'perdue', mark: 'perdue', tone: 'bad' },
  stale: { word: 'périmée', mark: 'périmée', tone: 'bad' },
  local: { word: 'à jour ?', mark: 'copie', tone: 'warning' },
  watching: { word: 'surveille', mark: '', tone: 'quiet' },
  notified: { word: 'prévenu', mark: 'vu', tone: 'good' },
} as const

export function responseTo(request: RequestView) {
  const kind = responseKind(request)
  // A client that got no OK cannot know that its write is lost, so a slide shows what it saw.
  const { word } = RESPONSES[kind === 'lost' && request.outcome !== 'ok' ? request.outcome : kind]
  return { kind, ...RESPONSES[kind], word }
}

function responseKind({
  lost,
  stale,
  instead: missedValue,
  kind,
  seen,
  alone: isSerializable,
  outcome,
  ended,
}: RequestView): keyof typeof RESPONSES {
  if (lost) return 'lost'
  if (stale || missedValue !== undefined) return 'stale'
  if (kind === 'watch') return seen ? 'notified' : 'watching'
  // A read changes nothing, so the simulator counts its timeout as a plain failure. Nobody refused it.
  if (outcome === 'failed' && ended === 'deadline') return 'unknown'
  return isSerializable && outcome === 'ok' ? 'local' : outcome
}

const senderOf = ({ clients }: EtcdView, { id }: RequestView) => clients.find(c => c.requests.some(r => r.id === id))!
export const isOff = ({ members }: EtcdView, { site, stopped }: ClientView) => stopped || isSiteLost(members, site)

/** A client keeps to the first endpoint that accepts its connection, even if that member has no quorum. */
function canWrite(view: EtcdView, { site, endpoints }: ClientView): boolean {
  const candidates = endpoints.flatMap(endpoint => view.members.filter(({ name }) => name === endpoint))
  const member = candidates.find(m => m.status !== 'down' && areSitesLinked(view, site, m.site))
  return view.members.some(m => isLeader(m) && hasQuorum(view, m) && reachableVoters(view, m).includes(member!))
}

/** Whether `request` comes from a client that is now off, or had a success that its client could no longer get. */
export function predatesFailure(view: EtcdView, request: RequestView): boolean {
  if (request.lost) return false
  const [client, server] = [senderOf(view, request), view.members.find(({ name }) => name === request.member)]
  if (isOff(view, client)) return true
  if (request.outcome !== 'ok' || !server) return false
  if (isSiteLost(view.members, server.site)) return true
  if (!view.served.can) return request.answeredAt < view.served.since
  // A backup is still there once its member is stopped, and a member that runs can always read its own store.
  const needsNoQuorum = request.call.kind === 'snapshot-save' || (request.alone && server.status === 'up')
  if (needsNoQuorum) return !areSitesLinked(view, client.site, server.site)
  return !canWrite(view, client) && !canWrite(view, { ...client, endpoints: [server.name] })
}

/** Whether a response would mislead: a success from before a failure, or a failure from before the recovery. */
export function isOutdated(view: EtcdView, request: RequestView): boolean {
  const isFailure = ['unknown', 'failed', 'local'].includes(responseKind(request))
  return predatesFailure(view, request) || (isFailure && view.served.can && request.answeredAt < view.served.since)
}

/** A client's most recently sent or answered requests, oldest first. */
export const latestRequests = ({ requests }: ClientView, count: number) =>
  requests.toSorted((a, b) => lastActivityAt(a) - lastActivityAt(b) || a.id - b.id).slice(-count)

/** The latest request of the highlighted clients (those named in `focus`), or of all clients if none is highlighted. */
export function latestClientRequest(
  { clients }: EtcdView,
  focus?: readonly string[] | null,
): ClientRequest | undefined {
  const highlightedClients = clients.filter(client => focus?.includes(client.name))
  return (highlightedClients.length > 0 ? highlightedClients : clients)
    .flatMap(client => latestRequests(client, 1).map(request => ({ client, request })))
    .sort((a, b) => lastActivityAt(a.request) - lastActivityAt(b.request))
    .at(-1)
}

/** Returns the most serious problem of the cluster or of `request`, the one on display. Otherwise reports success. */
function consequenceOf(view: EtcdView, request?: RequestView): Consequence {
  const badConsequence = (text: string, icon: IconName = 'smiley-sad'): Consequence => ({ text, tone: 'bad', icon })
  const kind = request && responseKind(request)
  if (request?.lost) return { ...badConsequence(`${formatKeyValue(request.label)} perdue`), isLoss: true }
  if (hasTwoTruths(view)) return badConsequence('deux vérités', 'warning')
  if (isSplitBrain(view)) return badConsequence('deux leaders', 'warning')
  if (kind === 'stale') return badConsequence('lecture périmée', 'clock')
  if (!view.served.can)
    return kind === 'local' ? badConsequence('peut-être périmée', 'clock') : badConsequence('écritures bloquées')
  if (kind === 'waiting')
    return { text: `${senderOf(view, request!).name} attend`, tone: 'warning', icon: 'hourglass-medium' }
  const panicked = view.members.find(m => m.panic && m.panic.at > (request?.answeredAt ?? 0))
  if (panicked) return badConsequence(`${panicked.name} hors service`, 'warning')
  // A response from before a recovery or a disk operation says nothing about the cluster now.
  const changedAt = Math.max(view.served.since, ...view.members.map(m => m.diskChange?.at ?? 0))
  const isCurrent = request !== undefined && request.answeredAt >= changedAt
  if (isCurrent && kind === 'failed') return badConsequence(REFUSED)
  if (isCurrent && kind === 'unknown') return badConsequence(NO_ANSWER, 'question')
  const successfulKind = isCurrent && kind === 'ok' ? request.kind : undefined
  if (view.missingWrites && !successfulKind)
    return { ...badConsequence(plural(view.missingWrites, 'écriture perdue', 'écritures perdues')), isLoss: true }
  const text = successfulKind === 'write' ? COMMITTED : successfulKind === 'read' ? 'lecture à jour' : WRITABLE
  return { text, tone: 'good', icon: 'smiley' }
}

/** While all is well, prefers what the caption is about: a member that forgot or does not vote, or a link's latency. */
export function focusedConsequenceOf(
  view: EtcdView,
  latestRequest?: RequestView,
  focus?: readonly string[] | null,
): Consequence {
  const request = latestRequest && predatesFailure(view, latestRequest) ? undefined : latestRequest
  const consequence = consequenceOf(view, request)
  const refused = refusedTallyOf(view, request)
  if (refused) return { ...consequence, text: `il en faudrait ${majorityOf(refused.total)}` }
  if (consequence.tone !== 'good') return consequence
  // The API server must stay closed until the revisions have been bumped, so nothing invites kubectl to write.
  const isJustForced = view.members.some(m => isLeader(m) && m.diskChange?.kind === 'forced' && m.voters?.length === 1)
  if (consequence.text === WRITABLE && isJustForced && view.clients.some(isKubectl))
    return { ...consequence, text: 'quorum retrouvé' }
  if (
    view.drawLogs &&
    logLinesOf(view)
      .flat()
      .some(({ state }) => state === 'conflicting')
  )
    return { text: 'journaux différents', tone: 'warning', icon: 'warning' }
  const commit = Math.max(...view.members.map(m => m.commit))
  const rolledBack = view.members.find(m => m.diskChange?.kind === 'rolled-back' && m.lastIndex < commit)
  if (rolledBack && (view.drawLogs || focus?.includes(rolledBack.name)))
    return { text: `${rolledBack.name} a oublié`, tone: 'bad', icon: 'camera' }
  const member = view.members.find(({ name }) => focus?.includes(name))
  if (member && view.learners.includes(member.name))
    return { text: `${member.name} ne vote pas`, tone: 'warning', icon: 'hourglass-medium' }
  if (consequence.text === WRITABLE) return { ...consequence, ...whoCannotWrite(view) }
  const isAboutLatency = view.links.some(link => link.cut === 'none' && focus?.includes(linkName(link)))
  if (!isAboutLatency || !request || consequence.text !== COMMITTED) return consequence
  return { ...consequence, text: `commitée en ${Math.ceil((request.answeredAt - request.sentAt) / 1_000)}\u00A0ms` }
}

export function lossOf({ clients, missingWrites = 0 }: EtcdView): Loss {
  const lostRequests = clients.flatMap(client => client.requests).filter(request => request.lost)
  const erasedCount = lostRequests.filter(({ outcome }) => outcome === 'ok').length
  const count = Math.max(missingWrites, erasedCount)
  // The picture also reports a write that was lost before it could be confirmed.
  const unconfirmed = lostRequests.filter(({ outcome }) => outcome !== 'ok')
  // A client's list keeps only its latest requests, so their number may stop growing, unlike their time.
  const loss = { count, erasedCount, uncounted: Math.max(0, ...unconfirmed.map(({ sentAt }) => sentAt)) }
  if (count > 0) return { ...loss, text: plural(count, 'écriture perdue', 'écritures perdues') }
  const last = unconfirmed.at(-1)
  return { ...loss, text: last ? `${formatKeyValue(last.label)} perdue` : '' }
}

/** Replaces « on peut écrire » if the cluster can commit, but not for every client. */
function whoCannotWrite(view: EtcdView): Partial<Consequence> {
  const text = blockedClientsText(view)
  if (text) return { text, tone: 'warning', icon: 'smiley-sad' }
  return view.clients.some(client => isOff(view, client)) ? { text: 'le quorum tient' } : {}
}

/** Names the running clients whose next write would fail. Empty if there is none. */
export function blockedClientsText(view: EtcdView): string {
  // The operator has no more use for the members that it has fenced or replaced.
  const hasMovedOn = ({ name, endpoints }: ClientView) =>
    name === 'ops' && view.members.every(m => m.isFenced || m.isFormer || !endpoints.includes(m.name))
  const blocked = view.clients.filter(client => !isOff(view, client) && !canWrite(view, client) && !hasMovedOn(client))
  if (blocked.length === 0) return ''
  return blocked.length > 1 ? `${blocked.length} clients bloqués` : `${blocked[0].name} ne peut pas écrire`
}

/** The count that etcd has just refused to reach, if `request` adds a voter that would cost it the quorum. */
export function refusedTallyOf(view: EtcdView, request?: RequestView): Tally | undefined {
  if (request?.call.kind !== 'member-add' || request.call.learner) return undefined
  const total = view.voters.length + 1
  const votes = view.members.filter(m => m.status === 'up' && view.voters.includes(m.name)).length
  if (votes >= majorityOf(total) || consequenceOf(view, request).text !== REFUSED) return undefined
  return { votes, total, text: `avec ${request.call.name}\u00A0: ${votes} voix sur ${total}` }
}

/** The consequence of each client's latest request, leaving out those that have just been sent. */
export function clientConsequences(view: EtcdView, at: number): Consequence[] {
  const isSettled = (request: RequestView) =>
    request.outcome !== 'waiting' || at - lastActivityAt(request) >= NORMAL_WAIT_MICROS
  const requests = view.clients.map(client => latestRequests(client, client.requests.length).findLast(isSettled))
  return [...requests, undefined].map((request, i) => {
    const isVoid = request && !request.lost && isOff(view, view.clients[i])
    const consequence = consequenceOf(view, isVoid ? undefined : request)
    const isUnanswered = consequence.text === NO_ANSWER
    return isUnanswered
      ? { ...consequence, text: `dernière demande de ${view.clients[i].name} ${NO_ANSWER}` }
      : consequence
  })
}

/** Sums a cluster up for a side-by-side comparison, where only lost writes and rival leaders matter. */
export function consistencyOf(view: EtcdView): Consequence {
  const lostWrite = view.clients.flatMap(client => client.requests).findLast(r => r.lost && r.outcome === 'ok')
  const consequence = consequenceOf(view, lostWrite)
  return consequence.tone === 'good' ? { ...consequence, text: 'une seule vérité' } : consequence
}

/** Whether rival leaders hold different values. Without a quorum: from a write on each side until the logs merge. */
export function hasTwoTruths(view: EtcdView): boolean {
  const writesOf = ({ log }: MemberView) => log.filter(e => e.write && e.committed).map(e => e.label)
  if (!('note' in view))
    return isSplitBrain(view) && new Set(view.members.filter(isLeader).map(m => writesOf(m).at(-1))).size > 1
  const histories = view.members.map(writesOf).filter(writes => writes.length > 0)
  return histories.some(a => histories.some(b => !a.includes(b.at(-1)!) && !b.includes(a.at(-1)!)))
}

/** Whether several leaders can each commit. A deposed leader that has not heard of its successor cannot. */
export function isSplitBrain(view: EtcdView): boolean {
  const followerCount = (name: string) => view.members.filter(m => m.leader === name).length
  return (
    view.members.filter(m => isLeader(m) && hasQuorum(view, m) && followerCount(m.name) >= m.votes.needed).length > 1
  )
}
