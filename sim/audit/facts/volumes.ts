/** What the loss of a site does to volumes: where their data is, and whether what serves them stops. */
import { matchesNodeSelector, toLabelMap } from '../../worlds/platform/kubernetes/selectors.ts'
import { assessApplication, groupApplications } from '../rules/product-rules.ts'
import { groupBy } from '../group-by.ts'
import { indexSites, resolveSite } from '../sites.ts'
import { applicationIdOf, isDaemonOf } from './traits.ts'
import type { Setup, Volume, VolumeFate, Workload, WorkloadId, WorkloadReport } from '../types.ts'
import { isSameWorkload, isStopped, keyOf, sortWorstFirst } from '../wording/text.ts'
import { sum, type ApplicationContext, type AssessedWorkload } from '../rules/workload-rules.ts'

export interface StorageOutage extends WorkloadReport {
  readonly provider: WorkloadId
}

export function createVolumeAssessor(setup: Setup, site: string): (volume: Volume) => VolumeFate {
  const { storageSurvives, storageClasses = {} } = setup.answers
  const siteByNode = indexSites(setup)
  const nodes = setup.cluster.nodes.map(({ name, ready, nodeFields }) => ({
    name,
    ready,
    labels: toLabelMap(nodeFields.labels ?? {}),
  }))
  const isLost = (node: string) => siteByNode.get(node) === site
  const [lost, survivors] = [true, false].map(side => nodes.filter(node => isLost(node.name) === side))
  const systems = listStorageSystems(setup.cluster.workloads)

  /** Ceph and Longhorn put the copies of a volume on distinct nodes. Whether they keep running is judged apart. */
  function keepsCopies(volume: Volume): boolean {
    const members = findSystem(systems, volume) ?? []
    const hosts = [
      ...new Set(members.flatMap(each => (each.membership!.holdsData ? each.pods.map(pod => pod.node) : []))),
    ]
    const lostHostCount = hosts.filter(isLost).length
    // If the volume declares no number of copies, any lost host may have had the only one.
    return hosts.length > lostHostCount && lostHostCount < (volume.replicaCount ?? 1)
  }

  return volume => {
    const { affinity, replicaNodes, storageClass } = volume
    if (replicaNodes) return survivors.some(node => node.ready && replicaNodes.includes(node.name)) ? 'kept' : 'lost'
    if (affinity && !survivors.some(node => matchesNodeSelector(affinity, node))) return 'stranded'
    if (affinity && !lost.some(node => matchesNodeSelector(affinity, node))) return 'kept'
    const answer = Object.hasOwn(storageClasses, storageClass) ? storageClasses[storageClass] : undefined
    if (answer && answer !== 'redundant') return resolveSite(setup, answer) === site ? 'lost' : 'kept'
    const isSaidToSurvive = (answer !== undefined || storageSurvives) && volume.replicaCount !== 1
    return isSaidToSurvive || keepsCopies(volume) ? 'kept' : 'unknown'
  }
}

const listStorageSystems = (workloads: readonly Workload[]) => [
  ...groupBy(
    workloads.filter(workload => workload.membership?.product.csiDriver),
    workload => keyOf(applicationIdOf(workload)),
  ).values(),
]

/** The workloads of the installation that serves the volume. Undefined if none can, or if several could. */
function findSystem(systems: readonly Workload[][], { csiDriver, cephNamespace }: Volume): Workload[] | undefined {
  const candidates = systems.filter(
    ([{ namespace, membership }]) =>
      membership!.product.csiDriver!.test(csiDriver) && namespace === (cephNamespace ?? namespace),
  )
  return candidates.length === 1 ? candidates[0] : undefined
}

/** Whether the user said that the volumes of this storage system survive. */
export function isSystemVouchedFor({ cluster: { workloads }, answers }: Setup, member: Workload): boolean {
  const systems = listStorageSystems(workloads)
  const volumes = workloads
    .flatMap(({ pods }) => pods.flatMap(pod => pod.volumes))
    .filter(volume => findSystem(systems, volume)?.includes(member))
  const isRedundant = ({ storageClass }: Volume) => answers.storageClasses?.[storageClass] === 'redundant'
  return Boolean(answers.storageSurvives) || (volumes.length > 0 && volumes.every(isRedundant))
}

/** Finds the volumes whose storage system or file server stops, even for a while, and the report of that provider. */
export function findStorageOutages(context: ApplicationContext): Map<Volume, StorageOutage[]> {
  const { all } = context
  const systems = listStorageSystems(all.map(({ workload }) => workload))
  const stoppedSystems = groupApplications(
    all.filter(({ workload }) => workload.membership?.product.csiDriver),
  ).flatMap(members => {
    const { application, workloads } = assessApplication(members, context)
    const [report] = workloads.toSorted((a, b) => (b.outageSeconds ?? 0) - (a.outageSeconds ?? 0))
    const stops = isStopped(application) || application.caveats.includes('rejoin')
    return stops ? { ...report, provider: applicationIdOf(members[0].workload) } : []
  })
  const outages = new Map<Volume, StorageOutage[]>()
  for (const volume of all.flatMap(({ workload }) => workload.pods.flatMap(pod => pod.volumes))) {
    const serverGroups = volume.servers.map(traits => {
      const keys = Object.keys(traits)
      return all.filter(({ workload }) => keys.every(key => workload.traits[key] === traits[key]))
    })
    // A plain NFS volume names no driver, but its server may be one of Ceph's.
    const system =
      findSystem(systems, volume) ??
      systems.find(([member]) => serverGroups.flat().some(({ workload }) => isDaemonOf(workload, member)))
    const reports = [
      ...stoppedSystems.filter(({ provider }) => isSameWorkload(provider, system?.[0].application)),
      ...serverGroups.flatMap(outageOf),
    ]
    if (reports.length > 0) outages.set(volume, reports)
  }
  return outages
}

/** The servers stand in for each other, so the one that fares best decides. */
function outageOf(servers: readonly AssessedWorkload[]): StorageOutage[] {
  if (sum(servers, 'before') === 0 || sum(servers, 'afterLoss') > 0) return []
  return sortWorstFirst(
    servers.map(({ workload, report }) => ({ ...report, provider: applicationIdOf(workload) })),
  ).slice(-1)
}
