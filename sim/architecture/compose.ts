/**
 * Turns a visitor's settings into a scenario file. Every part is taken from the file of `scenarios/comparaison` that
 * has it, so editing the comparison also edits the lab.
 */
import { merge } from '../catalogue/merge.ts'
import type { PlatformDescription, VmDescription } from '../worlds/platform/description.ts'
import {
  hasThirdSite,
  hasTwoSiteDatabase,
  preferredSiteOf,
  type Architecture,
  type ComparedKey,
  type Remedy,
} from './settings.ts'

/** By key in the comparison. Their durations are still texts, such as `$decision`. */
export type ComparisonFiles = Readonly<Record<string, unknown>>

interface Step {
  readonly act?: { readonly type: string; readonly vm?: string }
}
interface File {
  readonly description: PlatformDescription
  readonly story: readonly Step[]
}
type FileOf = (key: ComparedKey) => File

const isWorker = ({ role }: VmDescription) => role === 'node'
const byName = <T extends { readonly name: string }>(items: readonly T[]) =>
  Object.fromEntries(items.map(item => [item.name, item]))
const withoutFailoverDelay = (database: object = {}) =>
  Object.fromEntries(Object.entries(database).filter(([name]) => name !== 'failoverDelay'))

/** The file that shows each remedy, and the part of its description that is the remedy. */
const REMEDY_PARTS: Record<Remedy, [ComparedKey, (source: PlatformDescription, target: File) => object]> = {
  sameZone: [
    'thirdZoneConditions',
    ({ service, workloads = [], database }) => ({
      service,
      workloads: byName(workloads.filter(({ name }) => name !== database?.workload)),
    }),
  ],
  synchronous: [
    'thirdZoneConditions',
    ({ database, workloads = [], vms }) => ({
      database,
      workloads: byName(workloads.filter(({ name }) => name === database?.workload)),
      vms: byName(vms.filter(isWorker)),
    }),
  ],
  releaseVip: ['thirdZoneConditions', ({ entryPoint }) => ({ entryPoint: { releaseVip: entryPoint?.releaseVip } })],
  stretchedWorkers: [
    'vmFailoverConditions',
    ({ database, workloads = [], vms }, target) => ({
      database: withoutFailoverDelay(database),
      workloads: byName(workloads.filter(({ name }) => name === database?.workload)),
      vms: byName([
        ...vms.filter(isWorker),
        ...target.description.vms
          .filter(({ disk }) => disk === 'stretched')
          .map(vm => ({ ...vm, placement: vms[0].placement })),
      ]),
    }),
  ],
  failoverDelay: ['vmFailoverConditions', ({ database }) => ({ database })],
}

/** Throws if the comparison lacks a file that these settings need. */
export function composeFile(architecture: Architecture, files: ComparisonFiles): unknown {
  function fileOf(key: ComparedKey): File {
    if (!files[key])
      throw new Error(`Ce réglage vient de l’architecture «\u00A0${key}\u00A0», absente de la comparaison.`)
    return files[key] as File
  }
  if (architecture.clusters === 2) return fileOf('twoClusters')
  let file = withoutRemedies(architecture, fileOf)
  for (const remedy of architecture.remedies) {
    const [key, partOf] = REMEDY_PARTS[remedy]
    file = merge(file, { description: partOf(fileOf(key).description, file) }) as File
  }
  if (!hasTwoSiteDatabase(architecture) || !files.vmFailoverConditions) return file
  // base-deux-sites.yaml has no row in the comparison. It has the other delays of base-bascule-vm.yaml.
  const database = withoutFailoverDelay(fileOf('vmFailoverConditions').description.database)
  return merge(file, { description: { database } })
}

function withoutRemedies(architecture: Architecture, fileOf: FileOf): File {
  const { witness, entryPoint, entrySite } = architecture
  const recovery = recoveryOf(architecture)
  const base = fileOf(recovery)
  const { sites, hosts, vms } = fileOf('thirdZone').description
  const hostNames = architecture.controlPlanes.flatMap((count, site) =>
    Array.from({ length: count }, () => hosts[site].name),
  )
  const [firstVm, ...otherVms] = base.description.vms
  // With one per zone, they keep the names that the talk gives them.
  const onePerZone = vms.filter(vm => vm.role === 'control-plane')
  const isOnePerZone = onePerZone.map(vm => vm.host).join() === hostNames.join()
  const controlPlanes = hostNames.map((host, i) => ({
    ...firstVm,
    name: isOnePerZone ? onePerZone[i].name : `cp${i + 1}`,
    host,
    // The stretched storage has its copies on A and B.
    ...(witness !== null && host !== hosts[2].name && { disk: 'stretched' as const }),
  }))
  const entrySites = entrySite === 'A' ? ['A', 'B'] : ['B', 'A']
  const description: PlatformDescription = {
    ...base.description,
    sites: sites.slice(0, hasThirdSite(architecture) ? 3 : 2),
    hosts: hosts.filter(({ name, site }) => site !== 'C' || hostNames.includes(name)),
    // The order decides each VM's random draws, so it is that of the comparison's files.
    vms: [controlPlanes[0], ...otherVms.filter(isWorker), ...controlPlanes.slice(1)],
    entryPoint: {
      ...base.description.entryPoint,
      sites: entryPoint === 'single' ? [entrySite] : entrySites,
      ...(entryPoint === 'dns' && { api: 'dns', service: 'dns' }),
    },
    ...(witness !== null && {
      storage: { ...fileOf('vmFailover').description.storage, witness, preferred: preferredSiteOf(architecture) },
    }),
  }
  const story = base.story.map(step =>
    step.act?.type === 'force-new-cluster' ? { ...step, act: { ...step.act, vm: controlPlanes.at(-1)!.name } } : step,
  )
  return { ...base, description, story }
}

/**
 * The file whose story tells the loss of A. The comparison has a runbook for three cases. In the others, as in the
 * other failures, nobody acts, so an outage that needs a person has no duration.
 */
function recoveryOf({ controlPlanes: [a, b, c], witness, entryPoint, entrySite }: Architecture): ComparedKey {
  const losesLoadBalancer = entryPoint === 'single' && entrySite === 'A'
  if (witness !== null || losesLoadBalancer) return 'thirdZone'
  if (b + c === 1) return 'twoOne'
  if (b + c === 0 && a !== 2) return a === 1 ? 'single' : 'threeZero'
  return 'thirdZone'
}
