/** Watches a real Kubernetes API server and logs the cluster's changes, for comparison with the simulator. */
import { EMPTY_CLUSTER, firstSentence, listChanges, type Change, type ClusterState } from '../observation.ts'
import { findCondition, isReady, PATHS, type Api, type ApiNode, type ApiObject, type ApiPod } from './api.ts'

type EndpointSlice = ApiObject & { endpoints: { conditions: { ready: boolean } }[] | null }

export class Observer {
  readonly changes: Change[] = []
  readonly nodes: ReadonlyMap<string, ApiNode>
  readonly pods: ReadonlyMap<string, ApiPod>
  state: ClusterState = EMPTY_CLUSTER
  private readonly now: () => number

  constructor(api: Api, now: () => number) {
    this.now = () => Math.round(now() * 10) / 10
    this.nodes = api.watch(PATHS.nodes, () => this.update())
    this.pods = api.watch(PATHS.pods, () => this.update())
    this.watchEndpoints(api)
    this.watchLeader(api)
  }

  logChange(kind: string, subject: string): void {
    this.changes.push([this.now(), kind, subject])
  }

  private update(): void {
    const state: ClusterState = {
      nodes: [...this.nodes.values()].map(node => ({
        name: node.metadata.name,
        ready: isReady(node),
        tainted: (node.spec.taints ?? []).some(
          t => t.key === 'node.kubernetes.io/unreachable' && t.effect === 'NoExecute',
        ),
      })),
      pods: [...this.pods.values()].map(pod => ({
        id: pod.metadata.uid,
        workload: pod.metadata.labels!.app,
        node: pod.spec.nodeName ?? '',
        ready: isReady(pod),
        terminating: pod.metadata.deletionTimestamp !== undefined,
        schedulingError: firstSentence(findCondition(pod, 'PodScheduled')?.message ?? ''),
      })),
    }
    this.changes.push(...listChanges(this.now(), this.state, state))
    this.state = state
  }

  private watchEndpoints(api: Api): void {
    let lastReadyCount = 0
    const slices: ReadonlyMap<string, EndpointSlice> = api.watch(PATHS.endpointSlices, () => {
      const readyCount = [...slices.values()]
        .flatMap(slice => slice.endpoints ?? [])
        .filter(e => e.conditions.ready).length
      if (readyCount !== lastReadyCount) this.logChange('endpoints', String(readyCount))
      lastReadyCount = readyCount
    })
  }

  private watchLeader(api: Api): void {
    // A restored disk brings back an earlier holder, which is not an election.
    const seenHolders = new Set<string>()
    const leases: ReadonlyMap<string, ApiObject<{ holderIdentity: string }>> = api.watch(PATHS.leaderLeases, () => {
      const holder = leases.get('kube-controller-manager')?.spec.holderIdentity
      if (!holder || seenHolders.has(holder)) return
      seenHolders.add(holder)
      this.logChange('elected', 'kube-controller-manager')
    })
  }
}
