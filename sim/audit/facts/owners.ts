/** Groups the pods of a kubectl dump by the workload that owns them. */
import type { Dump } from '../input/dump.ts'
import type { ObjectOf, Pod } from '../input/objects.ts'
import type { WorkloadId } from '../types.ts'
import { staticPodName } from './import-nodes.ts'

export interface PodGroup extends WorkloadId {
  readonly controller?: ObjectOf<'Deployment'>
  readonly pods: Pod[]
}

/** The kinds whose objects are read, and those that replace pods like a Deployment but are known by their pods only. */
export const CONTROLLER_KINDS = ['Deployment', 'StatefulSet', 'DaemonSet'] as const
export const PLAIN_OWNER_KINDS = ['ReplicaSet', 'ReplicationController', 'Job']

export function groupByOwner(dump: Dump, pods: readonly Pod[]): PodGroup[] {
  const groups = new Map<string, PodGroup>()
  for (const kind of CONTROLLER_KINDS) {
    for (const [key, controller] of dump[kind]) {
      const { namespace, name } = controller.metadata
      if (!controller.metadata.deletionTimestamp)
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
function ownerOf(pod: Pod): WorkloadId {
  const { namespace, name, labels, ownerReferences } = pod.metadata
  const owner = ownerReferences.find(reference => reference.controller) ?? ownerReferences.at(0)
  if (owner === undefined) return { namespace, kind: 'Pod', name }
  if (owner.kind === 'Node') return { namespace, kind: 'Node', name: staticPodName(pod) }
  const suffix = `-${labels['pod-template-hash']}`
  if (owner.kind === 'ReplicaSet' && owner.name.endsWith(suffix))
    return { namespace, kind: 'Deployment', name: owner.name.slice(0, -suffix.length) }
  const shadowsBuiltInKind = CONTROLLER_KINDS.some(kind => kind === owner.kind) && !owner.apiVersion.startsWith('apps/')
  return { namespace, kind: shadowsBuiltInKind ? `${owner.kind}.${owner.apiVersion}` : owner.kind, name: owner.name }
}
