/**
 * The names that each product gives to the settings that a scenario has as fields, by world. A name that ends in `.ms`
 * or `.seconds` gives its unit to a bare number.
 */
import { normalize, type Aliases, type Finding } from '../kernel/normalize.ts'
import type { AnyWorld } from '../kernel/world.ts'

const KUBERNETES: Aliases = { 'pod-max-in-unschedulable-pods-duration': 'pendingPodRetryDelay' }

export const SETTING_NAMES: Readonly<Record<string, Aliases | undefined>> = {
  'platform': KUBERNETES,
  'platform-etcd': KUBERNETES,
  'etcd': { 'quota-backend-bytes': 'quota', 'initial-cluster-token': 'token', 'initial-cluster-state': 'state' },
  'kafka': {
    'broker.rack': 'rack',
    'replication.factor': 'replicationFactor',
    'replica-assignment': 'replicas',
    'default.replication.factor': 'defaultReplicationFactor',
    'min.insync.replicas': 'minInsyncReplicas',
    'unclean.leader.election.enable': 'uncleanLeaderElection',
    'unclean.leader.election.interval.ms': 'uncleanElectionInterval',
    'eligible.leader.replicas.version': 'eligibleLeaderReplicas',
    'replica.lag.time.max.ms': 'replicaLagTimeMax',
    'broker.session.timeout.ms': 'sessionTimeout',
    'broker.heartbeat.interval.ms': 'heartbeatInterval',
    'controller.quorum.fetch.timeout.ms': 'controllerTimeout',
    'leader.imbalance.check.interval.seconds': 'leaderImbalanceInterval',
    'request.timeout.ms': 'requestTimeout',
    'delivery.timeout.ms': 'deliveryTimeout',
  },
  'elasticsearch': {
    'node.roles': 'roles',
    'number_of_shards': 'shards',
    'index.number_of_shards': 'shards',
    'number_of_replicas': 'replicas',
    'index.number_of_replicas': 'replicas',
    'index.unassigned.node_left.delayed_timeout': 'delayedTimeout',
    'cluster.initial_master_nodes': 'initialMasterNodes',
    'cluster.auto_shrink_voting_configuration': 'autoShrink',
    'cluster.routing.allocation.awareness.force.zone.values': 'forcedZones',
    'discovery.zen.minimum_master_nodes': 'minimumMasterNodes',
  },
}

/** For a program that spells a field as only files may: the end of an error, with the right name. Otherwise empty. */
export function spellingHint({ id, schemas }: AnyWorld, description: unknown): string {
  const findings: Finding[] = []
  if (schemas) normalize(schemas.description, description, { aliases: SETTING_NAMES[id] ?? {}, findings })
  const renamed = findings.find(finding => finding.kind === 'renamed-field')
  if (!renamed) return ''
  const written = String(renamed.path.at(-1))
  const unit = /(?:ms|seconds)$/i.test(written) ? ', en µs' : ''
  return ` ; ici, « ${written} » s’écrit « ${renamed.name} »${unit}`
}
