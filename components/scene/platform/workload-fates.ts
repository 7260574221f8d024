/** Says what the pods of a lost node wait for, and why one workload comes back and another does not. */
import { elapsedText } from '../../../sim/ui/numbers.ts'
import type { PlatformView, PodView } from '../../../sim/ui/platform.ts'
import type { OutcomeLine } from '../kit/text.ts'
import { isSiteLost } from './contents.ts'
import { isStaleRunning } from './labels.ts'
import { podDisplayOf, unscheduledPods } from './pod-display.ts'

type Workload = PlatformView['workloads'][number]

/** What decides whether it can restart elsewhere; empty if nothing does. */
export function traitOf({ kind, pinned, volume }: Workload): string {
  if (kind === 'statefulset') return 'StatefulSet'
  if (pinned) return 'nœud imposé'
  return volume === 'shared' ? 'volume partagé' : ''
}

/** The evicted pod of a stopped StatefulSet, whose end nobody has confirmed. */
export function awaitedPodOf({ workloads, pods, nodes }: PlatformView, workload: string) {
  if (!workloads.some(({ name, kind, alive }) => name === workload && kind === 'statefulset' && alive === 0)) return
  const isSilent = (name: string) => nodes.some(node => node.name === name && !node.ready && !node.outOfService)
  return pods.find(pod => pod.workload === workload && pod.status === 'Terminating' && isSilent(pod.node))
}

/** The taint that a StatefulSet waits for, unless its pod is on another node of the site; empty if there is none. */
export function outOfServiceText({ nodes, pods }: PlatformView, workload: Workload, site: string): string {
  const own = nodes.filter(node => node.site === site)
  const hosts = own.filter(({ name }) => pods.some(pod => pod.workload === workload.name && pod.node === name))
  const node = (hosts.length > 0 ? hosts : own).find(({ outOfService }) => outOfService)
  return node && workload.kind === 'statefulset' ? `${node.name} hors service` : ''
}

/** The delay that is running for a site's dead pods; empty if none is. */
export function evictionWaitText({ nodes, pods, workloads, controlPlane }: PlatformView, site: string): string {
  const stopped = nodes.filter(node => node.site === site && !node.running && node.registered && !node.outOfService)
  const pod = pods.find(each => isStaleRunning(each) && stopped.some(node => node.name === each.node))
  if (!pod || !controlPlane.answers) return ''
  const { ready, silent } = stopped.find(node => node.name === pod.node)!
  const grace = elapsedText(controlPlane.gracePeriod)
  if (ready) return `silence\u00A0: ${elapsedText(Math.min(silent, controlPlane.gracePeriod))} sur ${grace}`
  const { evictionDelay } = workloads.find(({ name }) => name === pod.workload)!
  return evictionDelay === null ? '' : `panne vue\u00A0: attend ${elapsedText(evictionDelay)}`
}

/** The site's node that has the only pod of a StatefulSet, or else the one that was declared out of service. */
export function statefulNodeOf({ nodes, pods, workloads }: PlatformView, workload: string, site: string) {
  if (!workloads.some(({ name, kind, replicas }) => name === workload && kind === 'statefulset' && replicas === 1))
    return
  const own = nodes.filter(node => node.site === site)
  const host = own.find(({ name }) => pods.some(pod => pod.workload === workload && pod.node === name))
  return host ?? own.find(({ outOfService }) => outOfService)
}

/** With more workloads, a row has room for one line only, and the trait goes beside the pods. */
export const isTraitUnderName = ({ workloads }: PlatformView) => workloads.length <= 3

/** Beside a site's pods, how they came back or their trait. In their empty place, what they wait for. */
export function rowTextOf(view: PlatformView, name: string, site: string): Pick<OutcomeLine, 'text' | 'tone'> {
  const workload = view.workloads.find(each => each.name === name)!
  const pods = view.pods.filter(pod => pod.workload === name && pod.node !== '')
  const own = pods.filter(pod => view.nodes.some(node => node.name === pod.node && node.site === site))
  const node = statefulNodeOf(view, name, site)
  // A node that is drawn has its name on its card, which says the rest too once its pod has gone.
  const taint = node ? node.outOfService && own.length > 0 && 'hors service' : outOfServiceText(view, workload, site)
  if (taint) return { text: taint, tone: 'warning' }
  const pending = unscheduledPods(view).find(pod => pod.workload === name && pod.why !== 'none')
  if (pending && !isSiteLost(view, site)) return { text: podDisplayOf(view, pending).note, tone: 'warning' }
  if (own.length > 0) {
    const wasReplaced = workload.replicas === 1 && pods.some(pod => podDisplayOf(view, pod).displayState === 'replaced')
    return wasReplaced && own.some(pod => pod.alive)
      ? { text: 'recréé tout seul', tone: 'good' }
      : { text: isTraitUnderName(view) ? '' : traitOf(workload) }
  }
  const isReleased = (pod: PodView) => view.nodes.some(each => each.name === pod.node && each.outOfService)
  const evicted = pods.find(pod => pod.status === 'Terminating' && !pod.alive && !isReleased(pod))
  if (!evicted || workload.alive > 0 || isSiteLost(view, site)) return { text: '' }
  const text = awaitedPodOf(view, name) ? 'l’ancien pod est-il mort\u202F?' : podDisplayOf(view, evicted).note
  return { text, tone: 'warning' }
}
