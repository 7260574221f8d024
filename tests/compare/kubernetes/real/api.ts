/** A minimal client for the sandbox's API server: requests, and collections kept current by a watch. */
import { setMaxListeners } from 'node:events'
import { readFileSync } from 'node:fs'
import type { IncomingMessage } from 'node:http'
import { Agent, request } from 'node:https'
import { createInterface } from 'node:readline'
import { json, text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { LOOPBACK } from './sandbox.ts'

export const PATHS = {
  nodes: '/api/v1/nodes',
  pods: '/api/v1/namespaces/default/pods',
  services: '/api/v1/namespaces/default/services',
  claims: '/api/v1/namespaces/default/persistentvolumeclaims',
  volumes: '/api/v1/persistentvolumes',
  apps: '/apis/apps/v1/namespaces/default',
  storageClasses: '/apis/storage.k8s.io/v1/storageclasses',
  attachments: '/apis/storage.k8s.io/v1/volumeattachments',
  endpointSlices: '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices',
  nodeLeases: '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases',
  leaderLeases: '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases',
} as const

export interface ApiObject<Spec = unknown, Status = unknown> {
  readonly metadata: {
    readonly name: string
    readonly uid: string
    readonly deletionTimestamp?: string
    readonly labels?: Readonly<Record<string, string>>
    readonly annotations?: Readonly<Record<string, string>>
  }
  readonly spec: Spec
  readonly status: Status
}

interface Conditions {
  readonly conditions?: readonly { type: string; status: string; message?: string }[]
}

export type ApiNode = ApiObject<
  { taints?: { key: string; effect: string }[] },
  Conditions & { volumesAttached?: { name: string }[]; volumesInUse?: string[] }
>
export type ApiPod = ApiObject<
  { nodeName?: string; volumes?: { persistentVolumeClaim?: { claimName: string } }[] },
  Conditions & { phase: string }
>

export const findCondition = ({ status }: ApiNode | ApiPod, type: string) =>
  status.conditions?.find(c => c.type === type)
export const isReady = (object: ApiNode | ApiPod) => findCondition(object, 'Ready')?.status === 'True'

const REQUEST_TIMEOUT_MS = 10_000
const RELIST_DELAY_MS = 500

export class Api {
  private readonly agent = new Agent({ keepAlive: true })
  private readonly closeController = new AbortController()
  private readonly server: { port: number; token: string; certificateFile: string }

  constructor(server: Api['server']) {
    this.server = server
    setMaxListeners(0, this.closeController.signal)
  }

  /** @throws Error with the server's message unless the request succeeds */
  async send(method: 'GET' | 'POST' | 'PATCH' | 'DELETE', path: string, body?: object): Promise<string> {
    return text(await this.open(method, path, AbortSignal.timeout(REQUEST_TIMEOUT_MS), body))
  }

  /** Returns a live map of a collection by name. It keeps its last content while the API is down. */
  watch<T extends ApiObject>(path: string, onChange: () => void = () => {}): ReadonlyMap<string, T> {
    const objects = new Map<string, T>()
    void (async () => {
      while (!this.closeController.signal.aborted) {
        // Scenarios stop the API server on purpose: a failed watch is started again.
        await this.listAndWatch(path, objects, onChange).catch(() => {})
        await sleep(RELIST_DELAY_MS)
      }
    })()
    return objects
  }

  close(): void {
    this.closeController.abort()
    this.agent.destroy()
  }

  private async listAndWatch<T extends ApiObject>(path: string, objects: Map<string, T>, onChange: () => void) {
    const { signal } = this.closeController
    const list = (await json(await this.open('GET', path, signal))) as {
      items: T[]
      metadata: { resourceVersion: string }
    }
    objects.clear()
    for (const object of list.items) objects.set(object.metadata.name, object)
    onChange()
    const input = await this.open('GET', `${path}?watch=1&resourceVersion=${list.metadata.resourceVersion}`, signal)
    for await (const line of createInterface({ input }).on('error', () => {})) {
      const { type, object } = JSON.parse(line) as { type: string; object: T }
      if (type === 'ERROR') return
      if (type === 'DELETED') objects.delete(object.metadata.name)
      else objects.set(object.metadata.name, object)
      onChange()
    }
  }

  private async open(method: string, path: string, signal: AbortSignal, body?: object): Promise<IncomingMessage> {
    const { port, token, certificateFile } = this.server
    const payload = body ? JSON.stringify(body) : ''
    const headers = {
      'authorization': `Bearer ${token}`,
      'content-type': method === 'PATCH' ? 'application/strategic-merge-patch+json' : 'application/json',
      'content-length': Buffer.byteLength(payload),
    }
    const ca = readFileSync(certificateFile)
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request({ host: LOOPBACK, port, method, path, headers, ca, signal, agent: this.agent }, resolve)
        .on('error', reject)
        .end(payload)
    })
    if (response.statusCode! >= 300) throw new Error(`${method} ${path}: ${await text(response)}`)
    return response
  }
}
