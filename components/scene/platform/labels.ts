/**
 * French labels and screen reader descriptions for the platform scene. The platform is the simulated Kubernetes cluster
 * with its VMs and hypervisors.
 */
import { elapsedText, MINUTE } from '../../../sim/ui/numbers.ts'
import {
  databaseLossOf,
  type AddressKind,
  type EntryPointView,
  type MemberView,
  type NodeView,
  type PlatformView,
  type PodView,
  type ServiceView,
  type VmView,
} from '../../../sim/ui/platform.ts'
import { drawnAddressesOf, hasReachableMajority } from './contents.ts'
import { drawingOf } from './drawing.ts'

/** Formats a fraction ("68,7 %"), rounded down so that any failure shows as less than 100 %. */
export function percentText(share: number): string {
  const percent = Math.floor(share * 1_000) / 10
  return `${String(percent).replace('.', ',')}\u00A0%`
}

const countFormat = new Intl.NumberFormat('fr-FR')
export const countText = (count: number) => countFormat.format(count)

/** A low rate keeps one decimal, so that the two halves of 5 add up. */
export const rateText = (rate: number) => (rate < 10 ? countText(Math.round(10 * rate) / 10) : String(Math.round(rate)))

const VM_STATUS_LABELS = { running: 'tourne', booting: 'démarre', lost: 'perdue', stuck: 'bloquée' } as const
export function vmStatusText(vm: VmView): string {
  if (vm.why === 'switched-off') return 'éteinte'
  return vm.isolated && vm.status === 'running' ? 'sans réseau' : VM_STATUS_LABELS[vm.status]
}

export function nodeStatusText(node: NodeView): string {
  if (!node.registered) return 'supprimé'
  if (node.outOfService) return 'hors serv.'
  return node.ready ? 'Ready' : 'NotReady'
}

/** By `pod.why`. `reason` is for descriptions and statistics, and `note` goes under the pod's name. */
export const PENDING_LABELS: Readonly<Record<PodView['why'], { reason: string; note: string }>> = {
  'none': { reason: '', note: 'cherche un nœud' },
  'no-node': { reason: 'aucun nœud', note: 'aucun nœud' },
  'hardware': { reason: 'matériel perdu', note: 'attend son nœud' },
  'volume-zone': { reason: 'volume d’une autre zone', note: 'attend son volume' },
  'spread': { reason: 'maxSkew, zone vide comptée', note: 'zone prise pour pleine' },
  'resources': { reason: 'plus de place', note: 'plus de place' },
  'node-affinity': { reason: 'affinité de nœud', note: 'attend son nœud' },
  'pod-affinity': { reason: 'affinité de pod', note: 'attend un pod' },
  'pod-anti-affinity': { reason: 'anti-affinité', note: 'anti-affinité' },
  'volume-attached': { reason: 'volume attaché ailleurs', note: 'attend son volume' },
  'no-label': { reason: 'nœuds sans label de zone', note: 'zone inconnue' },
}

/** Why the pod cannot be scheduled or started; empty if nothing blocks it. */
export const pendingReasonText = (pod: PodView) => PENDING_LABELS[pod.why].reason

export function podStatusText(
  pod: PodView,
  { primary, operator, operatorBlocked }: Pick<PlatformView, 'primary' | 'operator' | 'operatorBlocked'>,
): string {
  if (pod.name === primary) return `${pod.status}, visé`
  if (pod.isRestarting) return operatorBlocked && pod.workload === operator ? 'sans API' : 'redémarre'
  return isStarting(pod) ? `Running ${pod.ready}` : pod.status
}

export const isStaleRunning = (pod: PodView) =>
  pod.status === 'Running' && pod.ready === '1/1' && !pod.alive && !pod.isRestarting

export const isStarting = (pod: PodView) => pod.status === 'Running' && pod.ready === '0/1'

export function apiText({ controlPlane, entryPoint }: PlatformView): string {
  const { members: memberCount, up: runningCount, quorum, answers: isApiUp } = controlPlane
  if (memberCount === 0) return ''
  if (entryPoint?.isDown) return `API\u00A0: ${entryPoint.releasesVip ? 'VIP lâchée' : 'load balancer perdu'}`
  if (!isApiUp && runningCount >= quorum) return 'API\u00A0: aucun leader'
  return `API : ${isApiUp ? 'répond' : 'muette'} (${runningCount}/${memberCount})`
}

export const API_UNREACHABLE = { text: 'API injoignable', tone: 'bad', icon: 'x-circle' } as const

export function apiStatusOf(view: PlatformView) {
  if (view.controlPlane.answers) return { text: 'L’API répond', tone: 'good', icon: 'check-circle' } as const
  if (view.entryPoint?.isDown) return API_UNREACHABLE
  // With a majority, the API is only waiting for an election.
  return hasReachableMajority(view)
    ? ({ text: 'API en attente', tone: 'warning', icon: 'hourglass-medium' } as const)
    : ({ text: 'API arrêtée', tone: 'bad', icon: 'x-circle' } as const)
}

/** @param visibleTexts must start the accessible name (WCAG 2.5.3) */
export function describePod(pod: PodView, visibleTexts: readonly string[]): string {
  const status = visibleTexts.length === 1 && pod.status === 'Running' ? ', Running' : ''
  const staleNote = isStaleRunning(pod) ? ', arrêté en vrai' : ''
  const pendingReason = pendingReasonText(pod)
  return `${visibleTexts.join(', ')}${status}${staleNote}${pendingReason ? ` : ${pendingReason}` : ''}`
}

export function describeNode(node: NodeView): string {
  return `${node.name}${node.tainted ? ', taint' : ''}, ${nodeStatusText(node)}, site ${node.site}, dernier bail il y a ${elapsedText(node.silent)}`
}

export const DISK_LABELS = {
  local: 'disque local',
  site: 'disque du site',
  replicated: 'disque répliqué',
  stretched: 'disque étiré',
} as const
export const COPY_LABELS = { replica: 'copie', backup: 'sauvegarde', snapshot: 'snapshot' } as const
/** « vieux » or « vieille », to agree with the copy's French name. */
export const oldAdjectiveFor = (kind: VmView['copies'][number]['kind']) => (kind === 'snapshot' ? 'vieux' : 'vieille')
export function describeVm(vm: VmView): string {
  return `${vm.name}, ${vmStatusText(vm)}, site ${vm.site}, ${DISK_LABELS[vm.disk]}, hôte ${vm.host}${vm.isolated ? ' coupé du réseau' : ''}`
}

const ROLE_LABELS = { '': 'arrêté', 'leader': 'leader', 'follower': 'follower', 'candidate': 'candidat' } as const
export function describeMember({ role, panicked, votes }: MemberView): string {
  return `membre ${panicked ? (votes ? 'arrêté en panique' : 'retiré du cluster') : ROLE_LABELS[role]}`
}

const denominatorOf = (share: number) => [2, 3, 4, 5, 6].find(n => Math.abs(share * n - Math.round(share * n)) < 0.002)

/** Six faces, unless the share of failures is in quarters or fifths, which six cannot show. */
export function faceCountOf({ rate, failed }: ServiceView): number {
  const denominator = denominatorOf(failed / rate) ?? 6
  return 6 % denominator === 0 ? 6 : denominator
}

/** Says how many customers get no answer, as « 1 client sur 3 » when the share is a simple fraction. */
export function customersText({ rate, failed, degraded }: ServiceView): string {
  const share = failed / rate
  if (share < 0.001) return degraded > 0 ? 'les clients attendent' : 'tous les clients servis'
  if (share > 0.999) return 'aucun client servi'
  return `${fractionText(share, 'client')} sans réponse`
}

/** « 2 clients sur 3 », or a percentage if the share is no simple fraction. */
export function fractionText(share: number, noun: string): string {
  const denominator = denominatorOf(share)
  if (denominator === undefined) return percentText(share)
  const numerator = Math.round(share * denominator)
  return `${numerator} ${noun}${numerator > 1 ? 's' : ''} sur ${denominator}`
}

/** How far back etcd went each time, µs. One restored member of several loses nothing, unless a majority follows. */
export function etcdRollbacksOf({ recoveries, controlPlane, store }: PlatformView): number[] {
  const hasGoneBack = store === null ? controlPlane.members === 1 : store.lostWrites > 0
  return hasGoneBack ? recoveries.map(recovery => recovery.rpo) : []
}

/** A story that makes the database synchronous plays a failure again, so it starts a new count. */
export const lostRequestsOf = ({ service, managedDatabase }: PlatformView) =>
  (service?.lost ?? 0) - (managedDatabase?.lostBeforeSynchronous ?? 0)

/** What was confirmed and is gone for good; empty if nothing is. */
export function lossText(view: PlatformView): string {
  const lostRequests = lostRequestsOf(view)
  const [one, several] = drawingOf(view).lostRequest
  return lostRequests > 0 ? `${countText(lostRequests)} ${lostRequests > 1 ? several : one}` : etcdLossText(view)
}

export function etcdLossText(view: PlatformView): string {
  const rollback = Math.max(0, ...etcdRollbacksOf(view))
  if (rollback > 0) return `etcd a perdu ${elapsedText(rollback)}`
  return view.store?.lostWrites ? 'etcd a perdu des écritures' : ''
}

export const storeLossText = (view: PlatformView) => (view.store?.isSplit ? 'deux clusters etcd' : lossText(view))

/** Also the lag of a promoted replica, which has no count. */
export function everyLossText(view: PlatformView): string {
  if (databaseLossOf(view) !== 'lag' || view.store?.isSplit) return storeLossText(view)
  return lossText(view) ? 'pertes\u00A0: achats et etcd' : 'derniers achats perdus'
}

/** A kind of address, and what it depends on. */
export function addressText({ ttl, isOneSubnet }: EntryPointView, kind: AddressKind): string {
  if (kind === 'dns') return `DNS : TTL\u00A0de\u00A0${elapsedText(ttl)}`
  return isOneSubnet ? 'VIP : même sous-réseau' : 'VIP : hors sous-réseau'
}

/** The state of a site's copy of the stretched storage, in a word; empty if it is in use and current. */
export function stretchedCopyText({ stretchedStorage, sites }: PlatformView, site: string): string {
  if (stretchedStorage?.staleSite === site) return stretchedStorage.isResyncing ? 'en retard' : 'périmés'
  return sites.some(({ name, lost, hasStretchedStorage }) => name === site && !lost && !hasStretchedStorage)
    ? 'arrêtés'
    : ''
}

/** The current request rates, then the totals since the run began. */
export function trafficText(service: ServiceView): string {
  const { rate, served, degraded, failed, availability, down: downtime, lost: lostRequests } = service
  return [
    `${rate} requêtes/s : ${rateText(served)} servies, ${rateText(degraded)} en retard, ${rateText(failed)} en échec`,
    `depuis le début : ${percentText(availability)} servies`,
    ...(downtime > 0 ? [`arrêt ${elapsedText(downtime)}`] : []),
    ...(lostRequests > 0 ? [`${countText(lostRequests)} perdues`] : []),
  ].join(' · ')
}

/** A narrower roof has no room for both « éteint » and a figure. */
export const WIDE_ROOF = 400
const ROOF_WITH_SECONDS = 210

/** Follows a lost site's name. */
export function outageText(outage: number, roofWidth: number): string {
  const elapsed = elapsedText(roofWidth < ROOF_WITH_SECONDS && outage > MINUTE ? outage - (outage % MINUTE) : outage)
  return roofWidth < WIDE_ROOF ? elapsed : `éteint (${elapsed})`
}

/** Empty unless the scenario sets a time of day. */
export function timeOfDayText({ startsAt }: PlatformView, at: number): string {
  if (startsAt === null) return ''
  const minutes = Math.floor((startsAt + at) / MINUTE)
  return `${Math.floor(minutes / 60) % 24}\u00A0h\u00A0${String(minutes % 60).padStart(2, '0')}`
}

/** The two lines of the detailed view. */
export function statisticsTextsOf(view: PlatformView, otherFacts: readonly string[]): string[] {
  const pending = view.pods.filter(pod => pod.node === '' && pod.why !== 'none').slice(0, 2)
  const reasons = pending.map(pod => `${pod.name} Pending (${pendingReasonText(pod)})`)
  const addresses = drawnAddressesOf(view).map(({ kind }) => addressText(view.entryPoint!, kind))
  const facts = [apiText(view), ...reasons, ...otherFacts, ...addresses]
  return [facts.filter(Boolean).join(' · '), view.service ? trafficText(view.service) : '']
}
