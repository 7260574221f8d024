/** Plays a test case on the simulator and records its changes, for comparison with real Kubernetes. */
import { openRun, type Event } from '../../../sim/index.ts'
import type { PlatformView } from '../../../sim/worlds/platform/view.ts'
import {
  EMPTY_CLUSTER,
  firstSentence,
  listChanges,
  summarizePods,
  type Change,
  type ClusterState,
  type Outcome,
} from './observation.ts'
import { toScenario, type Plan } from './plan.ts'

export async function playSimulated(plan: Plan): Promise<Outcome> {
  const run = await openRun(toScenario(plan))
  const endSeconds = plan.checkpoints.at(-1)!
  const { events, violations } = run.report(endSeconds * 1_000)
  if (violations.length > 0) throw new Error(`${plan.name}: the simulator violates ${violations[0].invariant}.`)
  const viewAt = (seconds: number) => run.frameAt<PlatformView>(Math.round(seconds * 1_000)).view

  let state = toClusterState(viewAt(0))
  let endpointCount = viewAt(0).service?.endpoints.length
  // The initial placement of the pods is recorded at time -1, as in a real run.
  const changes = listChanges(-1, EMPTY_CLUSTER, state).filter(([, kind]) => kind === 'pod-bound')
  const statuses: Record<string, string>[] = []
  // Some changes have no event, so the state is also read every second.
  const everySecond = Array.from({ length: endSeconds }, (_, i) => i + 1)
  const podEventSeconds = events.filter(({ event }) => event.startsWith('pod-')).map(({ ms }) => Math.ceil(ms) / 1_000)
  for (const second of [...new Set([...everySecond, ...podEventSeconds])].sort((a, b) => a - b)) {
    const previousState = state
    const view = viewAt(second)
    state = toClusterState(view)
    if (view.service && view.service.endpoints.length !== endpointCount) {
      endpointCount = view.service.endpoints.length
      changes.push([second, 'endpoints', String(endpointCount)])
    }
    // The view lacks the Ready condition, so the time at which a pod becomes ready comes from its event.
    changes.push(...listChanges(second, previousState, state).filter(([, kind]) => kind !== 'pod-ready'))
    if (plan.checkpoints.includes(second)) statuses.push(summarizePods(state.pods))
  }
  changes.push(...events.filter(({ ms }) => ms > 0).flatMap(toChanges))
  return { statuses, changes: changes.sort(([a], [b]) => a - b) }
}

function toClusterState(view: PlatformView): ClusterState {
  const nodes = [...view.controlPlaneNodes, ...view.nodes]
  return {
    nodes: nodes.filter(node => node.registered),
    pods: view.pods.map(pod => ({
      id: `${pod.name}/${pod.node}`,
      workload: pod.workload,
      node: pod.node,
      // The view has kubectl's READY column, which stays 1/1 on a NotReady node while the Ready condition is false.
      ready: pod.ready === '1/1' && nodes.some(node => node.name === pod.node && node.ready),
      terminating: pod.status === 'Terminating',
      schedulingError: firstSentence(pod.message),
    })),
  }
}

/** The changes that are read from events instead of the view. */
function toChanges(event: Event): Change[] {
  const at = Math.round(event.ms / 100) / 10
  switch (event.event) {
    case 'pod-ready':
      return [[at, 'pod-ready', String(event.workload), String(event.node)]]
    case 'controller-elected':
      return [[at, 'elected', 'kube-controller-manager']]
    case 'leader-lost':
      return [[at, 'lease-lost', `kube-${event.component}`]]
    case 'request-ended':
      return [[at, 'kubectl', String(event.outcome)]]
    case 'etcd-panicked':
      return [[at, 'etcd-panicked', String(event.member)]]
    default:
      return []
  }
}
