/**
 * Voting configurations and quorums. A voting configuration lists the nodes whose votes count. Elections and
 * publications need a majority of both the last committed and the last accepted one, which differ only during a
 * reconfiguration. A `Join` is a vote.
 *
 * Sources: Elasticsearch reference, “Quorum-based decision making” and “Voting configurations”; Java classes
 * CoordinationState, Reconfigurator and VotingOnlyNodePlugin.
 */
import type { ClusterState, ElasticState, Join, NodeState, Publication } from './state.ts'

export function isQuorum(config: readonly number[], votes: readonly number[]): boolean {
  return 2 * config.filter(node => votes.includes(node)).length > config.length
}

export function hasQuorum(
  state: ElasticState,
  { committedConfig, votingConfig }: Pick<ClusterState, 'committedConfig' | 'votingConfig'>,
  votes: readonly number[],
): boolean {
  const { minimumMasterNodes } = state.settings
  if (minimumMasterNodes !== null) return votes.length >= minimumMasterNodes
  return isQuorum(committedConfig, votes) && isQuorum(votingConfig, votes)
}

/** A publication needs a quorum of both the last committed and the published configuration. */
export function canCommit(worldState: ElasticState, { state, votes }: Pick<Publication, 'state' | 'votes'>): boolean {
  return hasQuorum(worldState, state, votes)
}

/** A node votes once per term, for the first candidate that asks. */
export function canJoin(node: NodeState, term: number): boolean {
  return term > node.term
}

/** A candidate discards the vote of a node whose accepted state is newer than its own. */
export function voterHasNewerState(join: Join, { acceptedState }: NodeState): boolean {
  return (
    join.acceptedTerm > acceptedState.term ||
    (join.acceptedTerm === acceptedState.term && join.acceptedVersion > acceptedState.version)
  )
}

/**
 * A candidate needs a quorum. A voting-only one also needs the vote of a full master-eligible node whose state is older
 * than its own: it wins only to hand its state over, then steps down. Before the first publication (term 0), any full
 * node's vote will do.
 */
export function canWinElection(state: ElasticState, node: NodeState, joins: readonly Join[]): boolean {
  if (
    !hasQuorum(
      state,
      node.acceptedState,
      joins.map(j => j.from),
    )
  )
    return false
  if (!node.isVotingOnly) return true
  const fullNodeJoins = joins.filter(j => !state.nodes[j.from].isVotingOnly)
  const hasSameState = (j: Join) =>
    j.acceptedTerm === node.acceptedState.term && j.acceptedVersion === node.acceptedState.version
  return fullNodeJoins.some(j => node.acceptedState.term === 0 || !hasSameState(j))
}

interface ReconfigurationInput {
  readonly nodes: readonly { readonly id: number }[]
  readonly settings: { readonly autoShrink: boolean }
}

/**
 * Picks an odd number of voters, preferring the master, then live nodes, then current voters, then the lowest id. Never
 * shrinks below three. Returns `currentConfig` if the new configuration would have no live quorum.
 */
export function reconfigure(
  state: ReconfigurationInput,
  liveNodes: readonly number[],
  master: number,
  currentConfig: readonly number[],
): readonly number[] {
  const candidates = [...liveNodes, ...currentConfig.filter(n => !liveNodes.includes(n))]
  // Lowest first: the master (0), live voters (1), other live nodes (2), departed voters (3).
  const rank = (n: number) => (n === master ? 0 : (liveNodes.includes(n) ? 1 : 3) + (currentConfig.includes(n) ? 0 : 1))
  candidates.sort((a, b) => rank(a) - rank(b) || state.nodes[a].id - state.nodes[b].id)
  const minSize = !state.settings.autoShrink ? currentConfig.length : currentConfig.length < 3 ? 1 : 3
  const oddLiveCount = liveNodes.length % 2 === 0 ? liveNodes.length - 1 : liveNodes.length
  const config = candidates.slice(0, Math.max(oddLiveCount, minSize)).sort((a, b) => a - b)
  return isQuorum(config, liveNodes) ? config : currentConfig
}
