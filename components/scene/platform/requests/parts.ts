/**
 * Chooses what the drawing shows. The Service and its pods are always there; the rest depends on the subject, so that a
 * picture has no part that its failure does not involve.
 */
import { SECOND } from '../../../../sim/ui/numbers.ts'
import type { EntryPointView, NodeView, PlatformView, PodView } from '../../../../sim/ui/platform.ts'
import { areLinked, drawnPrimaryOf } from '../contents.ts'

/** The scenario's fields, which a cue can put in `focus`. */
export type Setting = 'trafficDistribution' | 'synchronous' | 'releaseVip'

/**
 * What the map draws above the Service and its pods.
 *
 * - `workers`: as `voters`, with a frame for each side's workers, and their Ready reports to the third site's API or
 *   their zones' labels. A and B have been apart for a while, and only the requests between them suffer.
 * - `database`: the primary and its replicas. The Service keeps requests in their zone, so only copies cross a link.
 * - `voters`: the control planes, beside the database, in every other case.
 */
export type Subject = 'workers' | 'database' | 'voters'

export interface Parts {
  readonly subject: Subject
  /** What architectures are compared on: the load balancers, every pod, the votes and the API's status. */
  readonly comparison: boolean
  readonly database: boolean
  /** The sites that show the customers' VIP or DNS name. */
  readonly addressSites: readonly string[]
  /** Those of `addressSites` that show the health check on which their VIP depends. */
  readonly checkedSites: readonly string[]
  /** The sites whose workers are shown to be Ready, although A and B are apart. */
  readonly readySites: readonly string[]
  /** Whether the workers show their zone's label, which takes the place of their reports and of the address. */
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
}

/** A kubelet's default. */
const LEASE_RENEWAL_PERIOD = 10 * SECOND

export function partsOf(view: PlatformView, options: PartsOptions): Parts {
  const subject = subjectOf(view, options)
  const isAboutWorkers = subject === 'workers'
  const zoneLabels = isAboutWorkers && (view.service!.prefersSameZone || options.focus.includes('labels'))
  const addressSites = zoneLabels ? [] : addressSitesOf(view, options)
  const showsReports = isAboutWorkers && !zoneLabels
  return {
    subject,
    comparison: options.comparison,
    database: view.database !== '',
    addressSites,
    checkedSites: view.entryPoint!.releasesVip ? addressSites : [],
    readySites: showsReports ? readySitesOf(view) : [],
    zoneLabels,
    settings: settingsOf(view, options.focus),
  }
}

function subjectOf(view: PlatformView, { focus, comparison, hasFailureLasted }: PartsOptions): Subject {
  if (comparison) return 'voters'
  if (hasFailureLasted && isOnlyMainLinkCut(view) && !involvesDatabase(view, focus) && !involvesAddress(view, focus))
    return 'workers'
  const isVmFocused = view.vms.some(({ name }) => focus.includes(name))
  return view.service!.prefersSameZone && !isVmFocused ? 'database' : 'voters'
}

/**
 * Where customers go, and the preferred site once its health check has sent them away. A cut link also leaves a VIP on
 * the other side, which gets no customer: it is drawn only when the load balancers are.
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
  const { successor, lastPrimary, operatorLeader } = view.managedDatabase
  // Pod 0 starts as the primary.
  const promoted = successor || (lastPrimary.endsWith('-0') ? '' : lastPrimary)
  const [site, operatorSite] = [promoted, operatorLeader].map(name => siteOfPod(view, podNamed(view, name)))
  const [a, b, third] = view.sites.map(({ name }) => name)
  return site && site === operatorSite && site !== third && !areLinked(view, a, b) ? { site, isDone: !successor } : null
}

/** Whether the site serves every customer from its promoted replica. */
export const hasTakenOver = (view: PlatformView, site: string) =>
  promotionOf(view)?.site === site && view.entryPoint!.paths.every(path => path.databaseSite === site && !path.failsAt)

export const holdsAddress = ({ service: { kind, holders, sites } }: EntryPointView, site: string) =>
  (kind === 'vip' ? holders : sites).includes(site)

const podNamed = ({ pods }: PlatformView, name: string) => pods.find(pod => pod.name === name)

export const primarySiteOf = (view: PlatformView) => siteOfPod(view, podNamed(view, drawnPrimaryOf(view)))

export const siteOfPod = ({ nodes }: PlatformView, pod?: Pick<PodView, 'node'>) =>
  nodes.find(({ name }) => name === pod?.node)?.site

export const workloadsOf = (view: PlatformView, parts: Parts) => [
  view.service!.workload,
  ...(parts.database ? [view.database] : []),
]

export const podsOn = (view: PlatformView, site: string, workload: string) =>
  view.pods.filter(pod => pod.workload === workload && siteOfPod(view, pod) === site)

/** The site's nodes that have a pod of the service or of its database. */
export const workersOn = ({ nodes, pods, service, database }: PlatformView, site: string) =>
  nodes.filter(
    node =>
      node.site === site &&
      pods.some(pod => pod.node === node.name && [service!.workload, database].includes(pod.workload)),
  )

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
  if (!runsApi(view, third)) return []
  const reports = (node: NodeView) => node.running && node.ready && node.silent < 2 * LEASE_RENEWAL_PERIOD
  return [a, b].filter(site => workersOn(view, site).length > 0 && workersOn(view, site).every(reports))
}
