/**
 * The texts under the drawing of an Elasticsearch cluster: the settings that explain the current state, and the
 * cluster's status.
 */
import { plural } from '../../../sim/ui/numbers.ts'
import { ELECTION_TIMING, type CopyView, type ElasticView, type NodeView } from '../../../sim/ui/elasticsearch.ts'
import type { TerminalLine } from '../../../core/drawing/terminal-line.ts'
import type { OutcomeLine } from '../kit/text.ts'
import { areLinked, isCut } from '../topology/labels.ts'
import { HEALTH_LABELS } from './labels.ts'

const AWARENESS_SETTING = 'cluster.routing.allocation.awareness:'
const HEALTH_TONES = { green: 'good', yellow: 'warning', red: 'bad' } as const

/** Shows only the setting that best explains the current state. The first case that applies wins. */
export function settingLines(view: ElasticView): TerminalLine[] {
  const { indices, awareness, forcedZones, minimumMasterNodes, cluster, nodes } = view
  // 0 means unset, as it always is since version 7.
  if (minimumMasterNodes > 0)
    return [{ kind: 'changed', text: `discovery.zen.minimum_master_nodes: ${minimumMasterNodes}` }]
  if (indices.length === 0)
    return [
      { text: '# par défaut, à laisser tels quels' },
      { text: `cluster.election.initial_timeout: ${ELECTION_TIMING.initial / 1_000}ms` },
      { text: `cluster.election.back_off_time: ${ELECTION_TIMING.backOff / 1_000}ms` },
    ]
  if (awareness && forcedZones.length > 0 && cluster?.health === 'yellow')
    return [
      { text: '# pas de nouvelle copie dans la même zone' },
      { text: AWARENESS_SETTING },
      { kind: 'changed', text: `  force.zone.values: ${forcedZones.join(',')}` },
    ]
  const tiebreaker = nodes.find(node => node.votingOnly && node.status === 'up')
  if (tiebreaker && forcedZones.length > 0)
    return [
      { text: `# le témoin, sur ${tiebreaker.site} : jamais élu` },
      { kind: 'changed', text: `node.roles: [${tiebreaker.data ? 'data, ' : ''}master, voting_only]` },
    ]
  if (awareness)
    return [
      { text: '# elasticsearch.yml' },
      { kind: 'changed', text: AWARENESS_SETTING },
      { kind: 'changed', text: '  attributes: zone' },
    ]
  return [
    { text: `PUT ${indices[0].name}/_settings` },
    { kind: 'changed', text: `{"number_of_replicas":${indices[0].replicas}}` },
  ]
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
    .filter(node => node.votedFor === node.name)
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
  return [masterLine(view, detail), ...healthOrElectionLines(view)].map(line => ({ ...line, size: fontSize }))
}

function masterLine(view: ElasticView, detail: boolean): OutcomeLine {
  const { masters, cluster, nodes } = view
  if (masters.length > 1) return { text: `${masters.length} masters`, tone: 'bad' }
  // A newly elected master is not in `masters` until it has committed a state.
  const master = masters[0]?.master ?? nodes.find(node => node.mode === 'master')?.name
  if (!master || !cluster) return { text: 'pas de master', tone: 'bad' }
  const { voters, term } = masters[0] ?? cluster
  const votes = `${countReachableVoters(view, voters, master)} voix sur ${voters.length}`
  return { text: `${master} master${detail ? `, mandat ${term}` : ''} : ${votes}`, tone: 'good' }
}

/** Index health if there is a master, otherwise the state of the election. */
function healthOrElectionLines(view: ElasticView): OutcomeLine[] {
  const { masters, cluster, nodes } = view
  if (!cluster) return []
  if (masters.length === 0) {
    if (countReachableVoters(view, cluster.voters) < cluster.quorum) return [{ text: 'quorum perdu', tone: 'bad' }]
    const isVoting = view.messages.some(({ type }) => type === 'StartJoin' || type === 'Join')
    if (isVoting || nodes.some(node => node.mode === 'master')) return []
    // The upper bound of the random delay before a node's next election attempt, µs; 0 if none is scheduled.
    const electionWindow = Math.max(0, ...nodes.filter(node => !node.votingOnly).map(node => node.electionWindow))
    return electionWindow > 0 ? [{ text: `prochain tirage : 0 à ${electionWindow / 1_000} ms` }] : []
  }
  const [{ health, shards }] = masters
  // Health stays green until the master notices the failure.
  const unreachable = shards.filter(copy => isUnreachable(view, shards, copy))
  if (health === 'green' && unreachable.length > 0) return [{ text: unreachableText(unreachable), tone: 'warning' }]
  const unassignedCount = shards.filter(copy => copy.state === 'UNASSIGNED').length
  const reason = unassignedCount > 0 ? ` : ${plural(unassignedCount, 'copie manque', 'copies manquent')}` : ''
  return shards.length > 0 ? [{ text: `index ${HEALTH_LABELS[health]}${reason}`, tone: HEALTH_TONES[health] }] : []
}

function unreachableText(copies: readonly CopyView[]): string {
  const primaryCount = copies.filter(copy => copy.prirep === 'p').length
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
