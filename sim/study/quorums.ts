/**
 * Compares how eight quorum-based products (Kubernetes, Ceph, DRBD…) survive the loss of zones, by counting votes,
 * without messages or clocks. Consecutive `lose` steps count as simultaneous; only a `wait` step lets a system
 * reconfigure its voters.
 */
import { reconfigure } from '../worlds/elasticsearch/quorum.ts'
import { countVotes, type VoteCount } from './layout.ts'

export const ZONES = ['A', 'B', 'C'] as const
export type Zone = (typeof ZONES)[number]

/**
 * - `standby`: holds data but does not vote until promoted.
 * - `witness`: votes but never leads (Ceph's tiebreaker, Elasticsearch's voting-only node).
 * - `diskless`: can preserve a quorum but not restore a lost one (DRBD).
 */
export type NodeKind = 'voter' | 'standby' | 'witness' | 'diskless'

export interface QuorumSystem {
  readonly id: string
  readonly nodes: readonly { readonly zone: Zone; readonly kind: NodeKind }[]
  /** Reconfiguration during a wait: promote a stand-by, drop lost voters, or let the last data node vote alone. */
  readonly reconfiguration?: 'promotes' | 'shrinks' | 'stands-alone'
}

export type QuorumStep =
  | { readonly type: 'lose' | 'restore'; readonly zone: Zone }
  /** Long enough for one promotion, or one new voting configuration. */
  | { readonly type: 'wait' }

export interface QuorumState {
  readonly lost: readonly Zone[]
  /** Indexes of the voting nodes, including those that are down. */
  readonly voters: readonly number[]
  /** Index of the leader, or -1. */
  readonly leader: number
  /** False also when no node of the quorum can lead. */
  readonly hasQuorum: boolean
}

const nodesByZone = (kinds: Readonly<Record<Zone, readonly NodeKind[]>>) =>
  ZONES.flatMap(zone => kinds[zone].map(kind => ({ zone, kind })))
const onePerZone = nodesByZone({ A: ['voter'], B: ['voter'], C: ['voter'] })
const fiveWithWitness = nodesByZone({ A: ['voter', 'voter'], B: ['voter', 'voter'], C: ['witness'] })

/** In the order in which the talk names them. */
export const QUORUM_SYSTEMS: readonly QuorumSystem[] = [
  { id: 'kubernetes', nodes: onePerZone },
  { id: 'swarm', nodes: onePerZone },
  { id: 'mesos', nodes: onePerZone },
  {
    id: 'microk8s',
    nodes: nodesByZone({ A: ['voter', 'standby'], B: ['voter', 'standby'], C: ['voter', 'standby'] }),
    reconfiguration: 'promotes',
  },
  { id: 'ceph', nodes: fiveWithWitness },
  { id: 'drbd', nodes: nodesByZone({ A: ['voter'], B: ['voter'], C: ['diskless'] }), reconfiguration: 'stands-alone' },
  { id: 'kafka', nodes: onePerZone },
  { id: 'elasticsearch', nodes: fiveWithWitness, reconfiguration: 'shrinks' },
]

export function withTwoSites(system: QuorumSystem): QuorumSystem {
  return { ...system, nodes: system.nodes.map(node => (node.zone === 'C' ? { ...node, zone: 'A' } : node)) }
}

export function stateAfter(system: QuorumSystem, steps: readonly QuorumStep[]): QuorumState {
  const voters = system.nodes.flatMap(({ kind }, index) => (kind === 'standby' ? [] : [index]))
  const start: QuorumState = { lost: [], voters, leader: voters[0], hasQuorum: true }
  return steps.reduce((state, step) => updateLeader(system, state, applyStep(system, state, step)), start)
}

export function votesOf({ nodes }: QuorumSystem, { lost, voters }: Pick<QuorumState, 'lost' | 'voters'>): VoteCount {
  return countVotes(voters.length, voters.filter(index => !lost.includes(nodes[index].zone)).length)
}

function applyStep(system: QuorumSystem, state: QuorumState, step: QuorumStep): QuorumState {
  if (step.type === 'wait') {
    // Reconfiguration itself needs a quorum.
    return state.hasQuorum && system.reconfiguration
      ? { ...state, voters: RECONFIGURATIONS[system.reconfiguration](system, state) }
      : state
  }
  const otherLostZones = state.lost.filter(zone => zone !== step.zone)
  const lost = step.type === 'lose' ? [...otherLostZones, step.zone] : otherLostZones
  return resetDrbdVoters(system, { ...state, lost })
}

const liveDataNodes = ({ nodes }: QuorumSystem, { lost }: QuorumState) =>
  nodes.flatMap(({ zone, kind }, index) => (kind === 'voter' && !lost.includes(zone) ? [index] : []))

/** DRBD counts all votes again unless exactly one data node is up. */
function resetDrbdVoters(system: QuorumSystem, state: QuorumState): QuorumState {
  return system.reconfiguration === 'stands-alone' && liveDataNodes(system, state).length !== 1
    ? { ...state, voters: [...system.nodes.keys()] }
    : state
}

const RECONFIGURATIONS: Readonly<
  Record<NonNullable<QuorumSystem['reconfiguration']>, (system: QuorumSystem, state: QuorumState) => readonly number[]>
> = {
  'promotes'({ nodes }, { lost, voters, leader }) {
    const alive = (index: number) => !lost.includes(nodes[index].zone)
    const lostVoter = voters.find(index => !alive(index))
    const standbys = nodes.flatMap((_, index) => (alive(index) && !voters.includes(index) ? [index] : []))
    // A zone without a voter comes first (MicroK8s, failure-domain).
    const standbyInNewZone = standbys.find(
      index => !voters.some(voter => alive(voter) && nodes[voter].zone === nodes[index].zone),
    )
    // Such a zone also takes a vote from a zone that has two, except the leader's (go-dqlite, roles.go Adjust).
    const redundantVoter = voters.findLast(
      index => index !== leader && voters.some(other => other !== index && nodes[other].zone === nodes[index].zone),
    )
    // Replace a lost voter with any stand-by. With none lost, only spread the votes over more zones.
    const [demoted, promoted] =
      lostVoter === undefined ? [redundantVoter, standbyInNewZone] : [lostVoter, standbyInNewZone ?? standbys[0]]
    return promoted === undefined ? voters : voters.map(index => (index === demoted ? promoted : index))
  },
  // A node that left while the others kept quorum is no longer counted (drbd_state.c, calc_quorum).
  'stands-alone'(system, state) {
    const dataNodes = liveDataNodes(system, state)
    return dataNodes.length === 1 ? dataNodes : state.voters
  },
  'shrinks'({ nodes }, { lost, voters, leader }) {
    // Elasticsearch's own rule: an odd number of voters, live nodes first, shrinking to no fewer than three.
    const liveNodes = nodes.flatMap(({ zone }, index) => (lost.includes(zone) ? [] : [index]))
    return reconfigure(
      { nodes: nodes.map((_, id) => ({ id })), settings: { autoShrink: true } },
      liveNodes,
      leader,
      voters,
    )
  },
}

function updateLeader(system: QuorumSystem, before: QuorumState, { lost, voters }: QuorumState): QuorumState {
  const { nodes } = system
  const alive = voters.filter(index => !lost.includes(nodes[index].zone))
  // “A node that has lost quorum cannot regain quorum by connecting to a diskless node” (DRBD 9 user guide).
  const countedVoters = before.hasQuorum ? alive : alive.filter(index => nodes[index].kind !== 'diskless')
  const eligibleLeaders = alive.filter(index => nodes[index].kind === 'voter' || nodes[index].kind === 'standby')
  const hasQuorum = countVotes(voters.length, countedVoters.length).hasQuorum && eligibleLeaders.length > 0
  return {
    lost,
    voters,
    hasQuorum,
    leader: !hasQuorum ? -1 : eligibleLeaders.includes(before.leader) ? before.leader : eligibleLeaders[0],
  }
}
