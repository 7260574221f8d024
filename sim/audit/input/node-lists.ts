/** Identifies nodes, and refuses the lists of nodes of several clusters: their sum would have votes that none has. */
import { partition } from 'es-toolkit/array'
import { InputError } from '../model/limits.ts'
import { isSameCluster, type NodeIdentity } from '../model/same-cluster.ts'
import { ZONE_LABELS } from '../model/sites.ts'
import type { ObjectOf, Pod } from './objects.ts'

type Node = ObjectOf<'Node'>
export type NodeOrPod = Node | Pod

export const hasRole = ({ metadata: { labels } }: Node, role: string) =>
  `node-role.kubernetes.io/${role}` in labels || labels['kubernetes.io/role'] === role

export const hasControlPlaneRole = (node: Node) =>
  ['control-plane', 'controlplane', 'master'].some(role => hasRole(node, role))

export const identityOf = ({ metadata: { name, uid, labels } }: Node): NodeIdentity => ({
  name,
  zone: ZONE_LABELS.map(key => labels[key]).find(Boolean) ?? '',
  uid,
})

/** The nodes of one document. Empty if its own pods show that the cluster has other nodes, which may be in another. */
export function toNodeList(objects: readonly NodeOrPod[]): Node[] {
  const [pods, nodes] = partition(objects, isPod)
  const names = new Set(nodes.map(node => node.metadata.name))
  const isPartial = pods.some(({ spec }) => spec.nodeName !== '' && !names.has(spec.nodeName))
  return isPartial ? [] : nodes
}

const isPod = (object: NodeOrPod): object is Pod => 'nodeName' in object.spec

export function checkNodeLists(lists: readonly (readonly Node[])[]): void {
  // Some tools write each node in a document of its own.
  if (lists.every(list => list.length === 1)) return
  const earlier = new Map<string, Node>()
  for (const list of lists) {
    if (earlier.size > 0 && !belongTogether([...earlier.values()], list))
      throw new InputError(
        'Cet export mêle plusieurs clusters : il a deux listes de nœuds différentes. Auditez chaque cluster à part, avec tous ses nœuds dans une seule liste.',
      )
    for (const node of list) earlier.set(node.metadata.name, node)
  }
}

const belongTogether = (a: readonly Node[], b: readonly Node[]) =>
  isSameCluster(a.map(identityOf), b.map(identityOf)) || isSplitByRole(a, b) || isSplitByRole(b, a)

/** The control planes and the workers of one cluster may have been exported apart. */
const isSplitByRole = (controlPlanes: readonly Node[], workers: readonly Node[]) =>
  controlPlanes.every(hasControlPlaneRole) && !workers.some(hasControlPlaneRole)
