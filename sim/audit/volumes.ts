/** What the loss of a site does to volumes: where their data is, and whether what serves them stops. */
import { matchesNodeSelector, toLabelMap } from '../worlds/platform/kubernetes/selectors.ts'
import { assessApplication, groupApplications, sum, type ApplicationContext } from './applications.ts'
import type { Setup, Volume, WorkloadReport } from './types.ts'
import { isStopped, sortWorstFirst } from './wording.ts'
import type { AssessedWorkload } from './workload-report.ts'

/** `unknown`: nodes of both sides can mount the volume, which says nothing about where its data is. */
export function createVolumeAssessor(setup: Setup, lostNodes: ReadonlySet<string>) {
  const nodes = setup.cluster.nodes.map(({ name, ready, nodeFields }) => ({
    name,
    ready,
    labels: toLabelMap(nodeFields.labels ?? {}),
  }))
  const [lost, survivors] = [true, false].map(isLost => nodes.filter(node => lostNodes.has(node.name) === isLost))
  return ({ affinity, replicaNodes }: Volume): 'kept' | 'lost' | 'unknown' => {
    if (replicaNodes) return survivors.some(node => node.ready && replicaNodes.includes(node.name)) ? 'kept' : 'lost'
    if (affinity && !survivors.some(node => matchesNodeSelector(affinity, node))) return 'lost'
    return affinity && !lost.some(node => matchesNodeSelector(affinity, node)) ? 'kept' : 'unknown'
  }
}

/** Finds the volumes whose storage system or file server stops, even for a while, and the report of that provider. */
export function findStorageOutages(context: ApplicationContext): Map<Volume, WorkloadReport[]> {
  const { all } = context
  const systems = groupApplications(all.filter(({ workload }) => workload.membership?.product.csiDriver)).flatMap(
    members => {
      const { application, workloads } = assessApplication(members, context)
      const [report] = workloads.toSorted((a, b) => (b.outageSeconds ?? 0) - (a.outageSeconds ?? 0))
      const stops = isStopped(application) || application.caveats.includes('rejoin')
      return stops ? { driver: members[0].workload.membership!.product.csiDriver!, report } : []
    },
  )
  const outages = new Map<Volume, WorkloadReport[]>()
  for (const volume of all.flatMap(({ workload }) => workload.pods.flatMap(pod => pod.volumes))) {
    const reports = [
      ...systems.filter(({ driver }) => driver.test(volume.csiDriver)).map(({ report }) => report),
      ...volume.servers.flatMap(traits => {
        const keys = Object.keys(traits)
        return outageOf(all.filter(({ workload }) => keys.every(key => workload.traits[key] === traits[key])))
      }),
    ]
    if (reports.length > 0) outages.set(volume, reports)
  }
  return outages
}

/** The servers stand in for each other, so the one that fares best decides. */
function outageOf(servers: readonly AssessedWorkload[]): WorkloadReport[] {
  if (sum(servers, 'before') === 0 || sum(servers, 'afterLoss') > 0) return []
  return sortWorstFirst(servers.map(({ report }) => report)).slice(-1)
}
