/**
 * Follows a workload's claims to their PersistentVolumes in a kubectl dump, to find which nodes can mount them.
 * `caveats` flags storage whose survival the audit cannot judge.
 */
import type { Labels, NodeSelector, PersistentVolume } from '../../worlds/platform/kubernetes/api-types.ts'
import { matchesNodeSelector, toLabelMap } from '../../worlds/platform/kubernetes/selectors.ts'
import { caveatsWhere } from '../caveats.ts'
import { groupBy } from '../group-by.ts'
import { ZONE_LABELS } from '../sites.ts'
import type { Volume } from '../types.ts'
import type { Dump, ObjectOf, Pod } from './objects.ts'

const NODE_LOCAL_VOLUME_TYPES = ['emptyDir', 'configMap', 'secret', 'projected', 'downwardAPI', 'hostPath', 'image']

/** Longhorn's healthy replicas, by volume handle. */
export const indexReplicas = (dump: Dump) =>
  groupBy(
    [...dump.Replica.values()].filter(({ spec }) => spec.healthyAt && !spec.failedAt),
    ({ spec }) => spec.volumeName,
  )

export function importStorage(dump: Dump, pods: readonly Pod[], replicas: ReturnType<typeof indexReplicas>) {
  function toVolume(volume: ObjectOf<'PersistentVolume'>): Volume {
    const { driver, volumeHandle, volumeAttributes } = volume.spec.csi
    const { server = volume.spec.nfs?.server, fsName, numberOfReplicas } = volumeAttributes
    const isLonghorn = driver === 'driver.longhorn.io'
    const servers = findService(dump, server)
    if (isLonghorn && volume.spec.accessModes.includes('ReadWriteMany'))
      servers.push({ 'longhorn.io/share-manager': volumeHandle })
    if (/\.(?:cephfs|nfs)\.csi\.ceph\.com$/.test(driver))
      servers.push({ app: 'rook-ceph-mds', ...(fsName && { rook_file_system: fsName }) })
    return {
      name: volume.metadata.name,
      csiDriver: driver,
      affinity: affinityOf(volume).at(0),
      replicaNodes: replicas.get(volumeHandle)?.map(({ spec }) => spec.nodeID),
      hasOneReplica: isLonghorn && numberOfReplicas === '1',
      servers,
    }
  }
  const inlineVolumesOf = ({ spec }: Pod): Volume[] =>
    spec.volumes.flatMap(({ nfsServer: name }) =>
      name ? { name, csiDriver: '', servers: findService(dump, name) } : [],
    )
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
    volumesByPod: volumesByPod.map((podVolumes, i) => [
      ...podVolumes.flatMap(volume => (volume ? toVolume(volume) : [])),
      ...inlineVolumesOf(pods[i]),
    ]),
    caveats: caveatsWhere({
      'no-volume': volumesByPod.flat().includes(undefined),
      'storage': hasInlineStorage,
      'local-disk': volumes.some(({ spec }) => spec.hostPath && !spec.nodeAffinity),
    }),
  }
}

/** The traits of the pods behind the Service that has this IP address or DNS name, if the cluster has one. */
function findService(dump: Dump, address: string | undefined): Labels[] {
  if (address === undefined) return []
  const [name, namespace] = address.split('.')
  const service =
    dump.Service.get(`${namespace}/${name}`) ??
    [...dump.Service.values()].find(
      ({ spec, status }) =>
        spec.clusterIP === address || status?.loadBalancer?.ingress.some(({ ip }) => ip === address),
    )
  const hasSelector = service && Object.keys(service.spec.selector).length > 0
  return hasSelector ? [{ ...service.spec.selector, $namespace: service.metadata.namespace }] : []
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
