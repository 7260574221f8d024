/**
 * The texts under the drawing of an Elasticsearch cluster: the settings that explain the current state, and the
 * cluster's status.
 */
import { plural } from '../../../sim/ui/numbers.ts'
import {
  ELECTION_TIMING,
  type ClientView,
  type ClusterView,
  type CopyView,
  type ElasticView,
  type NodeView,
} from '../../../sim/ui/elasticsearch.ts'
import type { TerminalLine } from '../../../core/drawing/terminal-line.ts'
import type { OutcomeLine } from '../kit/text.ts'
import { areLinked, isCut } from '../topology/labels.ts'
import { HEALTH_LABELS, OUTCOME_LABELS, requestText, siteHeading } from './labels.ts'

const HEALTH_TONES = { green: 'good', yellow: 'warning', red: 'bad' } as const

const FACES = {
  idle: { name: 'user', tone: 'ink' },
  ok: { name: 'smiley', tone: 'good' },
  waiting: { name: 'smiley-meh', tone: 'warning' },
  unknown: { name: 'smiley-sad', tone: 'bad' },
  failed: { name: 'smiley-sad', tone: 'bad' },
} as const

const BLOCKED = { face: FACES.failed, text: 'écritures bloquées' } as const

export type ClientStatus = ReturnType<typeof clientStatusOf>

export const settingLines = (view: ElasticView, detail: boolean): TerminalLine[] =>
  settingsOf(view, detail).map(text => ({ text }))

/** Only the settings that explain the current state, if any. The first case that applies wins. */
function settingsOf(view: ElasticView, detail: boolean): string[] {
  const { indices, awareness, forcedZones, minimumMasterNodes, cluster, nodes, links } = view
  // 0 means unset, as it always is since version 7.
  if (minimumMasterNodes > 0) return [`discovery.zen.minimum_master_nodes: ${minimumMasterNodes}`]
  if (indices.length === 0)
    return [
      `cluster.election.initial_timeout: ${ELECTION_TIMING.initial / 1_000}ms`,
      `cluster.election.back_off_time: ${ELECTION_TIMING.backOff / 1_000}ms`,
    ]
  if (detail && awareness && forcedZones.length > 0 && cluster?.health === 'yellow')
    return [`…awareness.force.zone.values: ${forcedZones.join(',')}`]
  if (links.some(isCut) || nodes.some(node => node.status !== 'up' && !node.unborn)) return []
  const tiebreaker = nodes.find(node => node.votingOnly && node.status === 'up')
  if (tiebreaker && forcedZones.length > 0)
    return [`node.roles: [${tiebreaker.data ? 'data, ' : ''}master, voting_only] # ${tiebreaker.name}`]
  if (nodes.some(({ stoppedAt }) => stoppedAt >= 0)) return []
  return [`number_of_replicas: ${indices[0].replicas}`, ...(awareness ? ['…awareness.attributes: zone'] : [])]
}

/**
 * The outcome of a client's latest request, or of the last three if `detail`. A failure of the cluster outdates a
 * success, and a recovery outdates a failed request. A client that has sent nothing is idle, unless a user's failure
 * keeps it from the master.
 */
export function clientStatusOf(view: ElasticView, client: ClientView, detail: boolean, { hasUserActed = false } = {}) {
  const { name, site, requests } = client
  const last = requests.at(-1)
  const isNamed = detail || view.clients.length > 1
  const named = (text: string) => (isNamed ? `${name}\u00A0: ${text}` : text)
  const isCutOff = view.masters.length > 0 && view.masters.every(({ master }) => obstacleOf(view, client, master))
  if (!last && isCutOff && hasUserActed)
    return { name, site, isIdle: false, face: BLOCKED.face, text: named(BLOCKED.text) }
  if (!last) return { name, site, isIdle: true, face: FACES.idle, text: isNamed ? name : 'client' }
  const isBlocked = last.kind === 'index' && view.masters.every(({ health }) => health === 'red')
  const isOutdated = last.outcome === 'ok' && (isBlocked || last.answeredAt <= view.lastFailureAt)
  const next = outlookOf(view, client)
  const hasFailed = last.outcome === 'failed' || last.outcome === 'unknown'
  const isRepaired = hasFailed && last.answeredAt < view.lastStateAt && next.face === FACES.ok
  const outlook = isOutdated || isRepaired ? next : undefined
  const summary =
    outlook?.text ?? `${last.kind === 'index' ? 'écriture' : 'lecture'} ${OUTCOME_LABELS[last.outcome].word}`
  const answer = detail ? requests.slice(-3).map(requestText).join(' ') : summary
  const face = outlook?.face ?? FACES[last.outcome]
  return { name, site, isIdle: false, face, text: named(answer) }
}

/** What a write would do now. It waits for a replica that its primary cannot reach, until the master drops it. */
function outlookOf(view: ElasticView, client: ClientView) {
  const state = view.masters.find(({ master, health }) => health !== 'red' && !obstacleOf(view, client, master))
  const missing = state ? unreachableCopiesOf(view, state) : []
  if (!state || missing.some(({ prirep }) => prirep === 'p')) return BLOCKED
  if (missing.length > 0) return { face: FACES.waiting, text: 'écritures en attente' }
  // A master that has lost its majority lets writes through until it notices.
  const isDoomed = countReachableVoters(view, state.voters, state.master) < state.quorum
  return isDoomed ? { face: FACES.waiting, text: 'on écrit encore' } : { face: FACES.ok, text: 'on peut écrire' }
}

export const unreachableCopiesOf = (view: ElasticView, { shards }: ClusterView) =>
  shards.filter(copy => isUnreachable(view, shards, copy))

/** What keeps a client from writing, or an empty string. */
export function obstacleOf(view: ElasticView, { site, contacts }: ClientView, master: string): string {
  const nodeOf = (name: string) => view.nodes.find(node => node.name === name)!
  if (siteHeading(view, site).lost) return 'son site est éteint'
  if (!areLinked(view.links, site, nodeOf(master).site)) return 'son site est coupé du master'
  return contacts.every(name => nodeOf(name).status === 'down') ? 'aucun de ses nœuds ne répond' : ''
}

/** The props of `MapResult`: what happens to writes, or to `client`'s request, above the cluster's health. */
export function mapResultOf(view: ElasticView, detail: boolean, client?: ClientStatus) {
  const health = healthLines(view, detail).at(0)
  const [state = '', reason] = health?.text.split(/\s:\s/) ?? []
  const below = { detail: reason ?? state, detailTone: health?.tone }
  if (client && !client.isIdle) return { headline: client.text, tone: client.face.tone, ...below }
  const { masters, cluster, nodes } = view
  // A newly elected master is not in `masters` until it has committed a state.
  const states = masters.length > 0 || !cluster ? masters : [cluster]
  const isPrimaryLost = states.some(({ shards }) =>
    shards.some(copy => copy.prirep === 'p' && isUnreachable(view, shards, copy)),
  )
  if (cluster?.shards.length && (nodes.every(({ mode }) => mode !== 'master') || isPrimaryLost))
    return { headline: BLOCKED.text, tone: 'bad' as const, ...below }
  return { ...below, headline: state, tone: health?.tone, detail: reason }
}

/**
 * The votes of the best-placed candidate. The winner keeps its tally until it has removed the stopped nodes of the
 * previous term.
 */
export function tallyOf({ nodes, cluster, minimumMasterNodes }: ElasticView) {
  if (!cluster || minimumMasterNodes > 0) return undefined
  const isTakingOver = (master: NodeView) =>
    nodes.some(({ name, status, term }) => status === 'down' && term < master.term && cluster.nodes.includes(name))
  const tallies = nodes
    .filter(node => node.votedFor === node.name && !node.votingOnly)
    .filter(node => node.term > cluster.term || (node.mode === 'master' && isTakingOver(node)))
    .map(({ name, votesFrom }) => ({
      subject: name,
      votes: votesFrom.filter(voter => cluster.voters.includes(voter)).length,
      total: cluster.voters.length,
    }))
    .sort((a, b) => b.votes - a.votes)
  return tallies.length > 1 && tallies.at(-1)!.votes === tallies[0].votes
    ? { ...tallies[0], subject: 'chacun' }
    : tallies.at(0)
}

/** The props of the map's tally: the votes of the master, or else of a candidate. Undefined if there is neither. */
export function mapTallyOf(view: ElasticView, detail: boolean) {
  const { masters, cluster, nodes } = view
  const crowned = nodes.filter(({ mode }) => mode === 'master')
  if (crowned.length === 1 && cluster) {
    const { voters, term, quorum } = masters[0] ?? cluster
    const [{ name }] = crowned
    const subject = detail ? `${name}, mandat ${term}` : name
    return { votes: countReachableVoters(view, voters, name), total: voters.length, needed: quorum, subject }
  }
  const tally = crowned.length === 0 ? tallyOf(view) : undefined
  const text = tally?.subject === 'chacun' ? `${tally.votes} voix chacun` : undefined
  return tally && { votes: tally.votes, total: tally.total, text }
}

/** The votes read as those of the site above them, so they leave a site that does not reach the node that has them. */
export function votesLeave(view: ElasticView, site: string, otherSite: string): boolean {
  const head = view.nodes.find(({ mode }) => mode === 'master')?.name ?? tallyOf(view)?.subject
  return !reaches(view, site, head) && reaches(view, otherSite, head)
}

const reaches = ({ nodes, links }: ElasticView, site: string, name?: string) =>
  nodes.some(node => node.site === site && node.status !== 'down') &&
  nodes.some(node => node.name === name && areLinked(links, site, node.site))

/** It runs and has no vote yet, and nothing keeps the master from giving it one. */
export function isTiebreakerJoining({ masters, nodes, links }: ElasticView): boolean {
  const eligible = nodes.filter(node => node.eligible)
  const areAllPresent = eligible.every(node => node.status === 'up' && !node.isolated) && !links.some(isCut)
  // With an even number, one node stays without a vote.
  const willAllVote = masters.length > 0 && areAllPresent && eligible.length % 2 === 1
  return willAllVote && eligible.some(node => node.votingOnly && !node.voter)
}

export function statusLines(view: ElasticView, detail: boolean): OutcomeLine[] {
  const fontSize = view.clients.length > 0 ? 30 : 40
  return [masterLine(view, detail), ...healthLines(view, detail)].map(line => ({ ...line, size: fontSize }))
}

function masterLine(view: ElasticView, detail: boolean): OutcomeLine {
  const { masters, cluster, nodes } = view
  // A newly elected master is not in `masters` until it has committed a state.
  const crowned = nodes.filter(node => node.mode === 'master')
  if (crowned.length > 1) return { text: `${crowned.length} masters`, tone: 'bad' }
  const master = crowned.at(0)?.name
  if (!master || !cluster) return { text: 'pas de master', tone: 'bad' }
  const { voters, term, quorum } = masters[0] ?? cluster
  const count = countReachableVoters(view, voters, master)
  const votes = `${count} voix sur ${voters.length}`
  return {
    text: `${master} master${detail ? `, mandat ${term}` : ''} : ${votes}`,
    tone: count < quorum ? 'bad' : 'good',
  }
}

/** Index health if there is a master, otherwise whether the quorum is lost. Only `detail` remarks on a green index. */
function healthLines(view: ElasticView, detail: boolean): OutcomeLine[] {
  const { masters, cluster } = view
  if (!cluster) return []
  if (masters.length === 0)
    return countReachableVoters(view, cluster.voters) < cluster.quorum ? [{ text: 'quorum perdu', tone: 'bad' }] : []
  // Before version 7, each master may keep a cluster of its own, so neither health describes the index.
  if (masters.length > 1 && view.minimumMasterNodes > 0)
    return [{ text: `${masters.length} clusters\u00A0: un par master`, tone: 'bad' }]
  const [{ health, shards }] = masters
  // Health stays green until the master notices the failure.
  const unreachable = unreachableCopiesOf(view, masters[0])
  if (health === 'green' && unreachable.length > 0)
    return [{ text: unreachableText(shards, unreachable), tone: 'warning' }]
  if (health === 'green' && !detail) return []
  const unassignedCount = shards.filter(copy => copy.state === 'UNASSIGNED').length
  const missing = plural(unassignedCount, 'copie manque', 'copies manquent')
  if (health === 'yellow' && !detail && unassignedCount > 0) return [{ text: missing, tone: 'warning' }]
  const reason = unassignedCount > 0 ? `\u00A0: ${missing}` : ''
  return shards.length > 0 ? [{ text: `index ${HEALTH_LABELS[health]}${reason}`, tone: HEALTH_TONES[health] }] : []
}

function unreachableText(shards: readonly CopyView[], copies: readonly CopyView[]): string {
  const primaryCount = copies.filter(copy => copy.prirep === 'p').length
  const hasReplica = ({ index, shard }: CopyView) =>
    shards.some(other => other.index === index && other.shard === shard && !copies.includes(other))
  if (primaryCount > 0 && copies.every(hasReplica))
    return plural(primaryCount, 'copie à promouvoir', 'copies à promouvoir')
  return primaryCount > 0
    ? plural(primaryCount, 'primaire injoignable', 'primaires injoignables')
    : plural(copies.length, 'copie injoignable', 'copies injoignables')
}

/** Counts from the master if there is one, otherwise from the running voter that reaches the most. */
export function countReachableVoters(
  { nodes, links }: ElasticView,
  voters: readonly string[],
  master?: string,
): number {
  const running = nodes.filter(node => node.status === 'up' && voters.includes(node.name))
  const centres = master ? nodes.filter(node => node.name === master) : running
  return Math.max(0, ...centres.map(({ site }) => running.filter(node => areLinked(links, site, node.site)).length))
}

/** Stopped, or cut off from its primary, whose writes then wait for it. */
function isUnreachable({ nodes, links }: ElasticView, shards: readonly CopyView[], copy: CopyView): boolean {
  const primary = shards.find(other => other.prirep === 'p' && other.index === copy.index && other.shard === copy.shard)
  const [node, primaryNode] = [copy, primary].map(each => nodes.find(({ name }) => name === each?.node))
  return !!node && (node.status === 'down' || !areLinked(links, node.site, primaryNode?.site ?? node.site))
}
