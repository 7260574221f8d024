/**
 * Test oracle for the invariants of the multi-cluster (fleet) simulation. Recomputes quorum from the topology, and
 * acknowledged and lost writes from the responses sent to users, without calling the code under test. An epoch is the
 * tenure of one database primary, and `seq` the sequence number of a write.
 */
import { isCut } from '../../kernel/network.ts'
import { startedVoters, type FleetState, type DatabaseNode, type EpochOrigin, type LogPosition } from './state.ts'

export const areConnected = ({ sites, network }: FleetState, a: number, b: number): boolean =>
  sites[a].isUp && sites[b].isUp && (a === b || (!isCut(network, a, b) && !isCut(network, b, a)))

type VotersBySite = ReadonlyMap<number, number>

/** For each voting site that can reach a majority, returns the cluster's sites that it reaches. */
export function majorityGroups(
  state: FleetState,
  cluster: number,
  votersBySite: VotersBySite,
): readonly (readonly number[])[] {
  const sites = state.clusters[cluster].parts.map(p => p.site)
  const totalVoters = [...votersBySite.values()].reduce((a, b) => a + b, 0)
  return [...votersBySite]
    .filter(([site, voters]) => startedVoters(state, { site, voters }) > 0)
    .map(([leaderSite]) => sites.filter(site => areConnected(state, leaderSite, site)))
    .filter(
      group =>
        2 * group.reduce((sum, site) => sum + startedVoters(state, { site, voters: votersBySite.get(site) ?? 0 }), 0) >
        totalVoters,
    )
}

/**
 * Tracks each cluster's voters, which change only when quorum is restored on one site. The returned function gives them
 * before and after the last event.
 */
export function trackVoters(): (state: FleetState) => {
  readonly before: readonly VotersBySite[]
  readonly after: readonly VotersBySite[]
} {
  let latestVoters: VotersBySite[] | null = null
  let wasRestored: readonly boolean[] = []
  return state => {
    const siteOf = (name: string) => state.sites.findIndex(s => s.name === name)
    const before =
      latestVoters ?? state.description.clusters.map(({ parts }) => new Map(parts.map(p => [siteOf(p.site), p.voters])))
    const after = before.map((votersBySite, i): VotersBySite => {
      const { wasQuorumRestored: isRestored, parts } = state.clusters[i]
      if (!isRestored || wasRestored[i]) return votersBySite
      return new Map([...votersBySite].filter(([site]) => parts.some(p => p.site === site && p.voters > 0)))
    })
    latestVoters = after
    wasRestored = state.clusters.map(c => c.wasQuorumRestored)
    return { before, after }
  }
}

interface Promotion {
  readonly node: DatabaseNode
  readonly oldPrimary: DatabaseNode | undefined
}

export interface WriteHistory {
  /** Acknowledgement times of the writes in the current epoch's history, indexed by sequence number - 1. */
  readonly ackTimes: readonly number[]
  /** Counts only acknowledged writes. */
  readonly lostWriteCount: number
  /** Time span of the writes lost by the last promotion, µs, or -1. */
  readonly rpo: number
  readonly promotions: readonly Promotion[]
  /** Sites of replaced primaries that acknowledged a write during the last event. */
  readonly staleWriters: readonly number[]
  /** Whether the node has the first n writes of the current epoch's history. */
  readonly hasFirstWrites: (node: DatabaseNode, n: number) => boolean
}

export function trackWrites(): (state: FleetState, now: number) => WriteHistory {
  // Indexed by epoch - 1, so its length is the current epoch.
  const epochOrigins: EpochOrigin[] = [{ parentEpoch: 0, branchSeq: 0 }]
  const ackTimes: number[] = []
  const staleWritesBySite: number[] = []
  let lastMessageId = 0
  let lostWriteCount = 0
  let rpo = -1
  const previousNodes: (LogPosition & { isPrimary: boolean })[] = []

  /** Last write that two histories share. Each epoch branches from its parent's history at `branchSeq`. */
  function lastCommonSeq(a: LogPosition, b: LogPosition): number {
    if (a.epoch === b.epoch) return Math.min(a.seq, b.seq)
    if (a.epoch > b.epoch) return lastCommonSeq(b, a)
    const { parentEpoch, branchSeq } = epochOrigins[b.epoch - 1]
    return lastCommonSeq(a, { epoch: parentEpoch, seq: Math.min(branchSeq, b.seq) })
  }

  function recordPromotion(node: DatabaseNode, { nodes }: FleetState, now: number): Promotion {
    const position = previousNodes[nodes.indexOf(node)]
    const oldPrimary = nodes.find(
      (n, i) => n !== node && previousNodes[i].isPrimary && previousNodes[i].epoch === epochOrigins.length,
    )
    const retainedWrites = lastCommonSeq({ epoch: epochOrigins.length, seq: ackTimes.length }, position)
    rpo = retainedWrites < ackTimes.length ? ackTimes[ackTimes.length - 1] - (ackTimes[retainedWrites - 1] ?? 0) : 0
    lostWriteCount += ackTimes.length - retainedWrites
    ackTimes.length = retainedWrites
    while (ackTimes.length < position.seq) ackTimes.push(now)
    epochOrigins.push({ parentEpoch: position.epoch, branchSeq: position.seq })
    staleWritesBySite[node.site] = 0
    return { node, oldPrimary }
  }

  /**
   * Finds new write acknowledgements among the messages in flight. Returns the sites that sent one as
   * a replaced primary, that is, from an outdated epoch.
   */
  function recordAcknowledgements({ messagesInFlight, nodes }: FleetState, now: number): readonly number[] {
    let firstNewIndex = messagesInFlight.length
    while (firstNewIndex > 0 && messagesInFlight[firstNewIndex - 1].id > lastMessageId) firstNewIndex--
    const staleWriters: number[] = []
    for (let i = firstNewIndex; i < messagesInFlight.length; i++) {
      const { kind, from, body } = messagesInFlight[i]
      if (kind !== 'answer') continue
      const { request, result } = body
      if (!request.isWrite || result !== 'served') continue
      if (nodes.find(n => n.site === from)?.epoch === epochOrigins.length) ackTimes.push(now)
      else {
        staleWritesBySite[from] = (staleWritesBySite[from] ?? 0) + 1
        staleWriters.push(from)
      }
    }
    return staleWriters
  }

  return (state, now) => {
    const { nodes } = state
    for (let i = previousNodes.length; i < nodes.length; i++)
      previousNodes.push({ epoch: nodes[i].epoch, seq: nodes[i].seq, isPrimary: nodes[i].role === 'primary' })
    const newPrimaries = nodes
      .filter((n, i) => n.role === 'primary' && (!previousNodes[i].isPrimary || n.epoch > previousNodes[i].epoch))
      .sort((a, b) => a.epoch - b.epoch)
    const promotions = newPrimaries.map(node => recordPromotion(node, state, now))
    const staleWriters = recordAcknowledgements(state, now)
    lastMessageId = state.lastMessageId
    nodes.forEach(({ role, site, epoch, seq }, i) => {
      const isPrimary = role === 'primary'
      if (previousNodes[i].isPrimary && !isPrimary) {
        lostWriteCount += staleWritesBySite[site] ?? 0
        staleWritesBySite[site] = 0
      }
      Object.assign(previousNodes[i], { epoch, seq, isPrimary })
    })
    return {
      ackTimes,
      lostWriteCount,
      rpo,
      promotions,
      staleWriters,
      hasFirstWrites: (node, n) => lastCommonSeq({ epoch: epochOrigins.length, seq: n }, node) >= n,
    }
  }
}
