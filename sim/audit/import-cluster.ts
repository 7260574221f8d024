/**
 * Turns the objects of a kubectl dump into the nodes and workloads that the audit simulates. What the simulator cannot
 * represent is recorded in each workload's `signs`.
 */
import { sumBy } from 'es-toolkit/math'
import { relateWorkloads } from './graph/graph.ts'
import { findMissing, listUnseenKinds } from './graph/missing.ts'
import type { Dump } from './input/dump.ts'
import { isUnfinished } from './input/objects.ts'
import { checkCount, LIMITS } from './model/limits.ts'
import type { Cluster } from './model/types.ts'
import { matches, NODE_HELPERS } from './products/traits.ts'
import { COMPONENT_PATTERN, importNodes, isSystemStaticPod, staticPodName } from './workloads/import-nodes.ts'
import { groupByOwner } from './workloads/owners.ts'
import { toPodFields } from './workloads/pod-fields.ts'
import { indexStorage } from './workloads/storage.ts'
import { findPerPodLabels, isServing, toWorkload, traitsOf } from './workloads/workload.ts'

const CLUSTER_NAME_LABEL = /(?:^|\/)cluster(?:-?name)?$/

export function importCluster(dump: Dump): Cluster {
  // A Terminating pod frees its room long before the first eviction.
  const pods = [...dump.Pod.values()].filter(pod => isUnfinished(pod) && !pod.metadata.deletionTimestamp)
  const ownPods = pods.filter(pod => !isSystemStaticPod(pod))
  const groups = groupByOwner(dump, ownPods)
    .filter(group => !matches(NODE_HELPERS, traitsOf(group)))
    .filter(group => group.kind !== 'Job' || group.pods.some(pod => isServing(dump, pod)))
  const perPodLabels = new Set(groups.flatMap(findPerPodLabels))
  const countedPods = new Set(groups.flatMap(group => group.pods.filter(pod => isServing(dump, pod))))
  const storage = indexStorage(dump)
  const nodes = importNodes(dump)
  const imported = groups
    .map(group => ({ ...group, workload: toWorkload(dump, group, perPodLabels, storage) }))
    .filter(({ workload }) => workload.desired > 0)
  const { workloads, services, webhooks } = relateWorkloads(dump, imported, nodes)
  const podCount = sumBy(workloads, ({ desired }) => desired)
  checkCount(podCount, LIMITS.pods, 'pods')
  const strays = pods.filter(({ spec }) => spec.nodeName !== '' && !dump.Node.has(spec.nodeName))
  const version = [...dump.Node.values()][0].status.nodeInfo?.kubeletVersion ?? ''
  return {
    name: Object.entries(nodes[0].nodeFields.labels ?? {}).find(([key]) => CLUSTER_NAME_LABEL.test(key))?.[1],
    hasServices: dump.Service.size > 0,
    unseenKinds: listUnseenKinds(dump, workloads),
    nodes,
    workloads,
    otherPods: pods
      .filter(pod => dump.Node.has(pod.spec.nodeName) && !countedPods.has(pod))
      .map(pod => ({ ...toPodFields([pod]), name: pod.metadata.name, kind: 'pod', on: [pod.spec.nodeName] })),
    webhooks,
    minorVersion: Number(/^v1\.(\d+)/.exec(version)?.[1]) || undefined,
    services,
    absentNodes: [...new Set(strays.map(pod => pod.spec.nodeName))],
    lacksControlPlane: strays.some(pod => isSystemStaticPod(pod) && COMPONENT_PATTERN.test(staticPodName(pod))),
    hasPods: pods.length > 0,
    missing: findMissing(dump, workloads),
  }
}
