/** Decides what is drawn besides the Service and its pods. */
import { SECOND } from '../../../../sim/ui/numbers.ts'
import type { EntryPointView, PlatformView, PodView } from '../../../../sim/ui/platform.ts'
import { areLinked, drawnPrimaryOf } from '../contents.ts'

/** The scenario's fields, which a cue can put in `focus`. */
export type Setting = 'trafficDistribution' | 'synchronous' | 'releaseVip'

/** What the map's upper floor is for. */
export type Subject = 'voters' | 'workers' | 'database'

export interface Parts {
  readonly subject: Subject
  /** What architectures are compared on: the load balancers, every pod, the votes and the API's status. */
  readonly comparison: boolean
  readonly database: boolean
  /** The customers' VIP or DNS name. */
  readonly address: boolean
  /** The sites that show the health check on which their VIP depends. */
  readonly checkedSites: readonly string[]
  /** The sites whose worker is shown to be Ready, although A and B are apart. */
  readonly readySites: readonly string[]
  readonly settings: readonly Setting[]
}

/** A kubelet's default. */
const LEASE_RENEWAL_PERIOD = 10 * SECOND

/** Everything, until the link between A and B has been the only failure for a while: then only what that involves. */
export function partsOf(view: PlatformView, focus: readonly string[], comparison: boolean, hasLasted: boolean): Parts {
  const { sites, releasesVip } = view.entryPoint!
  const isReduced = !comparison && hasLasted && isOnlyMainLinkCut(view)
  const database = view.database !== '' && (!isReduced || involvesDatabase(view, focus))
  const address = sites.length > 1 && (!isReduced || involvesAddress(view, focus))
  // Once requests stay in their zone, what is left to go wrong is the database.
  const isAboutDatabase =
    !comparison && view.service!.prefersSameZone && !view.vms.some(({ name }) => focus.includes(name))
  const subject = isReduced && !database && !address ? 'workers' : isAboutDatabase ? 'database' : 'voters'
  return {
    subject,
    comparison,
    database,
    address,
    checkedSites: address && releasesVip ? sites.filter(site => !hasTakenOver(view, site)) : [],
    readySites: subject === 'workers' ? readySitesOf(view) : [],
    settings: settingsOf(view, focus),
  }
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
  const primary = podNamed(view, drawnPrimaryOf(view))
  if (!primary?.alive || isCutOff(view, siteOfPod(view, primary)!)) return true
  if (managedDatabase && (managedDatabase.isSynchronous || managedDatabase.promotionCount > 0)) return true
  const isFocused = focus.includes(database) || pods.some(pod => pod.workload === database && focus.includes(pod.name))
  return isFocused || entryPoint!.paths.some(({ failsAt }) => failsAt === 'database')
}

function involvesAddress(view: PlatformView, focus: readonly string[]): boolean {
  const { sites, paths, releasesVip } = view.entryPoint!
  return (
    releasesVip ||
    isCutOff(view, sites[0]) ||
    focus.includes('load-balancer') ||
    paths.some(({ entry }) => entry !== sites[0])
  )
}

function isOnlyMainLinkCut(view: PlatformView): boolean {
  const [a, b, third] = view.sites.map(({ name }) => name)
  return !areLinked(view, a, b) && [a, b].every(site => areLinked(view, site, third))
}

/** The Service's setting answers a cut link, and the other two an isolated site. */
function settingsOf(view: PlatformView, focus: readonly string[]): Setting[] {
  if (view.service!.prefersSameZone && (isOnlyMainLinkCut(view) || focus.includes('trafficDistribution')))
    return ['trafficDistribution']
  const isOn = { synchronous: view.managedDatabase?.isSynchronous, releaseVip: view.entryPoint!.releasesVip }
  return (['synchronous', 'releaseVip'] as const).filter(setting => isOn[setting])
}

function readySitesOf(view: PlatformView): string[] {
  const [a, b, third] = view.sites.map(({ name }) => name)
  if (!runsApi(view, third)) return []
  const reports = (pod: PodView) =>
    view.nodes.some(
      node => node.name === pod.node && node.running && node.ready && node.silent < 2 * LEASE_RENEWAL_PERIOD,
    )
  return [a, b].filter(site => podsOn(view, site, view.service!.workload).some(reports))
}
