/** With `externalTrafficPolicy: Local`, a node passes a request from outside to its own pods only. */
import {
  findUntoleratedTaint,
  matchesLabels,
  matchesNodeSelector,
  requirementsOf,
  toLabelMap,
} from '../../worlds/platform/kubernetes/selectors.ts'
import { hasReadyCondition, type ObjectOf, type Pod } from '../input/objects.ts'
import type { LocalPods } from '../model/restriction.ts'
import { nodesOf, type Inventory } from './services.ts'

export interface LocalPolicy {
  readonly service: string
  /** The nodes that have a ready pod of the Service. */
  readonly podNodes: readonly string[]
  /** Those nodes, and all on which a new pod may be placed. */
  readonly hosts: readonly string[]
}

/** Undefined if the Service has another policy. */
export function findLocalPolicy(inventory: Inventory, service: string): LocalPolicy | undefined {
  const { dump, imported, backends } = inventory
  if (dump.Service.get(service)!.spec.externalTrafficPolicy !== 'Local') return undefined
  const positions = backends.get(service)!
  const podNodes = nodesOf(inventory, positions)
  // The pods of a DaemonSet, and those without a controller, never move.
  const movable = positions.map(i => imported[i]).filter(({ workload }) => workload.model.kind !== 'pod')
  const suitable = [...dump.Node].filter(([, node]) => movable.some(({ pods }) => canHost(node, pods[0])))
  return { service, podNodes, hosts: [...new Set([...podNodes, ...suitable.map(([name]) => name)])] }
}

/** @param receivers the nodes to which requests for the Service's address can go */
export function restrictToLocalPods(policy: LocalPolicy | undefined, receivers: readonly string[]): LocalPods[] {
  if (policy === undefined || receivers.length === 0) return []
  const unreachedHosts = policy.hosts.filter(node => !receivers.includes(node))
  if (unreachedHosts.length === 0) return []
  const nodes = keepAnswering(policy, receivers)
  return [{ kind: 'local-policy', nodes, unreachedHosts, sources: [`Service ${policy.service}`], isCertain: true }]
}

/** Those of these nodes that would answer a request today. */
export const keepAnswering = (policy: LocalPolicy | undefined, nodes: readonly string[]) =>
  nodes.filter(node => policy?.podNodes.includes(node) ?? true)

/** Room, volumes and the rules between pods are ignored: they can only rule out more nodes. */
function canHost(node: ObjectOf<'Node'>, { spec }: Pod): boolean {
  if (!hasReadyCondition(node) || node.spec.unschedulable) return false
  if (findUntoleratedTaint(node.spec.taints, spec.tolerations)) return false
  const labels = toLabelMap(node.metadata.labels)
  if (!matchesLabels(requirementsOf({ matchLabels: spec.nodeSelector }), labels)) return false
  const affinity = spec.affinity.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  return affinity === undefined || matchesNodeSelector(affinity, { name: node.metadata.name, labels })
}
