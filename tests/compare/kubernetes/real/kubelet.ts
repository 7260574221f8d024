/** A scripted kubelet. It runs no container: it renews its Lease and reports the status of its Node and pods. */
import { isReady, PATHS, type Api, type ApiNode, type ApiPod } from './api.ts'
import type { Observer } from './observer.ts'
import { attachedVolumeName } from './storage.ts'

interface KubeletContext {
  readonly api: Api
  readonly observer: Observer
  readonly leaseRenewSeconds: number
  readonly startupSeconds: (workload: string) => number
  readonly onRenewal: (durationMs: number) => void
}

/** Leases take microseconds. */
const leaseTime = () => new Date().toISOString().replace('Z', '000Z')

const volumesOf = (pod: ApiPod) =>
  (pod.spec.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) =>
    claim ? [attachedVolumeName(claim.claimName)] : [],
  )

let podCount = 0
/** EndpointSlices need an address. It comes from a documentation range, and nothing connects to it. */
const nextPodAddress = () => `192.0.2.${1 + (podCount++ % 254)}`

export class Kubelet {
  private readonly name: string
  private readonly context: KubeletContext
  private readonly bootedAt: number
  private lastRenewalPeriod = NaN
  /** By pod uid. */
  private readonly containers = new Map<string, { readyAt: number; podIP: string }>()
  private readonly pathsInFlight = new Set<string>()

  constructor(name: string, bootedAt: number, context: KubeletContext) {
    this.name = name
    this.bootedAt = bootedAt
    this.context = context
  }

  async register(nodeManifest: object): Promise<void> {
    const spec = { holderIdentity: this.name, leaseDurationSeconds: 40, renewTime: leaseTime() }
    await this.context.api.send('POST', PATHS.nodeLeases, { metadata: { name: this.name }, spec })
    await this.context.api.send('POST', PATHS.nodes, nodeManifest)
  }

  sync(now: number): void {
    const { nodes, pods } = this.context.observer
    const node = nodes.get(this.name)
    if (!node) return
    const period = Math.floor((now - this.bootedAt) / this.context.leaseRenewSeconds)
    if (period !== this.lastRenewalPeriod) void this.sendHeartbeat(node)
    this.lastRenewalPeriod = period
    const nodePods = [...pods.values()].filter(pod => pod.spec.nodeName === this.name)
    for (const pod of nodePods) this.syncPod(pod, node, now)
    const volumesInUse = [...new Set(nodePods.flatMap(volumesOf))].sort()
    if (volumesInUse.join() !== (node.status.volumesInUse ?? []).join())
      void this.write('PATCH', `${PATHS.nodes}/${this.name}/status`, { status: { volumesInUse } })
  }

  private async sendHeartbeat(node: ApiNode): Promise<void> {
    const sentAt = Date.now()
    await this.write('PATCH', `${PATHS.nodeLeases}/${this.name}`, { spec: { renewTime: leaseTime() } })
    this.context.onRenewal(Date.now() - sentAt)
    if (!isReady(node))
      await this.write('PATCH', `${PATHS.nodes}/${this.name}/status`, { status: { conditions: [readyCondition()] } })
  }

  private syncPod(pod: ApiPod, node: ApiNode, now: number): void {
    const { name, uid, labels, deletionTimestamp } = pod.metadata
    if (deletionTimestamp)
      return void this.write('DELETE', `${PATHS.pods}/${name}`, { gracePeriodSeconds: 0, preconditions: { uid } })
    if (!this.containers.has(uid)) {
      if (!volumesOf(pod).every(volume => node.status.volumesAttached?.some(attached => attached.name === volume)))
        return
      this.containers.set(uid, { readyAt: now + this.context.startupSeconds(labels!.app), podIP: nextPodAddress() })
    }
    const { readyAt, podIP } = this.containers.get(uid)!
    const ready = now >= readyAt
    if (pod.status.phase === 'Running' && isReady(pod) === ready) return
    const status = {
      phase: 'Running',
      // A pod keeps its address across a reboot, since a patch would add a second one.
      ...(pod.status.phase === 'Running' ? {} : { podIP }),
      conditions: [{ type: 'Ready', status: ready ? 'True' : 'False', lastTransitionTime: new Date().toISOString() }],
      containerStatuses: [{ name: 'app', image: 'app', imageID: '', ready, restartCount: 0, state: { running: {} } }],
    }
    void this.write('PATCH', `${PATHS.pods}/${name}/status`, { metadata: { uid }, status })
  }

  /** A failed write is dropped: the API may be down, and a later sync sends it again. */
  private async write(method: 'PATCH' | 'DELETE', path: string, body: object): Promise<void> {
    if (this.pathsInFlight.has(path)) return
    this.pathsInFlight.add(path)
    await this.context.api.send(method, path, body).catch(() => {})
    this.pathsInFlight.delete(path)
  }
}

export function readyCondition() {
  const now = new Date().toISOString()
  return { type: 'Ready', status: 'True', reason: 'KubeletReady', lastHeartbeatTime: now, lastTransitionTime: now }
}
