/**
 * Builds the simulation's initial state from a description of the cluster (sites, nodes, indices and clients). Disks
 * are those of a cluster that has just been bootstrapped.
 */
import { createNetwork } from '../../kernel/network.ts'
import { createProcess } from '../../kernel/process.ts'
import { NOBODY as NO_OWNER } from '../../kernel/queue.ts'
import { nextUint32, streamOf } from '../../kernel/random.ts'
import type { Kernel } from '../../kernel/world.ts'
import { linkSettingsBetween } from '../../topology/description.ts'
import { settingsOf, type ElasticDescription, type NodeDescription } from './description.ts'
import { NO_NODE, type ClusterState, type ElasticState, type NodeState } from './state.ts'
import { createVolatileState } from './mode.ts'
import { ScheduledKind, schedule } from './scheduled.ts'

/** When an index is created unless its description says otherwise, µs. */
const DEFAULT_CREATED_AT = 2_000_000

export function build(description: ElasticDescription, kernel: Kernel): ElasticState {
  const sites = description.sites.map(s => s.name)
  const { nodes, clients, indices, initialMasterNodes } = description
  const endpoints = [...nodes, ...clients].map(e => ({ name: e.name, site: sites.indexOf(e.site) }))
  const initialVoters = nodes.flatMap((n, i) =>
    n.roles.includes('master') && (initialMasterNodes?.includes(n.name) ?? n.startAt !== null) ? [i] : [],
  )
  // As in Elasticsearch, the initial voting configuration is in a state that was never published.
  const bootstrapState: ClusterState = {
    term: 0,
    version: 0,
    master: NO_NODE,
    nodes: [],
    committedConfig: initialVoters,
    votingConfig: initialVoters,
    shards: [],
    lastAllocationId: 0,
  }
  const state: ElasticState = {
    settings: settingsOf(description),
    network: createNetwork(kernel.random, sites, endpoints, (a, b) =>
      linkSettingsBetween(description.links, sites[a], sites[b]),
    ),
    indices: indices.map(i => ({ shards: 1, replicas: 1, createdAt: DEFAULT_CREATED_AT, ...i })),
    nodes: nodes.map((n, i) => createNode(kernel, n, i, sites.indexOf(n.site), bootstrapState)),
    clients: clients.map((c, i) => ({
      index: i,
      endpoint: nodes.length + i,
      description: c,
      isStopped: false,
      nodes: c.nodes.map(name => nodes.findIndex(n => n.name === name)),
    })),
    requests: [],
  }
  nodes.forEach(({ startAt }, i) => {
    kernel.processes.push(createProcess())
    if (startAt !== null) schedule(kernel, startAt ?? 0, ScheduledKind.Start, NO_OWNER, i)
  })
  state.indices.forEach(({ createdAt }, i) => schedule(kernel, createdAt, ScheduledKind.CreateIndex, NO_OWNER, i))
  return state
}

function createNode(
  { random }: Kernel,
  { name, roles }: NodeDescription,
  index: number,
  site: number,
  acceptedState: ClusterState,
): NodeState {
  return {
    index,
    name,
    site,
    id: nextUint32(streamOf(random, `${name}/id`)),
    electionRandom: streamOf(random, `${name}/election`),
    isMasterEligible: roles.includes('master'),
    isVotingOnly: roles.includes('voting_only'),
    isDataNode: roles.includes('data'),
    term: 0,
    acceptedState,
    copies: [],
    isPoweredOff: false,
    stoppedAt: -1,
    appliedAt: -1,
    ...createVolatileState(),
    discoveryGeneration: 0,
    electionAttemptCount: 0,
    electionTimer: { startedAt: 0, endsAt: 0 },
    previousElectionTimer: { startedAt: 0, endsAt: 0 },
    schedulerGeneration: 0,
    preVote: { round: 0, joins: [], isFinished: true },
    nextReplicationId: 1,
  }
}
