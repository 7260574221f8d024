/** What is observed of a cluster, in the same terms for the real control plane and the simulator. Times are seconds. */

export interface NodeState {
  readonly name: string
  readonly ready: boolean
  /** Has the taint unreachable:NoExecute. */
  readonly tainted: boolean
}

interface PodState {
  /** Differs between a pod and its replacement. */
  readonly id: string
  readonly workload: string
  /** Empty until the pod is scheduled. */
  readonly node: string
  readonly ready: boolean
  readonly terminating: boolean
  /** The scheduler's last message about an unscheduled pod, without its sentences on claims and preemption. */
  readonly schedulingError: string
}

export interface ClusterState {
  readonly nodes: readonly NodeState[]
  readonly pods: readonly PodState[]
}

/** `subject` is a node, a workload, a count or an outcome, depending on `kind`. Only pod changes have a `node`. */
export type Change = readonly [at: number, kind: string, subject: string, node?: string]

export const timeOf = ([at]: Change) => at
export const kindOf = ([, kind]: Change) => kind
export const subjectOf = ([, , subject]: Change) => subject
export const nodeOf = ([, , , node]: Change) => node

export interface Outcome {
  /** Changes before time 0 belong to the creation of the workloads. */
  readonly changes: readonly Change[]
  /** At each of the test case's checkpoints, the status of each workload, such as "2 Ready; 1 Terminating". */
  readonly statuses: readonly Readonly<Record<string, string>>[]
}

export const EMPTY_CLUSTER: ClusterState = { nodes: [], pods: [] }

export function listChanges(at: number, before: ClusterState, after: ClusterState): Change[] {
  const changes: Change[] = []
  for (const oldNode of before.nodes) {
    const node = after.nodes.find(({ name }) => name === oldNode.name)
    if (!node) continue
    if (node.ready !== oldNode.ready) changes.push([at, node.ready ? 'node-ready' : 'node-not-ready', node.name])
    if (node.tainted !== oldNode.tainted)
      changes.push([at, node.tainted ? 'node-tainted' : 'node-untainted', node.name])
  }
  const addPodChange = (kind: string, pod: PodState) => changes.push([at, kind, pod.workload, pod.node])
  const oldPods = new Map(before.pods.filter(pod => pod.node).map(pod => [pod.id, pod]))
  for (const pod of after.pods.filter(({ node }) => node)) {
    const oldPod = oldPods.get(pod.id)
    oldPods.delete(pod.id)
    if (!oldPod) addPodChange('pod-bound', pod)
    if (pod.ready && !pod.terminating && !oldPod?.ready) addPodChange('pod-ready', pod)
    if (pod.terminating && !oldPod?.terminating) addPodChange('pod-terminating', pod)
  }
  for (const oldPod of oldPods.values()) {
    if (!oldPod.terminating) addPodChange('pod-terminating', oldPod)
    addPodChange('pod-gone', oldPod)
  }
  return changes
}

export function summarizePods(pods: readonly PodState[]): Record<string, string> {
  const workloads = [...new Set(pods.map(pod => pod.workload))].sort()
  return Object.fromEntries(
    workloads.map(workload => {
      const statuses = pods.filter(pod => pod.workload === workload).map(statusOf)
      const counts = [...new Set(statuses)]
        .sort()
        .map(status => `${statuses.filter(s => s === status).length} ${status}`)
      return [workload, counts.join('; ')]
    }),
  )
}

export const firstSentence = (message: string) => message.split(/\.(?: |$)/)[0]

function statusOf(pod: PodState): string {
  if (pod.terminating) return 'Terminating'
  if (!pod.node) return `Pending (${pod.schedulingError})`
  return pod.ready ? 'Ready' : 'NotReady'
}
