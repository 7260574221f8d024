/**
 * Turns the objects of a kubectl dump into the nodes and workloads that the audit simulates. What the simulator cannot
 * represent is recorded in each workload's `caveats`.
 */
import type { WorkloadDescription } from '../../worlds/platform/description.ts'
import { caveatsWhere } from '../caveats.ts'
import type { Cluster, ClusterNode, Workload, WorkloadId } from '../types.ts'
import { checkCount, LIMITS } from './limits.ts'
import { hasReadyCondition } from './objects.ts'
import type { Dump, ObjectOf, Pod } from './objects.ts'
import { findPlacementCaveats, toPodFields } from './pod-fields.ts'
import { importStorage, ZONE_LABELS } from './storage.ts'

interface PodGroup extends WorkloadId {
  readonly controller?: ObjectOf<'Deployment'>
  readonly pods: Pod[]
}

const CONTROLLER_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet'] as const

export function importCluster(dump: Dump): Cluster {
  const pods = [...dump.Pod.values()].filter(({ status }) => status.phase !== 'Succeeded' && status.phase !== 'Failed')
  const groups = groupByOwner(
    dump,
    pods.filter(pod => !isSystemStaticPod(pod) && !pod.metadata.deletionTimestamp),
  )
  const perPodLabels = new Set(groups.flatMap(findPerPodLabels))
  const workloads = groups.map(group => toWorkload(dump, group, perPodLabels)).filter(({ desired }) => desired > 0)
  checkCount(
    workloads.reduce((sum, { desired }) => sum + desired, 0),
    LIMITS.pods,
    'pods',
  )
  const [etcdPods, apiPods] = ['etcd', 'kube-apiserver'].map(name =>
    pods.filter(pod => isSystemStaticPod(pod) && pod.metadata.name === `${name}-${pod.spec.nodeName}`),
  )
  const version = [...dump.Node.values()][0].status.nodeInfo?.kubeletVersion ?? ''
  return {
    nodes: importNodes(dump, etcdPods, apiPods),
    workloads,
    otherPods: pods
      .filter(pod => dump.Node.has(pod.spec.nodeName) && (isSystemStaticPod(pod) || !isServing(dump, pod)))
      .map(pod => ({ ...toPodFields([pod]), name: pod.metadata.name, kind: 'pod', on: [pod.spec.nodeName] })),
    minorVersion: Number(/^v1\.(\d+)/.exec(version)?.[1]) || undefined,
    hasPods: pods.length > 0,
    hasUnreadyControlPlanePod: [...etcdPods, ...apiPods].some(pod => isOnReadyNode(dump, pod) && !isServing(dump, pod)),
  }
}

function importNodes(dump: Dump, etcdPods: readonly Pod[], apiPods: readonly Pod[]): ClusterNode[] {
  const nodes = [...dump.Node.values()]
  const hasRole = ({ metadata: { labels } }: ObjectOf<'Node'>, role: string) =>
    `node-role.kubernetes.io/${role}` in labels || labels['kubernetes.io/role'] === role
  // API server pods with no etcd pod beside them mean that etcd runs somewhere the dump does not show.
  const assumesStackedEtcd = etcdPods.length + apiPods.length === 0 && !nodes.some(node => hasRole(node, 'etcd'))
  return nodes.map(node => {
    const { name, labels } = node.metadata
    const { cpu, memory, pods } = node.status.allocatable
    const runsApiServer = ['control-plane', 'controlplane', 'master'].some(role => hasRole(node, role))
    return {
      name,
      zone: ZONE_LABELS.map(key => labels[key]).find(Boolean) ?? '',
      ready: hasReadyCondition(node),
      runsApiServer,
      runsEtcd: assumesStackedEtcd
        ? runsApiServer
        : hasRole(node, 'etcd') || etcdPods.some(pod => pod.spec.nodeName === name),
      nodeFields: { ...node.spec, labels, allocatable: { cpu, memory, pods } },
    }
  })
}

const isSystemStaticPod = ({ metadata }: Pod) =>
  metadata.ownerReferences.some(owner => owner.kind === 'Node') &&
  /^(?:kube-system$|openshift-)/.test(metadata.namespace)

function isOnReadyNode(dump: Dump, pod: Pod): boolean {
  const node = dump.Node.get(pod.spec.nodeName)
  return node !== undefined && hasReadyCondition(node)
}

const isServing = (dump: Dump, pod: Pod) =>
  hasReadyCondition(pod) && !pod.metadata.deletionTimestamp && isOnReadyNode(dump, pod)

function groupByOwner(dump: Dump, pods: readonly Pod[]): PodGroup[] {
  const groups = new Map<string, PodGroup>()
  for (const kind of CONTROLLER_KINDS) {
    for (const [key, controller] of dump[kind]) {
      const { namespace, name } = controller.metadata
      groups.set(`${kind}/${key}`, { namespace, kind, name, controller, pods: [] })
    }
  }
  for (const pod of pods) {
    const owner = ownerOf(pod)
    const key = `${owner.kind}/${owner.namespace}/${owner.name}`
    if (!groups.has(key)) groups.set(key, { ...owner, pods: [] })
    groups.get(key)!.pods.push(pod)
  }
  return [...groups.values()]
}

/** ReplicaSets are not in the dump, but a Deployment names each one after itself and the template's hash. */
function ownerOf({ metadata: { namespace, name, labels, ownerReferences } }: Pod): WorkloadId {
  const owner = ownerReferences.find(reference => reference.controller) ?? ownerReferences.at(0)
  if (owner === undefined || owner.kind === 'Node') return { namespace, kind: 'Pod', name }
  const suffix = `-${labels['pod-template-hash']}`
  if (owner.kind === 'ReplicaSet' && owner.name.endsWith(suffix))
    return { namespace, kind: 'Deployment', name: owner.name.slice(0, -suffix.length) }
  const shadowsBuiltInKind = CONTROLLER_KINDS.some(kind => kind === owner.kind) && !owner.apiVersion.startsWith('apps/')
  return { namespace, kind: shadowsBuiltInKind ? `${owner.kind}.${owner.apiVersion}` : owner.kind, name: owner.name }
}

function findPerPodLabels({ namespace, pods }: PodGroup): string[] {
  return [...new Set(pods.flatMap(pod => Object.keys(pod.metadata.labels)))]
    .filter(key => pods.some(pod => pod.metadata.labels[key] !== pods[0].metadata.labels[key]))
    .map(key => `${namespace}/${key}`)
}

function toWorkload(dump: Dump, group: PodGroup, perPodLabels: ReadonlySet<string>): Workload {
  const { namespace, kind, name, controller } = group
  const declaredPodCount = kind === 'DaemonSet' ? controller?.status.desiredNumberScheduled : controller?.spec.replicas
  const identity = { namespace, kind, name, desired: declaredPodCount ?? Math.max(1, group.pods.length) }
  if (group.pods.length === 0) {
    const model = { name, kind: 'pod', replicas: 0, on: [] } as const
    return { ...identity, priority: 0, model, caveats: ['no-pods'], volumeAffinities: [] }
  }
  const ordinalOf = (pod: Pod) => (kind === 'StatefulSet' ? Number(pod.metadata.name.split('-').at(-1)) : 0)
  const servingPods = group.pods.filter(pod => isServing(dump, pod)).sort((a, b) => ordinalOf(a) - ordinalOf(b))
  const pendingPods = group.pods.filter(pod => !pod.spec.nodeName)
  const pods = [...new Set([...servingPods, ...pendingPods, ...group.pods])]
  const storage = importStorage(dump, pods)
  const isBuiltIn = CONTROLLER_KINDS.some(builtIn => builtIn === kind)
  const modelKind = modelKindOf(kind)
  const isReplaced = modelKind !== 'pod'
  return {
    ...identity,
    priority: pods[0].spec.priority,
    volumeAffinities: storage.affinities,
    model: {
      ...toPodFields(pods),
      name,
      kind: modelKind,
      // A pod that has a node but is not ready is left out: nothing says that its replacement would work.
      replicas: Math.max(
        servingPods.length,
        isReplaced ? Math.min(identity.desired, servingPods.length + pendingPods.length) : 0,
      ),
      on: servingPods.map(pod => pod.spec.nodeName),
      podNames: servingPods.map(pod => pod.metadata.name),
      podManagementPolicy: controller?.spec.podManagementPolicy,
      ...(isBuiltIn && isReplaced && { volume: storage.volume, persistentVolumes: storage.persistentVolumes }),
    },
    caveats: [
      ...storage.caveats,
      ...(isReplaced ? findPlacementCaveats(pods, controller?.spec.template?.spec, perPodLabels) : []),
      ...caveatsWhere({
        'no-pods': pods.some(({ spec }) => spec.nodeName !== '' && !dump.Node.has(spec.nodeName)),
        'no-controller': isBuiltIn && !controller,
        'owner': !isBuiltIn && kind !== 'Pod',
        'operator': isReplaced && (!isBuiltIn || Boolean(controller?.metadata.ownerReferences.length)),
        'quorum': kind === 'StatefulSet' && identity.desired > 1,
        'mixed': servingPods.length > identity.desired,
      }),
    ],
  }
}

/**
 * A DaemonSet's pods never move, so they are imported as they are. The pods of an unknown controller are replaced like
 * a Deployment's, only so that they compete for room with the others.
 */
function modelKindOf(kind: string): WorkloadDescription['kind'] {
  if (kind === 'Pod' || kind === 'DaemonSet') return 'pod'
  return kind === 'StatefulSet' ? 'statefulset' : 'deployment'
}
