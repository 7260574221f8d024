/**
 * Follows a workload's claims to their PersistentVolumes in a kubectl dump, to find which nodes can mount them.
 * `caveats` flags storage whose survival the audit cannot judge.
 */
import type { NodeSelector, PersistentVolume } from '../../worlds/platform/kubernetes/api-types.ts'
import { matchesNodeSelector, toLabelMap } from '../../worlds/platform/kubernetes/selectors.ts'
import { caveatsWhere } from '../caveats.ts'
import { ZONE_LABELS } from '../sites.ts'
import type { Volume } from '../types.ts'
import type { Dump, ObjectOf, Pod } from './objects.ts'

const NODE_LOCAL_VOLUME_TYPES = ['emptyDir', 'configMap', 'secret', 'projected', 'downwardAPI', 'hostPath', 'image']

/** The nodes of each Longhorn volume's healthy replicas, by volume handle. */
export function indexReplicas(dump: Dump): Map<string | undefined, string[]> {
  const nodesByVolume = new Map<string | undefined, string[]>()
  for (const { spec } of dump.Replica.values())
    if (spec.healthyAt && !spec.failedAt)
      nodesByVolume.set(spec.volumeName, [...(nodesByVolume.get(spec.volumeName) ?? []), spec.nodeID])
  return nodesByVolume
}

export function importStorage(dump: Dump, pods: readonly Pod[], replicas: ReturnType<typeof indexReplicas>) {
  const toVolume = (volume: ObjectOf<'PersistentVolume'>): Volume => ({
    name: volume.metadata.name,
    csiDriver: volume.spec.csi?.driver ?? '',
    affinity: affinityOf(volume).at(0),
    replicaNodes: replicas.get(volume.spec.csi?.volumeHandle),
  })
  const volumesByPod = pods.map(pod => volumesOf(dump, pod))
  const volumes = volumesByPod.flat().filter(volume => volume !== undefined)
  const isExclusive = volumes.some(
    ({ spec }) => !spec.accessModes.includes('ReadWriteMany') && spec.accessModes.join() !== 'ReadOnlyMany',
  )
  const hasInlineStorage = pods.some(({ spec }) =>
    spec.volumes.some(({ type, claim }) => !claim && !NODE_LOCAL_VOLUME_TYPES.includes(type)),
  )
  return {
    volume: isExclusive ? ('single' as const) : undefined,
    persistentVolumes: volumesByPod.map(podVolumes => mergeVolumeAffinities(dump, podVolumes.flatMap(affinityOf))),
    volumesByPod: volumesByPod.map(podVolumes => podVolumes.flatMap(volume => (volume ? toVolume(volume) : []))),
    caveats: caveatsWhere({
      'no-volume': volumesByPod.flat().includes(undefined),
      'storage': hasInlineStorage,
      'local-disk': volumes.some(({ spec }) => spec.hostPath && !spec.nodeAffinity),
    }),
  }
}

/** Undefined stands for an object that is missing from the dump. An unbound claim has no volume yet. */
function volumesOf(dump: Dump, { metadata, spec }: Pod) {
  return spec.volumes.flatMap(({ claim: name }) => {
    if (name === undefined) return []
    const claim = dump.PersistentVolumeClaim.get(`${metadata.namespace}/${name}`)
    if (claim && !claim.spec.volumeName && !spec.nodeName) return []
    return [dump.PersistentVolume.get(claim?.spec.volumeName ?? '')]
  })
}

/** Older volumes have a zone label instead of a node affinity, with `__` between zones. */
function affinityOf(volume: ObjectOf<'PersistentVolume'> | undefined): NodeSelector[] {
  if (volume?.spec.nodeAffinity?.required) return [volume.spec.nodeAffinity.required]
  const values = ZONE_LABELS.flatMap(key => volume?.metadata.labels[key]?.split('__') ?? [])
  if (values.length === 0) return []
  return [{ nodeSelectorTerms: ZONE_LABELS.map(key => ({ matchExpressions: [{ key, operator: 'In', values }] })) }]
}

/** The model gives each pod one volume, so several become one that only their common nodes can mount. */
function mergeVolumeAffinities(dump: Dump, selectors: readonly NodeSelector[]): PersistentVolume {
  if (selectors.length === 0) return {}
  if (new Set(selectors.map(selector => JSON.stringify(selector))).size === 1)
    return { nodeAffinity: { required: selectors[0] } }
  const values = [...dump.Node.values()]
    .map(({ metadata }) => ({ name: metadata.name, labels: toLabelMap(metadata.labels) }))
    .filter(node => selectors.every(selector => matchesNodeSelector(selector, node)))
    .map(node => node.name)
  const matchFields = [{ key: 'metadata.name', operator: 'In', values } as const]
  return { nodeAffinity: { required: { nodeSelectorTerms: [{ matchFields }] } } }
}
