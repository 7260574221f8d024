/**
 * Runs a fuzz case, checking the invariants after every event. Then repairs all faults and checks liveness: the cluster
 * must elect a master, allocate and balance shards and acknowledge a write.
 */
import { createFuzz, type CheckedRunner, type FuzzFailure } from '../../kernel/fuzz.ts'
import type { Engine } from '../../kernel/world.ts'
import { candidateNodesFor } from './deciders.ts'
import { CopyStatus, Mode, Outcome, type ClusterState, type ElasticState } from './state.ts'
import { newestCommittedState } from './view.ts'
import { elasticsearch } from './world.ts'

export { generateFuzzCase } from './fuzz-case.ts'

const { act } = elasticsearch

/** Covers fault detection, elections, lag timeouts, allocation delays and recoveries in sequence, µs. */
const RECOVERY_TIMEOUT = 400_000_000
const POLL_INTERVAL = 5_000_000

export const fuzz = createFuzz(elasticsearch, checkLiveness)

function checkLiveness(engine: Engine<ElasticState>, runWithChecks: CheckedRunner): FuzzFailure | null {
  const { state, kernel } = engine
  repairAllFaults(engine)
  const repairedAt = kernel.now
  while (kernel.now - repairedAt < RECOVERY_TIMEOUT) {
    const failure = runWithChecks(engine, kernel.now + POLL_INTERVAL)
    if (failure) return failure
    if (hasConverged(state) && probeWrite(engine, repairedAt)) return null
  }
  const nodeSummaries = state.nodes.map(
    n => `${n.name} ${['candidate', 'master', 'follower'][n.mode]} of term ${n.term}, state ${n.acceptedState.version}`,
  )
  return {
    at: kernel.now,
    property: 'progress',
    sentence: `no recovery ${RECOVERY_TIMEOUT / 1e6} s after all repairs: ${nodeSummaries.join(' · ')}`,
  }
}

function repairAllFaults({ state, kernel }: Engine<ElasticState>): void {
  const { sites } = state.network
  for (const from of sites) for (const to of sites) act(state, kernel, { type: 'heal', from, to })
  for (const { name } of state.nodes) {
    for (const type of ['rejoin', 'resume', 'start'] as const) act(state, kernel, { type, node: name })
    for (const { name: other } of state.nodes) act(state, kernel, { type: 'heal', from: name, to: other })
  }
  for (const from of sites) for (const to of sites) act(state, kernel, { type: 'delay', from, to, latency: 1_000 })
}

function hasConverged(state: ElasticState): boolean {
  const masters = state.nodes.filter(n => n.mode === Mode.Leader)
  const cluster = newestCommittedState(state)
  if (masters.length !== 1 || cluster === null || cluster.nodes.length < state.nodes.length) return false
  if (
    state.nodes.some(
      n => n.leader !== masters[0].index || (n.appliedState !== cluster && n.appliedState?.version !== cluster.version),
    )
  )
    return false
  return (
    cluster.shards.length > 0 &&
    isBalanced(state, cluster) &&
    cluster.shards.every(shard =>
      shard.copies.every(
        c =>
          c.status === CopyStatus.Started ||
          (c.status === CopyStatus.Unassigned && candidateNodesFor(state, cluster, shard).length === 0),
      ),
    )
  )
}

/** Counts copies per zone and per node, without the balancer's weights, to find a move that should have been made. */
function isBalanced(state: ElasticState, cluster: ClusterState): boolean {
  const { nodes, settings } = state
  const isGreen = cluster.shards.every(s => s.copies.every(c => c.status === CopyStatus.Started))
  const zoneCount = new Set(nodes.filter(n => n.isDataNode).map(n => n.site)).size
  const countCopiesOn = (node: number, shards = cluster.shards) =>
    shards.filter(s => s.copies.some(c => c.node === node)).length
  return cluster.shards.every(shard => {
    const shardsOfIndex = cluster.shards.filter(s => s.indexId === shard.indexId)
    const startedCopies = shard.copies.filter(c => c.status === CopyStatus.Started)
    return startedCopies.every(copy => {
      const copiesInZone = startedCopies.filter(c => nodes[c.node].site === nodes[copy.node].site).length
      const isZoneOverfull = settings.awareness && copiesInZone > Math.ceil(shard.copies.length / zoneCount)
      const isLighter = (node: number) =>
        countCopiesOn(node) + 1 < countCopiesOn(copy.node) &&
        countCopiesOn(node, shardsOfIndex) < countCopiesOn(copy.node, shardsOfIndex)
      return !candidateNodesFor(state, cluster, shard, copy).some(
        node => isZoneOverfull || (isGreen && isLighter(node)),
      )
    })
  })
}

/**
 * True once a write sent after `repairedAt` is acknowledged; sends one if none is pending. Also true if a shard has no
 * started copy, since writes to it cannot succeed.
 */
function probeWrite({ state, kernel }: Engine<ElasticState>, repairedAt: number): boolean {
  if (newestCommittedState(state)?.shards.some(s => s.copies.every(c => c.status !== CopyStatus.Started))) return true
  const probes = state.requests.filter(r => r.sentAt >= repairedAt && r.kind === 'index')
  if (probes.some(r => r.outcome === Outcome.Ok)) return true
  if (probes.every(r => r.outcome !== Outcome.Waiting))
    act(state, kernel, { type: 'index', client: state.clients[0].description.name })
  return false
}
