/**
 * Derives a pod's display state from its API status and whether it really runs (`alive`). A dead pod may be
 * undetected, waiting for something, or already replaced.
 */
import type { PlatformView, PodView } from '../../../sim/ui/platform.ts'
import { drawnPrimaryOf } from './contents.ts'
import { isStaleRunning, isStarting, PENDING_LABELS } from './labels.ts'

export type PodDisplayState =
  /** Running: the initial release, or a later one. */
  | 'alive'
  | 'released'
  /** It runs on a node that the API no longer hears from. */
  | 'isolated'
  /** Its node runs, but its process has exited and keeps restarting, or is a primary that must stop. */
  | 'blocked'
  | 'starting'
  /** Not running: without or with a scheduled replacement. */
  | 'dead'
  | 'replaced'
  /** Pending, with no node assigned. */
  | 'unscheduled'

interface PodDisplay {
  readonly displayState: PodDisplayState
  /** Shown below the name; '' if the icon is enough. */
  readonly note: string
}

type PodContext = Pick<
  PlatformView,
  'nodes' | 'pods' | 'workloads' | 'primary' | 'operator' | 'operatorBlocked' | 'managedDatabase'
>

export function podDisplayOf(view: PodContext, pod: PodView): PodDisplay {
  const workload = view.workloads.find(w => w.name === pod.workload)
  const display = (displayState: PodDisplayState, note = ''): PodDisplay => ({ displayState, note })
  if (pod.status === 'Pending') return display('unscheduled', PENDING_LABELS[pod.why].note)
  if (pod.isRestarting)
    return display('blocked', view.operatorBlocked && pod.workload === view.operator ? 'sans API' : 'redémarre')
  const { primaries = [], stopping = [] } = view.managedDatabase ?? {}
  if (stopping.includes(pod.name)) return display('blocked', 's’arrête')
  if (primaries.length > 1 && primaries.includes(pod.name) && pod.name !== view.primary)
    return display('blocked', 'primaire aussi')
  // A kubelet that cannot reach the API keeps its pods running, even those that the API has evicted.
  if (pod.alive && view.nodes.some(node => node.name === pod.node && !node.ready))
    return display('isolated', pod.status === 'Terminating' ? pod.status : 'sans API')
  if (pod.alive && pod.status !== 'Terminating') {
    if (pod.release > 1) return display('released', `v${pod.release}`)
    if (pod.role === 'promoted') return display('alive', 'promu')
    return display('alive', isReplica(view, pod) ? 'réplica' : '')
  }
  if (pod.status === 'ContainerCreating' || isStarting(pod)) return display('starting', 'démarre')
  // Kubernetes waits five minutes before evicting pods from an unreachable node.
  if (isStaleRunning(pod))
    return display(
      'dead',
      view.nodes.some(n => n.name === pod.node && n.registered && !n.ready && !n.outOfService) ? 'attend 5 min' : '',
    )
  const replacements = replacementsOf(view, pod)
  if (replacements.some(p => p.node !== '')) return display('replaced')
  if (replacements.length > 0) return display('dead', PENDING_LABELS[replacements[0].why].note)
  return display('dead', workload?.kind === 'statefulset' ? 'attend quelqu’un' : '')
}

function isReplica(view: PodContext, pod: PodView): boolean {
  const primary = drawnPrimaryOf(view)
  return pod.name !== primary && view.pods.some(p => p.name === primary && p.workload === pod.workload)
}

const replacementsOf = ({ pods }: PodContext, pod: PodView) =>
  pods.slice(pods.indexOf(pod) + 1).filter(p => p.workload === pod.workload && p.status !== 'Terminating')
