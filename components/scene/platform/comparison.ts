/**
 * Derives alternatives to a Kubernetes cluster's configuration, which a user can simulate beside the original. Each
 * changes one of VM storage and placement, pod topology spread, entry point or Kubernetes version.
 */
import type { Disk, PlatformDescription, WorkloadDescription } from '../../../sim/ui/platform.ts'
import type { ComparisonVariant } from '../renderer.ts'
import { variantOf } from '../variant.ts'

type Variant = ComparisonVariant<PlatformDescription>

const DISK_TITLES = { site: 'Disque du site', replicated: 'Disque répliqué', stretched: 'Stockage étiré' } as const
const SPREAD_TITLES = {
  hard: 'DoNotSchedule',
  honor: 'nodeTaintsPolicy à Honor',
  soft: 'ScheduleAnyway',
} as const satisfies Record<NonNullable<WorkloadDescription['spread']>, string>
/** vSphere Replication's shortest period. */
const REPLICATION_INTERVAL_MICROS = 300_000_000

export const variantsOf = (description: PlatformDescription): readonly Variant[] => [
  ...storageVariants(description),
  ...failoverVariants(description),
  ...spreadVariants(description),
  ...entryPointVariants(description),
  ...versionVariants(description),
]

function storageVariants(description: PlatformDescription): readonly Variant[] {
  const { vms } = description
  const current = vms.find(vm => vm.role !== 'node' && vm.disk !== undefined)?.disk
  if (current === undefined) return []
  const others = (Object.keys(DISK_TITLES) as (keyof typeof DISK_TITLES)[]).filter(disk => disk !== current)
  return others.map(disk =>
    variantOf(withStorageFor(description, disk), disk, DISK_TITLES[disk], {
      vms: vms.map(vm => (vm.disk === current ? { ...vm, disk } : vm)),
    }),
  )
}

function withStorageFor(description: PlatformDescription, disk: Disk): PlatformDescription {
  const { sites, storage } = description
  if (disk === 'replicated') return { ...description, storage: { every: REPLICATION_INTERVAL_MICROS, ...storage } }
  if (disk !== 'stretched') return description
  const witness = sites[2]?.name ?? 'C'
  return {
    ...description,
    sites: sites.length > 2 ? sites : [...sites, { name: witness }],
    storage: { witness, preferred: sites[0].name, ...storage },
  }
}

/** The two settings that most often defeat a failover on stretched storage. */
function failoverVariants(description: PlatformDescription): readonly Variant[] {
  const { sites, vms, storage } = description
  if (storage?.witness === undefined || !vms.some(vm => vm.disk === 'stretched')) return []
  const placement = vms.some(vm => vm.placement === 'must') ? 'should' : 'must'
  const preferred = sites.find(({ name }) => name !== (storage.preferred ?? sites[0].name))!.name
  return [
    variantOf(description, placement, `Règle de placement « ${placement} »`, {
      vms: vms.map(vm => (vm.disk === 'stretched' ? { ...vm, placement } : vm)),
    }),
    variantOf(description, 'preferred', `Site préféré : ${preferred}`, { storage: { ...storage, preferred } }),
  ]
}

function spreadVariants(description: PlatformDescription): readonly Variant[] {
  const { workloads = [], vms, entryPoint } = description
  const current = workloads.find(w => w.spread !== undefined)?.spread
  if (current === undefined) return []
  // Beside a strict constraint, the soft one is drawn too.
  const isDrawn = workloads.length === 1 && !entryPoint && vms.every(({ disk }) => disk !== 'stretched')
  const settings = { ...(isDrawn && { drawing: 'spread' as const }), ...description.settings }
  const others = (Object.keys(SPREAD_TITLES) as (keyof typeof SPREAD_TITLES)[]).filter(spread => spread !== current)
  return others.map(spread =>
    variantOf(description, spread, SPREAD_TITLES[spread], {
      settings,
      workloads: workloads.map(w => (w.spread === current ? { ...w, spread } : w)),
    }),
  )
}

function entryPointVariants(description: PlatformDescription): readonly Variant[] {
  if (description.service === undefined || description.sites.length < 2) return []
  const sites = description.sites.slice(0, 2).map(site => site.name)
  const variants = [
    { id: 'one-load-balancer', title: `Un seul load balancer, sur ${sites[0]}`, entryPoint: { sites: [sites[0]] } },
    { id: 'vip', title: 'Deux load balancers, une VIP', entryPoint: { sites } },
    { id: 'dns', title: 'Deux load balancers, le DNS', entryPoint: { sites, api: 'dns', service: 'dns' } },
  ] as const
  return variants
    .filter(({ entryPoint }) => JSON.stringify(entryPoint) !== JSON.stringify(description.entryPoint))
    .map(({ id, title, entryPoint }) => variantOf(description, id, title, { entryPoint }))
}

/** The node monitor grace period is 40 s before Kubernetes 1.32, and 50 s from then on. */
function versionVariants(description: PlatformDescription): readonly Variant[] {
  if (!description.vms.some(vm => vm.role === 'node')) return []
  const otherMinorVersion = (description.settings?.minor ?? 32) < 32 ? 32 : 31
  const settings = { ...description.settings, minor: otherMinorVersion }
  return [variantOf(description, 'version', `Kubernetes 1.${otherMinorVersion}`, { settings })]
}
