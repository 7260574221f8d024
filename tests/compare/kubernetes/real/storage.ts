/** A scripted CSI driver: it provisions and attaches at once whatever the real controllers ask for. */
import { PATHS, type Api, type ApiNode, type ApiObject } from './api.ts'

export const ZONE_LABEL = 'topology.kubernetes.io/zone'
const DRIVER = 'scripted.example'

type Claim = ApiObject<{ storageClassName: string; accessModes: string[] }>

export const attachedVolumeName = (claim: string) => `kubernetes.io/csi/${DRIVER}^${claim}`

export async function startStorage(api: Api, nodes: ReadonlyMap<string, ApiNode>, onError: (error: Error) => void) {
  for (const name of ['zone', 'single', 'shared'])
    await api.send('POST', PATHS.storageClasses, {
      metadata: { name },
      provisioner: DRIVER,
      volumeBindingMode: 'WaitForFirstConsumer',
    })
  const handledUids = new Set<string>()
  const claims: ReadonlyMap<string, Claim> = api.watch(PATHS.claims, () => {
    for (const claim of claims.values()) {
      const node = nodes.get(claim.metadata.annotations?.['volume.kubernetes.io/selected-node'] ?? '')
      if (!node || handledUids.has(claim.metadata.uid)) continue
      handledUids.add(claim.metadata.uid)
      api.send('POST', PATHS.volumes, volumeManifest(claim, node)).catch(onError)
    }
  })
  const attachments: ReadonlyMap<string, ApiObject> = api.watch(PATHS.attachments, () => {
    for (const { metadata } of attachments.values()) {
      if (handledUids.has(metadata.uid)) continue
      handledUids.add(metadata.uid)
      api.send('PATCH', `${PATHS.attachments}/${metadata.name}/status`, { status: { attached: true } }).catch(onError)
    }
  })
}

function volumeManifest({ metadata: { name, uid }, spec: { storageClassName, accessModes } }: Claim, node: ApiNode) {
  const matchExpressions = [{ key: ZONE_LABEL, operator: 'In', values: [node.metadata.labels![ZONE_LABEL]] }]
  return {
    metadata: { name: `pv-${name}` },
    spec: {
      storageClassName,
      accessModes,
      capacity: { storage: '1Gi' },
      claimRef: { namespace: 'default', name, uid },
      csi: { driver: DRIVER, volumeHandle: name },
      nodeAffinity:
        storageClassName === 'zone' ? { required: { nodeSelectorTerms: [{ matchExpressions }] } } : undefined,
    },
  }
}
