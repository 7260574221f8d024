/**
 * Safety invariants, checked after every event. Those that depend on quorums are skipped when `minimumMasterNodes` is
 * set.
 *
 * Sources: Elasticsearch reference, “Quorum-based decision making”; the TLA+ specification ZenWithTerms in
 * elastic/elasticsearch-formal-models.
 */
import type { Invariant } from '../../kernel/world.ts'
import { healthOfShard } from './allocation.ts'
import { localCopyOf } from './shards.ts'
import {
  CopyStatus,
  isRelocationTarget,
  Mode,
  NO_NODE,
  Outcome,
  toShardKey,
  type ClusterState,
  type ElasticState,
  type Shard,
} from './state.ts'
import { newestCommittedState } from './view.ts'
import { targetShardKeyOf } from './clients.ts'
import { isUp } from './transport.ts'
import { Health } from './enums.ts'

/** `start` creates the checker for one simulation; it returns a message on a violation, and null otherwise. */
type ElasticInvariant = Invariant<ElasticState>

/** False when `minimumMasterNodes` replaces the voting configuration. */
const usesVotingConfig = (state: ElasticState) => state.settings.minimumMasterNodes === null

const oneMasterPerTerm: ElasticInvariant = {
  id: 'one-master-per-term',
  start() {
    const masterByTerm = new Map<number, number>()
    return state => {
      if (!usesVotingConfig(state)) return null
      for (const node of state.nodes) {
        if (node.mode !== Mode.Leader) continue
        const firstMaster = masterByTerm.get(node.term) ?? node.index
        if (firstMaster !== node.index)
          return `${node.name} and ${state.nodes[firstMaster].name} are both master in term ${node.term}`
        masterByTerm.set(node.term, node.index)
      }
      return null
    }
  },
}

/** Returns a function that lists the cluster states applied by any node since its previous call. */
function trackCommittedStates(): (state: ElasticState) => readonly ClusterState[] {
  const lastAppliedByNode: (ClusterState | null)[] = []
  return state =>
    state.nodes.flatMap(({ index, appliedState }) => {
      if (appliedState === null || appliedState === lastAppliedByNode[index]) return []
      lastAppliedByNode[index] = appliedState
      return [appliedState]
    })
}

const oneStatePerVersion: ElasticInvariant = {
  id: 'one-state-per-version',
  start() {
    const takeNewCommits = trackCommittedStates()
    const termByVersion = new Map<number, number>()
    return state => {
      if (!usesVotingConfig(state)) return null
      for (const { term, version } of takeNewCommits(state)) {
        const firstTerm = termByVersion.get(version) ?? term
        if (firstTerm !== term) return `state ${version} is committed in term ${firstTerm} and in term ${term}`
        termByVersion.set(version, term)
      }
      return null
    }
  },
}

const committedStateSurvives: ElasticInvariant = {
  id: 'committed-survives',
  start() {
    const takeNewCommits = trackCommittedStates()
    const highestVersionByTerm = new Map<number, number>()
    const checkedTerms = new Set<number>()
    return state => {
      if (!usesVotingConfig(state)) return null
      for (const { term, version } of takeNewCommits(state))
        highestVersionByTerm.set(term, Math.max(version, highestVersionByTerm.get(term) ?? 0))
      for (const node of state.nodes) {
        if (node.mode !== Mode.Leader || checkedTerms.has(node.term)) continue
        checkedTerms.add(node.term)
        for (const [term, version] of highestVersionByTerm) {
          if (term < node.term && node.acceptedState.version < version)
            return `${node.name}, master of term ${node.term}, lacks state ${version} of term ${term}`
        }
      }
      return null
    }
  },
}

/** Returns a function that lists each committed version once, with the previous voting configuration. */
function trackCommittedConfigs(): (
  state: ElasticState,
) => readonly (ClusterState & { readonly previousConfig?: readonly number[] })[] {
  const takeNewCommits = trackCommittedStates()
  const configByVersion = new Map<number, readonly number[]>()
  return state =>
    takeNewCommits(state).flatMap(committed => {
      const { version, votingConfig } = committed
      if (configByVersion.has(version)) return []
      configByVersion.set(version, votingConfig)
      return [
        {
          ...committed,
          previousConfig: configByVersion.get(Math.max(-1, ...[...configByVersion.keys()].filter(v => v < version))),
        },
      ]
    })
}

const commitNeedsBothQuorums: ElasticInvariant = {
  id: 'both-quorums',
  start() {
    const takeNewCommits = trackCommittedConfigs()
    return state => {
      if (!usesVotingConfig(state)) return null
      for (const { term, version, votingConfig, previousConfig } of takeNewCommits(state)) {
        const hasAccepted = (n: number) => {
          const { acceptedState } = state.nodes[n]
          return acceptedState.term > term || (acceptedState.term === term && acceptedState.version >= version)
        }
        for (const voters of [votingConfig, previousConfig ?? votingConfig]) {
          const acceptedCount = voters.filter(hasAccepted).length
          if (2 * acceptedCount <= voters.length)
            return `state ${version} is committed, and ${acceptedCount} of ${voters.length} voters have accepted it`
        }
      }
      return null
    }
  },
}

/**
 * A new voting configuration has an odd size, so that one half of a split cluster keeps a majority. It never shrinks
 * below three. With auto-shrink off it never shrinks, and may stay even. The bootstrap configuration is exempt.
 */
const votingConfigIsOdd: ElasticInvariant = {
  id: 'config-odd',
  start() {
    const takeNewCommits = trackCommittedConfigs()
    return state => {
      if (!usesVotingConfig(state)) return null
      for (const { version, votingConfig, previousConfig } of takeNewCommits(state)) {
        if (previousConfig === undefined || previousConfig.join() === votingConfig.join()) continue
        const keepsSizeWithoutAutoShrink = !state.settings.autoShrink && votingConfig.length === previousConfig.length
        if (votingConfig.length % 2 === 0 && !keepsSizeWithoutAutoShrink)
          return `state ${version} makes ${votingConfig.length} voters of ${previousConfig.length}: an even number`
        const minSize = !state.settings.autoShrink ? previousConfig.length : previousConfig.length < 3 ? 1 : 3
        if (votingConfig.length < minSize)
          return `state ${version} leaves ${votingConfig.length} voters of ${previousConfig.length}, and ${minSize} must stay`
      }
      return null
    }
  },
}

/** An invariant of each shard in each committed state. */
const shardInvariant = (id: string, check: (state: ElasticState, shard: Shard) => string | null): ElasticInvariant => ({
  id,
  start() {
    const takeNewCommits = trackCommittedStates()
    return state => {
      for (const { version, shards } of takeNewCommits(state)) {
        for (const shard of shards) {
          const violation = check(state, shard)
          if (violation !== null) return `state ${version}: ${violation}`
        }
      }
      return null
    }
  },
})

const redOnlyWithoutCopy = shardInvariant('red-only-without-copy', (state, shard) => {
  const startedCopy = shard.copies.find(c => c.status === CopyStatus.Started && c.node !== NO_NODE)
  if (healthOfShard(shard) === Health.Red && startedCopy)
    return `${state.indices[shard.indexId].name}[${shard.shardId}] is red and ${state.nodes[startedCopy.node].name} has a copy in use`
  return null
})

const copiesAreSpread = shardInvariant('copies-apart', (state, { copies, indexId }) => {
  const { awareness, forcedZones } = state.settings
  const nodes = copies.map(c => c.node).filter(n => n !== NO_NODE)
  if (new Set(nodes).size < nodes.length) return `two copies of ${state.indices[indexId].name} on one node`
  if (!awareness || forcedZones.length === 0) return null
  for (const site of state.network.sites.keys()) {
    const copiesInZone = copies.filter(c => !isRelocationTarget(c) && state.nodes[c.node]?.site === site).length
    if (copiesInZone > Math.ceil((state.indices[indexId].replicas + 1) / forcedZones.length))
      return `${copiesInZone} copies of ${state.indices[indexId].name} in zone ${state.network.sites[site]}`
  }
  return null
})

/** A relocation never changes the number of copies or primaries, and its source serves until it completes. */
const relocationKeepsCopies = shardInvariant('relocation-keeps-copies', (state, shard) => {
  const { name, replicas } = state.indices[shard.indexId]
  const subject = `${name}[${shard.shardId}]`
  const copies = shard.copies.filter(c => !isRelocationTarget(c))
  const primaryCount = shard.copies.filter(c => c.isPrimary).length
  if (copies.length !== replicas + 1 || primaryCount !== 1)
    return `${subject} has ${copies.length} copies and ${primaryCount} primaries`
  const sources = shard.copies
    .filter(isRelocationTarget)
    .map(t => copies.find(c => c.allocationId === t.sourceAllocationId))
  if (sources.some(source => source?.status !== CopyStatus.Started))
    return `${subject} relocates a copy that is not started`
  return null
})

const acknowledgedWritesSurvive: ElasticInvariant = {
  id: 'acknowledged-kept',
  start() {
    const seenRequestIds = new Set<number>()
    const acknowledgedDocIdsByShard = new Map<number, number[]>()
    return (state, kernel) => {
      if (!usesVotingConfig(state)) return null
      for (const request of state.requests) {
        if (request.outcome !== Outcome.Ok || request.kind !== 'index' || seenRequestIds.has(request.id)) continue
        seenRequestIds.add(request.id)
        const shardKey = targetShardKeyOf(state, request)
        acknowledgedDocIdsByShard.set(shardKey, [...(acknowledgedDocIdsByShard.get(shardKey) ?? []), request.id])
      }
      if (acknowledgedDocIdsByShard.size === 0) return null
      for (const shard of newestCommittedState(state)?.shards ?? []) {
        const primary = shard.copies.find(c => c.isPrimary && c.status === CopyStatus.Started)
        if (!primary || !isUp(kernel, primary.node)) continue
        const shardKey = toShardKey(shard.indexId, shard.shardId)
        const local = localCopyOf(state.nodes[primary.node], shardKey)
        if (!local?.isOpen || local.allocationId !== primary.allocationId) continue
        const lostDocId = acknowledgedDocIdsByShard.get(shardKey)?.find(docId => !local.docIds.includes(docId))
        if (lostDocId !== undefined)
          return `document ${lostDocId} was acknowledged, and the primary on ${state.nodes[primary.node].name} lacks it`
      }
      return null
    }
  },
}

export const invariants: readonly ElasticInvariant[] = [
  oneMasterPerTerm,
  oneStatePerVersion,
  committedStateSurvives,
  commitNeedsBothQuorums,
  votingConfigIsOdd,
  redOnlyWithoutCopy,
  copiesAreSpread,
  relocationKeepsCopies,
  acknowledgedWritesSurvive,
]
