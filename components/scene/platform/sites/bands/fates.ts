/** Says what the pods of a lost node wait for, and why one workload comes back and another does not. */
import type { IconName } from '../../../../../core/drawing/icon-names.ts'
import { elapsedText } from '../../../../../sim/ui/numbers.ts'
import type { PlatformView, PodView } from '../../../../../sim/ui/platform.ts'
import { areLinked, isSiteLost } from '../../contents.ts'
import { isStaleRunning } from '../../labels.ts'
import { podDisplayOf } from '../../pod-display.ts'

type Workload = PlatformView['workloads'][number]

interface Fate {
  readonly text: string
  readonly tone: 'good' | 'warning'
  /** Stands for the pod that is awaited. */
  readonly icon?: IconName
}

export const FACES = {
  good: { name: 'smiley', text: 'répond' },
  warning: { name: 'smiley-meh', text: 'répond en partie' },
  bad: { name: 'smiley-sad', text: 'sans réponse' },
} as const

const podsOf = ({ pods }: PlatformView, { name }: Workload) => pods.filter(pod => pod.workload === name)
const nodeOf = ({ nodes }: PlatformView, pod: PodView) => nodes.find(({ name }) => name === pod.node)
const waiting = (text: string): Fate => ({ text, tone: 'warning', icon: 'hourglass-medium' })

/** What decides whether it can restart elsewhere. */
export function traitOf({ kind, pinned, volume, replicas }: Workload): string {
  if (kind === 'statefulset') return 'StatefulSet'
  if (pinned) return 'nœud imposé'
  if (volume === 'shared') return 'volume partagé'
  return `${['aucun', 'un', 'deux'][replicas] ?? replicas} ${replicas > 1 ? 'pods' : 'pod'}`
}

/** Only the service's requests are simulated. Those of another workload would enter, and fail, at the same places. */
export function healthOf(view: PlatformView, workload: Workload): keyof typeof FACES {
  const { workload: served, failed, degraded, rate } = view.service!
  if (workload.alive === 0) return 'bad'
  if (workload.name === served) return failed >= rate ? 'bad' : failed + degraded > 0 ? 'warning' : 'good'
  const hasDeadEndpoint = podsOf(view, workload).some(pod => isStaleRunning(pod) && nodeOf(view, pod)?.ready)
  const isCutOff = view.nodes.some(({ site, running }) => running && unreachableSiteOf(view, workload, site))
  return hasDeadEndpoint || isCutOff ? 'warning' : 'good'
}

/** Where the workload has a running pod that a cut keeps `site` from reaching. */
const unreachableSiteOf = (view: PlatformView, workload: Workload, site: string) =>
  podsOf(view, workload)
    .flatMap(pod => (pod.alive ? nodeOf(view, pod)!.site : []))
    .find(other => other !== site && !areLinked(view, site, other))

/** The site's node whose taint a StatefulSet waits for, unless its pod is on another node of the site. */
export function outOfServiceNodeOf(view: PlatformView, workload: Workload, site: string): string | undefined {
  const own = view.nodes.filter(node => node.site === site && workload.kind === 'statefulset')
  const hosts = own.filter(({ name }) => podsOf(view, workload).some(pod => pod.node === name))
  return (hosts.length > 0 ? hosts : own).find(({ outOfService }) => outOfService)?.name
}

/** What a running site says of a workload: what it waits for, the state of its pods, or how they came back. */
export function fateOf(view: PlatformView, workload: Workload, site: string): Fate | undefined {
  const pods = podsOf(view, workload)
  const podsOn = (name: string) => pods.filter(pod => nodeOf(view, pod)?.site === name)
  const running = view.sites.slice(0, 2).filter(({ name }) => !isSiteLost(view, name))
  const waitingSite = running.find(({ name }) => podsOn(name).length === 0) ?? running.at(-1)
  const wait = site === waitingSite?.name && waitOf(view, workload)
  if (wait) return wait
  const own = podsOn(site).map(pod => ({ ...pod, ...podDisplayOf(view, pod) }))
  const troubled = own.find(({ displayState }) => ['starting', 'isolated', 'blocked'].includes(displayState))
  if (troubled) return { text: troubled.note, tone: 'warning' }
  const unreachable = healthOf(view, workload) !== 'good' && unreachableSiteOf(view, workload, site)
  if (unreachable) return { text: `ne joint pas ${unreachable}`, tone: 'warning' }
  const survivor = own.find(({ alive }) => alive)
  if (!survivor || workload.replicas > 1) return undefined
  if (survivor.isRecreated) {
    const wasReleased = view.nodes.some(node => node.outOfService || !node.registered)
    return { text: wasReleased ? 'recréé après intervention' : 'recréé', tone: 'good' }
  }
  return pods.some(pod => isAwaited(view, pod)) ? { text: 'recréé tout seul', tone: 'good' } : undefined
}

/** It was evicted from a silent node, and nobody has confirmed its end. */
function isAwaited(view: PlatformView, pod: PodView): boolean {
  const node = nodeOf(view, pod)
  return pod.status === 'Terminating' && node !== undefined && !node.ready && !node.outOfService
}

/** Why a pod is not placed, or why none is replaced while the API has none that runs. */
function waitOf(view: PlatformView, workload: Workload): Fate | undefined {
  const { answers, gracePeriod } = view.controlPlane
  const pods = podsOf(view, workload)
  const pending = pods.find(({ status, why }) => status === 'Pending' && why !== 'none')
  if (pending) return waiting(podDisplayOf(view, pending).note)
  if (!answers || pods.some(pod => pod.alive && nodeOf(view, pod)?.ready)) return undefined
  if (workload.kind === 'statefulset' && pods.some(pod => isAwaited(view, pod)))
    return { text: 'l’ancien pod est-il mort\u202F?', tone: 'warning', icon: 'question' }
  const [node] = pods.flatMap(pod => (pod.status === 'Running' && nodeOf(view, pod)) || [])
  if (!node?.registered || node.outOfService || (node.ready && node.running)) return undefined
  const silence = `${elapsedText(Math.min(node.silent, gracePeriod))} sur ${elapsedText(gracePeriod)}`
  if (node.ready) return waiting(`silence\u00A0: ${silence.replaceAll(' ', '\u00A0')}`)
  return workload.evictionDelay === null ? undefined : waiting(`attend ${elapsedText(workload.evictionDelay)}`)
}
