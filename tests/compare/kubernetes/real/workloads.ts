/** Creates the workloads one after the other, as the simulator does. The real scheduler places every pod. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { PlatformDescription, WorkloadDescription } from '../../../../sim/worlds/platform/description.ts'
import { waitFor } from '../../wait.ts'
import { PATHS, type Api, type ApiObject } from './api.ts'
import { workloadManifests } from './manifests.ts'
import type { Observer } from './observer.ts'

/** Longer than the scheduler's first back-off, after which a pod that was refused may still be placed. */
const SCHEDULER_RETRY_DELAY_MS = 3_000

export async function createWorkloads(api: Api, observer: Observer, { workloads = [], service }: PlatformDescription) {
  await waitFor('the nodes to lose their not-ready taint', () => countTainted(observer, 'not-ready') === 0)
  for (const workload of workloads) {
    const { kind, name, on: initialNodes = [], replicas = 1 } = workload
    const scale = (count: number) => api.send('PATCH', `${PATHS.apps}/${kind}s/${name}`, { spec: { replicas: count } })
    for (const [path, manifest] of workloadManifests(workload, initialNodes.length > 0 ? 0 : replicas))
      await api.send('POST', path, manifest)
    // `on` names the node of each initial replica. Cordoning all other nodes forces that placement.
    for (const [index, node] of initialNodes.entries()) {
      await cordon(api, observer, other => other !== node)
      await scale(index + 1)
      await waitForPods(api, observer, { ...workload, replicas: index + 1 })
    }
    if (initialNodes.length > 0) {
      await cordon(api, observer, () => false)
      await scale(replicas)
    }
    await waitForPods(api, observer, workload)
  }
  if (service?.workload)
    await api.send('POST', PATHS.services, {
      metadata: { name: service.name },
      spec: { selector: { app: service.workload }, ports: [{ port: 80 }] },
    })
  await sleep(SCHEDULER_RETRY_DELAY_MS)
}

function countTainted({ nodes }: Observer, taint: string): number {
  return [...nodes.values()].filter(node => node.spec.taints?.some(({ key }) => key === `node.kubernetes.io/${taint}`))
    .length
}

async function cordon(api: Api, observer: Observer, isCordoned: (node: string) => boolean): Promise<void> {
  const names = [...observer.nodes.keys()]
  for (const name of names)
    await api.send('PATCH', `${PATHS.nodes}/${name}`, { spec: { unschedulable: isCordoned(name) } })
  await waitFor('the cordon taints', () => countTainted(observer, 'unschedulable') === names.filter(isCordoned).length)
}

/** Waits until each pod that the workload's controller will create is either ready or refused by the scheduler. */
async function waitForPods(api: Api, observer: Observer, workload: WorkloadDescription): Promise<void> {
  const listPods = () => observer.state.pods.filter(pod => pod.workload === workload.name)
  const hasPendingPod = () => listPods().some(pod => !pod.node)
  const isOrdered = workload.kind === 'statefulset' && workload.podManagementPolicy !== 'Parallel'
  const isSettled = async () => {
    const desiredCount = await countDesiredPods(api, workload)
    const isComplete = listPods().length === desiredCount || (isOrdered && hasPendingPod())
    return isComplete && listPods().every(pod => pod.ready || pod.schedulingError)
  }
  await waitFor(`the pods of ${workload.name}`, isSettled)
  if (hasPendingPod()) await sleep(SCHEDULER_RETRY_DELAY_MS)
  await waitFor(`the pods of ${workload.name}`, isSettled)
}

async function countDesiredPods(api: Api, { kind, name, replicas = 1 }: WorkloadDescription): Promise<number | null> {
  if (kind !== 'daemonset') return replicas
  type DaemonSet = ApiObject<unknown, { observedGeneration?: number; desiredNumberScheduled: number }>
  const { status } = JSON.parse(await api.send('GET', `${PATHS.apps}/daemonsets/${name}`)) as DaemonSet
  return status.observedGeneration ? status.desiredNumberScheduled : null
}
