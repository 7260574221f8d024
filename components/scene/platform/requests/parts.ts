/**
 * Chooses what the drawing shows. The Service, its pods and their workers are always there; the rest depends on the
 * state, so that a picture has no part that its failure does not involve.
 */
import { SECOND } from '../../../../sim/ui/numbers.ts'
import {
  isStopped,
  type EntryPointView,
  type NodeView,
  type PlatformView,
  type PodView,
} from '../../../../sim/ui/platform.ts'
import { areLinked, drawnPrimaryOf, isSiteLost } from '../contents.ts'
import { onlyCopiesCross } from '../drawing.ts'

/** The scenario's fields, which a cue can put in `focus`. */
export type Setting = 'trafficDistribution' | 'synchronous' | 'releaseVip'

export interface Parts {
  /** What architectures are compared on: the load balancers, every pod, the votes and the API's status. */
  readonly comparison: boolean
  /** A and B have been apart for a while, and only the requests between them suffer. */
  readonly isAboutWorkers: boolean
  readonly isAboutCopies: boolean
  /** Keeping requests in their zone only works on the primary's side, so the zones' labels come with the primary. */
  readonly databases: 'none' | 'primary' | 'all'
  /** The sites whose VIP or DNS name plays a part. The others show theirs on standby. */
  readonly addressSites: readonly string[]
  /** Those of `addressSites` that show the health check on which their VIP depends. */
  readonly checkedSites: readonly string[]
  /** The sites whose workers are shown to be Ready, although A and B are apart. */
  readonly readySites: readonly string[]
  /** Whether the workers show their zone's label, which takes the place of their reports. */
  readonly zoneLabels: boolean
  readonly settings: readonly Setting[]
}

export interface PartsOptions {
  /** The names that the cue highlights. What they name is not left out. */
  readonly focus: readonly string[]
  /** As in `Parts`. Nothing is then left out, so that all architectures show the same parts. */
  readonly comparison: boolean
  /** No part leaves at the start of a failure, or the failure would seem to have removed it. */
  readonly hasFailureLasted: boolean
  /** After a user's action, a database that left would seem to be lost. */
  readonly hasUserActed?: boolean
}

/** A kubelet's default. */
const LEASE_RENEWAL_PERIOD = 10 * SECOND

export function partsOf(view: PlatformView, options: PartsOptions): Parts {
  const { focus, comparison, hasFailureLasted, hasUserActed } = options
  const { prefersSameZone } = view.service!
  const isMachineFocused = focus.includes('labels') || view.vms.some(({ name }) => focus.includes(name))
  const isAboutCopies = onlyCopiesCross(view) && !comparison && !isMachineFocused
  const isAboutDatabase = comparison || isAboutCopies || involvesDatabase(view, focus)
  const isAboutWorkers =
    hasFailureLasted && isOnlyMainLinkCut(view) && !isAboutDatabase && !involvesAddress(view, focus)
  const zoneLabels = isAboutWorkers && (prefersSameZone || focus.includes('labels'))
  const addressSites = addressSitesOf(view, options)
  return {
    comparison,
    isAboutWorkers,
    isAboutCopies,
    databases: hasUserActed ? 'all' : zoneLabels ? 'primary' : isAboutDatabase || prefersSameZone ? 'all' : 'none',
    addressSites,
    checkedSites: view.entryPoint!.releasesVip ? addressSites : [],
    readySites: isAboutWorkers && !zoneLabels ? readySitesOf(view) : [],
    zoneLabels,
    settings: settingsOf(view, focus),
  }
}

/**
 * Where customers go, and the preferred site once its health check has sent them away. A cut link also leaves a VIP on
 * the other side, which gets no customer: it counts only when the load balancers are drawn or in focus.
 */
function addressSitesOf({ entryPoint }: PlatformView, { focus, comparison }: PartsOptions): readonly string[] {
  const { sites, service, releasesVip } = entryPoint!
  if (sites.length < 2) return []
  if (comparison || focus.includes('load-balancer')) return sites
  return sites.filter(
    (site, i) => service.sites.includes(site) || (i === 0 && releasesVip && service.failingChecks.includes(site)),
  )
}

/** The operator's promotion of a replica on its own site, while the other side is out of reach. Null if none. */
export function promotionOf(view: PlatformView): { readonly site: string; readonly isDone: boolean } | null {
  if (!view.managedDatabase) return null
  const { successor, operatorLeader } = view.managedDatabase
  const promoted = successor ? podNamed(view, successor) : view.pods.find(({ role }) => role === 'promoted')
  const [site, operatorSite] = [promoted, podNamed(view, operatorLeader)].map(pod => siteOfPod(view, pod))
  const [a, b, third] = view.sites.map(({ name }) => name)
  return site && site === operatorSite && site !== third && !areLinked(view, a, b) ? { site, isDone: !successor } : null
}

/** Whether the site serves every customer from its promoted replica. */
export const hasTakenOver = (view: PlatformView, site: string) =>
  promotionOf(view)?.site === site && view.entryPoint!.paths.every(path => path.databaseSite === site && !path.failsAt)

export const holdsAddress = ({ service: { kind, holders, sites } }: EntryPointView, site: string) =>
  (kind === 'vip' ? holders : sites).includes(site)

/** Whether customers find a load balancer that answers there, and so reach the Service. */
export const servesCustomers = (view: PlatformView, site: string) =>
  view.entryPoint!.service.sites.includes(site) && holdsAddress(view.entryPoint!, site) && !isEntryDown(view, site)

export const isEntryDown = (view: PlatformView, site: string) =>
  isSiteLost(view, site) || isStopped(view, 'load-balancer', site)

const podNamed = ({ pods }: PlatformView, name: string) => pods.find(pod => pod.name === name)

export const primarySiteOf = (view: PlatformView) => siteOfPod(view, podNamed(view, drawnPrimaryOf(view)))

export const siteOfPod = ({ nodes }: PlatformView, pod?: Pick<PodView, 'node'>) =>
  nodes.find(({ name }) => name === pod?.node)?.site

export const podsOn = (view: PlatformView, site: string, workload: string) =>
  view.pods.filter(pod => pod.workload === workload && siteOfPod(view, pod) === site)

export const runsAsPrimary = ({ managedDatabase }: PlatformView, { name }: PodView) =>
  managedDatabase?.primaries.includes(name) ?? false

export const isPrimary = (view: PlatformView, pod: PodView) =>
  pod.name === drawnPrimaryOf(view) || runsAsPrimary(view, pod)

/** Where each pod can be stopped, all are drawn, the primary first. Otherwise one stands for its workload. */
export function shownPodsOf(view: PlatformView, { databases, comparison }: Parts, site: string): PodView[] {
  const rankOf = (pod: PodView) => 2 * Number(isPrimary(view, pod)) + Number(pod.alive)
  const instances = podsOn(view, site, view.database).filter(
    pod => databases === 'all' || (databases === 'primary' && isPrimary(view, pod)),
  )
  return [podsOn(view, site, view.service!.workload), instances].flatMap(pods => {
    const current = pods.filter(({ alive, status }) => alive || status !== 'Terminating')
    if (!comparison || current.length < 2) return pods.toSorted((a, b) => rankOf(b) - rankOf(a)).slice(0, 1)
    return current.toSorted((a, b) => Number(isPrimary(view, b)) - Number(isPrimary(view, a)))
  })
}

/** The site's nodes that have a pod of the service, or all of them if none has. */
export function workersOn(view: PlatformView, site: string): NodeView[] {
  const nodes = view.nodes.filter(node => node.site === site)
  const hosts = podsOn(view, site, view.service!.workload).map(({ node }) => node)
  return hosts.length > 0 ? nodes.filter(({ name }) => hosts.includes(name)) : nodes
}

export const controlPlanesOn = ({ vms }: PlatformView, site: string) =>
  vms.filter(vm => vm.role === 'control-plane' && vm.site === site)

export const runsApi = (view: PlatformView, site: string) =>
  controlPlanesOn(view, site).some(({ status }) => status === 'running')

export function isCutOff(view: PlatformView, site: string): boolean {
  const others = view.sites.filter(({ name, lost }) => name !== site && !lost)
  return others.length > 0 && !others.some(({ name }) => areLinked(view, site, name))
}

function involvesDatabase(view: PlatformView, focus: readonly string[]): boolean {
  const { pods, database, managedDatabase, entryPoint } = view
  if (database === '') return false
  const primary = podNamed(view, drawnPrimaryOf(view))
  if (!primary?.alive || isCutOff(view, siteOfPod(view, primary)!)) return true
  if (managedDatabase && (managedDatabase.isSynchronous || managedDatabase.promotionCount > 0)) return true
  const isFocused = focus.includes(database) || pods.some(pod => pod.workload === database && focus.includes(pod.name))
  return isFocused || entryPoint!.paths.some(({ failsAt }) => failsAt === 'database')
}

function involvesAddress(view: PlatformView, focus: readonly string[]): boolean {
  const { sites, paths, releasesVip } = view.entryPoint!
  if (sites.length < 2) return false
  return releasesVip || focus.includes('load-balancer') || paths.some(({ entry }) => entry !== sites[0])
}

/** A and B are apart, but both reach the third site. */
function isOnlyMainLinkCut(view: PlatformView): boolean {
  const [a, b, third] = view.sites.map(({ name }) => name)
  return !areLinked(view, a, b) && [a, b].every(site => areLinked(view, site, third))
}

/** Those that are on. The Service's takes the whole strip, so it shows only in focus or while A and B are apart. */
function settingsOf(view: PlatformView, focus: readonly string[]): Setting[] {
  if (view.service!.prefersSameZone && (isOnlyMainLinkCut(view) || focus.includes('trafficDistribution')))
    return ['trafficDistribution']
  const isOn = { synchronous: view.managedDatabase?.isSynchronous, releaseVip: view.entryPoint!.releasesVip }
  return (['synchronous', 'releaseVip'] as const).filter(setting => isOn[setting])
}

function readySitesOf(view: PlatformView): string[] {
  const [a, b, third] = view.sites.map(({ name }) => name)
  // A pod on the third site would stand where the reports arrive.
  if (podsOn(view, third, view.service!.workload).length > 0) return []
  if (!runsApi(view, third) || !view.controlPlane.answers) return []
  const reports = (node: NodeView) => node.running && node.ready && node.silent < 2 * LEASE_RENEWAL_PERIOD
  return [a, b].filter(site => workersOn(view, site).length > 0 && workersOn(view, site).every(reports))
}
