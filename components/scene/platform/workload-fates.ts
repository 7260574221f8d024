/** Says what the pods of a lost node wait for, and why one workload comes back and another does not. */
import { elapsedText } from '../../../sim/ui/numbers.ts'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import type { OutcomeLine } from '../kit/text.ts'
import { isStaleRunning } from './labels.ts'
import { podDisplayOf } from './pod-display.ts'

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

export function fateLinesOf(view: PlatformView, workload: Workload): OutcomeLine[] {
  const heading = { text: [workload.name, traitOf(workload)].filter(Boolean).join('\u00A0: '), size: 30 }
  const pods = view.pods.filter(pod => pod.workload === workload.name && pod.node !== '')
  const fate = (text: string, tone: OutcomeLine['tone']) => [heading, { text, tone, size: 28 }]
  if (awaitedPodOf(view, workload.name)) return fate('attend la preuve que le pod est mort', 'warning')
  if (pods.some(pod => podDisplayOf(view, pod).displayState === 'replaced'))
    return fate('pod recréé sans intervention', 'good')
  const evicted = pods.find(pod => pod.status === 'Terminating' && !pod.alive)
  return fate(evicted ? podDisplayOf(view, evicted).note : '', 'warning')
}
