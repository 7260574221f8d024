/** Imports the Nodes of a kubectl dump, with the control-plane components that each one runs. */
import { parseQuantity } from '../../worlds/platform/kubernetes/quantity.ts'
import type { Dump } from '../input/dump.ts'
import { hasControlPlaneRole, hasRole, identityOf } from '../input/node-lists.ts'
import { hasReadyCondition, type ObjectOf, type Pod } from '../input/objects.ts'
import type { ClusterNode, ControlPlaneComponent } from '../model/types.ts'

export const COMPONENT_PATTERN = /^(?:openshift-)?(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)$/

export const isSystemStaticPod = ({ metadata }: Pod) =>
  metadata.ownerReferences.some(owner => owner.kind === 'Node') &&
  /^(?:kube-system$|openshift-)/.test(metadata.namespace)

/** The kubelet appends its node's name to that of a static pod. */
export const staticPodName = ({ metadata: { name }, spec: { nodeName } }: Pod) =>
  name.endsWith(`-${nodeName}`) ? name.slice(0, -nodeName.length - 1) : name

/** Where the dump shows a component's pods, they prevail over the nodes' role labels. */
export function importNodes(dump: Dump): ClusterNode[] {
  const nodes = [...dump.Node.values()]
  const componentsByNode = new Map<string, ClusterNode['components']>()
  for (const pod of [...dump.Pod.values()].filter(isSystemStaticPod)) {
    const [, component] = COMPONENT_PATTERN.exec(staticPodName(pod)) ?? []
    const { nodeName } = pod.spec
    if (component)
      componentsByNode.set(nodeName, {
        ...componentsByNode.get(nodeName),
        [component]: hasReadyCondition(pod) && isReporting(dump.Node.get(nodeName)),
      })
  }
  const isShown = (component: ControlPlaneComponent) => [...componentsByNode.values()].some(each => component in each)
  // k3s gives the etcd role to each member of its own etcd. Several servers without it share an external database.
  const isK3s = (node: ObjectOf<'Node'>) => node.status.nodeInfo?.kubeletVersion?.includes('+k3s')
  const sharesDatabase = nodes.filter(hasControlPlaneRole).filter(isK3s).length > 1
  // API server pods with no etcd pod beside them mean that etcd runs somewhere the dump does not show.
  const assumesStackedEtcd =
    !sharesDatabase && !isShown('etcd') && !isShown('kube-apiserver') && !nodes.some(node => hasRole(node, 'etcd'))
  // OpenShift accepts arbiters beside two control planes or more (openshift/installer, pkg/types/validation). The role
  // may also be that of a storage's arbiter, which is likelier if it would make an odd number of votes even.
  const controlPlaneCount = nodes.filter(hasControlPlaneRole).length
  const arbiters = nodes.filter(node => hasRole(node, 'arbiter') && !hasControlPlaneRole(node))
  const mayHaveArbiters = controlPlaneCount >= 2 && (controlPlaneCount % 2 === 0 || arbiters.length % 2 === 0)
  return nodes.map(node => {
    const { name, labels } = node.metadata
    const { cpu, memory, pods, ...scalars } = node.status.allocatable
    const components = componentsByNode.get(name) ?? {}
    const runsApiServer = isShown('kube-apiserver') ? 'kube-apiserver' in components : hasControlPlaneRole(node)
    const isArbiter = hasRole(node, 'arbiter') && (isShown('etcd') ? 'etcd' in components : mayHaveArbiters)
    const scalarResources = {
      'ephemeral-storage': Infinity,
      ...Object.fromEntries(Object.entries(scalars).map(([resource, quantity]) => [resource, parseQuantity(quantity)])),
    }
    return {
      ...identityOf(node),
      ready: hasReadyCondition(node),
      runsApiServer,
      isArbiter,
      hasUnsureVote: arbiters.includes(node) && !isShown('etcd') && controlPlaneCount > 2,
      runsEtcd: assumesStackedEtcd ? runsApiServer || isArbiter : hasRole(node, 'etcd') || 'etcd' in components,
      isEtcdAssumed: assumesStackedEtcd,
      components,
      nodeFields: {
        ...node.spec,
        labels,
        hasDefaultRoleLabel: false,
        allocatable: { cpu, memory, pods },
        scalarResources,
      },
    }
  })
}

/** Once a kubelet is silent, its node's condition is `Unknown`, and the status of its pods is out of date. */
const isReporting = (node?: ObjectOf<'Node'>) =>
  node !== undefined && node.status.conditions.some(({ type, status }) => type === 'Ready' && status !== 'Unknown')
