/**
 * Stands for workers' kubelets: it renews their Leases, and keeps the pods of the first Node in step with the API.
 *
 * Arguments: the Nodes. Only the first has pods.
 */
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import { podSubnetOf } from '../layout.ts'
import { send } from './api.ts'
import { condition, isReady, type PodObject } from './objects.ts'
import { Pod } from './pod.ts'

/** The defaults of the kubelet's Lease controller. */
const RENEW_MS = 10_000
const [FIRST_RETRY_MS, LONGEST_RETRY_MS] = [200, 7_000]
const POD_SYNC_MS = 1_000

const nodes = process.argv.slice(2)
const podsByUid = new Map<string, Pod>()
/** Each case restarts the workers, long before the addresses run out. */
let lastPodByte = 1

async function renewLease(node: string): Promise<void> {
  const spec = { renewTime: new Date().toISOString().replace('Z', '000Z') }
  await send(node, 'PATCH', `/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/${node}`, { spec })
}

async function reportNode(node: string): Promise<void> {
  if (isReady(await send(node, 'GET', `/api/v1/nodes/${node}`))) return
  await send(node, 'PATCH', `/api/v1/nodes/${node}/status`, { status: { conditions: [condition('Ready', true)] } })
}

async function syncPods(node: string): Promise<void> {
  const path = `/api/v1/pods?fieldSelector=spec.nodeName%3D${node}`
  const { items } = await send<{ items: PodObject[] }>(node, 'GET', path)
  for (const [uid, pod] of podsByUid) {
    if (items.some(({ metadata }) => metadata.uid === uid)) continue
    pod.stop(0)
    podsByUid.delete(uid)
  }
  for (const object of items) {
    const { uid } = object.metadata
    if (!podsByUid.has(uid)) podsByUid.set(uid, new Pod(object, `${podSubnetOf(node)}.${++lastPodByte}`))
    await podsByUid.get(uid)!.sync(object)
  }
}

async function repeat(periodMs: number, task: () => Promise<void>): Promise<never> {
  for (let retryMs = FIRST_RETRY_MS; ;) {
    try {
      await task()
      retryMs = FIRST_RETRY_MS
      await sleep(periodMs)
    } catch (error) {
      console.error(new Date().toISOString(), (error as Error).message)
      await sleep(retryMs)
      retryMs = Math.min(2 * retryMs, LONGEST_RETRY_MS)
    }
  }
}

void repeat(POD_SYNC_MS, () => syncPods(nodes[0]))
for (const node of nodes) {
  void repeat(RENEW_MS, () => renewLease(node))
  void repeat(RENEW_MS, () => reportNode(node))
  // Real kubelets do not renew in step.
  await sleep(RENEW_MS / nodes.length)
}
