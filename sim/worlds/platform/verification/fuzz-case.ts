/** Generates a random platform from a seed, with a schedule of failures, repairs and administrator actions. */
import type { PlatformAction } from '../actions.ts'
import type { Disk, PlatformDescription, VmDescription, WorkloadDescription } from '../description.ts'
import type { FuzzCaseOf } from '../../../kernel/fuzz.ts'
import { addSchedulingConstraints } from './fuzz-constraints.ts'
import { createRandomChoices, type RandomChoices } from '../../../kernel/random-choices.ts'
import { SECOND } from '../../../kernel/time.ts'

export type FuzzCase = FuzzCaseOf<PlatformDescription, PlatformAction>
export type TimedAction = FuzzCase['actions'][number]

const RECOVERY_WINDOW = 200 * SECOND

export function generateFuzzCase(seed: number, duration = 1_200 * SECOND): FuzzCase {
  const base = generatePlatform(createRandomChoices(seed, 'platform'), createRandomChoices(seed, 'large').chance(0.01))
  const constraints = createRandomChoices(seed, 'constraints')
  const description = constraints.chance(0.5) ? addSchedulingConstraints(constraints, base) : base
  const actions = [
    ...generateNodeDeletions(createRandomChoices(seed, 'deletions'), description, duration),
    ...generateActions(createRandomChoices(seed, 'actions'), description, duration),
    ...generateMigrationsAndLoad(createRandomChoices(seed, 'moves'), description, duration),
    ...generateDisasterRecovery(createRandomChoices(seed, 'recovery'), description, duration),
  ]
  return { description, actions: actions.sort((a, b) => a.at - b.at), until: duration }
}

/** @param isLarge more than 50 unlabelled nodes, to reach the secondary eviction rate */
function generatePlatform(random: RandomChoices, isLarge: boolean): PlatformDescription {
  const hasThirdSite = random.chance(0.6)
  const sites = hasThirdSite ? ['A', 'B', 'C'] : ['A', 'B']
  const hosts = sites.flatMap(site =>
    (site === 'C' || random.chance(0.4) ? [1] : [1, 2]).map(i => ({
      name: `h${site}${i}`,
      site,
      capacity: random.pick([100, 300, 500]),
    })),
  )
  const pickHostOn = (site: string) => random.pick(hosts.filter(h => h.site === site)).name
  const controlPlaneCount = random.pick([1, 1, 2, 3, 3, 5])
  const workerCount = random.between(2, 8)
  const randomDisk = (): Disk => random.pick(['local', 'site', 'replicated', 'stretched'])
  /** Site C is the storage witness, and cannot use the stretched storage. */
  const randomDiskForSite = (site: string): Disk => {
    const diskType = randomDisk()
    return site === 'C' && diskType === 'stretched' ? 'site' : diskType
  }
  const vms: VmDescription[] = [
    ...Array.from({ length: controlPlaneCount }, (_, i) => ({
      name: `cp${i + 1}`,
      host: pickHostOn(sites[i % sites.length]),
      role: 'control-plane' as const,
      disk: randomDiskForSite(sites[i % sites.length]),
      boot: random.between(20, 120) * SECOND,
    })),
    ...Array.from({ length: isLarge ? 52 : workerCount }, (_, i) => ({
      name: `n${i + 1}`,
      host: pickHostOn(random.pick(isLarge ? ['A', 'A', 'B'] : ['A', 'B'])),
      role: 'node' as const,
      disk: random.chance(0.7) ? ('local' as const) : randomDisk(),
    })),
    ...Array.from({ length: random.between(1, 2) }, (_, i) => ({
      name: `app${i + 1}`,
      host: pickHostOn(i === 0 ? 'A' : 'B'),
      role: 'app' as const,
      disk: randomDisk(),
    })),
  ]
  const nodes = vms.filter(vm => vm.role === 'node').map(vm => vm.name)
  const isServedByPods = random.chance(0.6)
  return {
    sites: sites.map(name => ({ name })),
    hosts,
    vms,
    workloads: generateWorkloads(random, nodes),
    storage: {
      every: random.pick([300, 420]) * SECOND,
      backup: { every: 600 * SECOND, to: random.pick(['A', 'B']), restore: 120 * SECOND },
      ...(hasThirdSite ? { witness: 'C' } : {}),
    },
    service: isServedByPods
      ? { name: 'service', rate: random.pick([50, 200, 700]), workload: 'web', capacity: random.pick([50, 100, 200]) }
      : {
          name: 'service',
          rate: random.pick([50, 200, 700]),
          vms: vms.filter(vm => vm.role === 'app').map(vm => vm.name),
        },
    ...(random.chance(0.5) ? { database: { workload: 'db', operator: { workload: 'op', every: 10 * SECOND } } } : {}),
    clients: [{ name: 'admin', site: random.pick(['A', 'B']) }],
    settings: {
      minor: random.pick([31, 32]),
      zones: random.chance(0.7) && !isLarge,
      leaseSpread: random.pick([0, 10 * SECOND]),
      sample: 60 * SECOND,
      ha: random.chance(0.9),
    },
  }
}

function generateWorkloads(random: RandomChoices, nodes: readonly string[]): readonly WorkloadDescription[] {
  const randomVolume = () => random.pick(['none', 'zone', 'shared', 'single'] as const)
  const spread = random.pick([undefined, 'hard', 'honor', 'soft'] as const)
  return [
    { name: 'web', kind: 'deployment', replicas: random.between(1, 6), ...(spread ? { spread } : {}) },
    { name: 'db', kind: 'statefulset', replicas: random.between(1, 3), volume: randomVolume() },
    { name: 'op', kind: 'deployment', replicas: 1 },
    { name: 'wiki', kind: 'deployment', replicas: 1, volume: random.pick(['zone', 'shared', 'single'] as const) },
    { name: 'gpu', kind: 'deployment', replicas: 1, pinned: random.pick(nodes), on: [], volume: randomVolume() },
  ]
}

/** Each seed uses only a subset of the action kinds (swarm testing). */
function generateActions(
  random: RandomChoices,
  { sites, hosts, vms }: PlatformDescription,
  until: number,
): readonly TimedAction[] {
  const siteNames = sites.map(s => s.name)
  const nodes = vms.filter(vm => vm.role === 'node').map(vm => vm.name)
  const workload = () => random.pick(['web', 'db', 'op'])
  const randomLink = () => {
    const from = random.pick(siteNames)
    return { from, to: random.pick(siteNames.filter(n => n !== from)) }
  }
  const generators: readonly (() => PlatformAction)[] = [
    () => ({ type: random.pick(['lose-site', 'restore-site', 'restore-site']), site: random.pick(siteNames) }),
    () => ({ type: random.pick(['lose-host', 'restore-host', 'restore-host']), host: random.pick(hosts).name }),
    () => ({ type: random.pick(['isolate-host', 'isolate-host', 'rejoin-host']), host: random.pick(hosts).name }),
    () => ({ type: random.pick(['cut', 'heal', 'heal']), ...randomLink() }),
    () => ({ type: random.pick(['fail-over', 'restore-backup']), vm: random.pick(vms).name }),
    () => ({ type: random.pick(['snapshot', 'revert-snapshot']), vm: random.pick(vms).name }),
    () => ({ type: 'crash-pod', pod: `${workload()}-${random.between(0, 6)}` }),
    () => ({ type: random.pick(['force-delete', 'crash-pod']), pod: `db-${random.between(0, 2)}` }),
    () => ({ type: random.pick(['out-of-service', 'in-service']), node: random.pick(nodes) }),
    () => ({ type: 'kubectl', client: 'admin', verb: 'scale', workload: workload(), replicas: random.between(0, 6) }),
    () => ({ type: 'kubectl', client: 'admin', verb: 'get', resource: random.pick(['pods', 'nodes', 'events']) }),
    () => ({ type: 'kubectl', client: 'admin', verb: 'deploy', workload: random.pick(['web', 'wiki']) }),
  ]
  const sampledGenerators = generators.filter(() => random.chance(0.6))
  const enabledGenerators = sampledGenerators.length > 0 ? sampledGenerators : generators.slice(0, 3)
  return Array.from({ length: random.between(3, 25) }, () => ({
    at: random.between(1, Math.floor(until / SECOND)) * SECOND + random.between(0, 999_999),
    action: random.pick(enabledGenerators)(),
  }))
    .filter(({ at }) => at < until)
    .sort((a, b) => a.at - b.at)
}

function generateMigrationsAndLoad(
  random: RandomChoices,
  { hosts, vms }: PlatformDescription,
  until: number,
): readonly TimedAction[] {
  if (random.chance(0.6)) return []
  const randomAction = (): PlatformAction =>
    random.chance(0.4)
      ? { type: 'set-rate', rate: random.pick([1, 50, 300, 1_000]) }
      : { type: 'migrate', vm: random.pick(vms).name, host: random.pick(hosts).name }
  return Array.from({ length: random.between(1, 8) }, () => ({
    at: random.between(1, until - 1),
    action: randomAction(),
  }))
}

/** Sometimes loses a site, then starts VMs from their replicas, backups or snapshots. */
function generateDisasterRecovery(
  random: RandomChoices,
  { vms }: PlatformDescription,
  until: number,
): readonly TimedAction[] {
  if (random.chance(0.7)) return []
  // The recovery needs 200 s after the loss. A shorter case compresses it into half of its duration.
  const recoveryWindow = until > RECOVERY_WINDOW ? RECOVERY_WINDOW : Math.floor(until / 2)
  const timeScale = recoveryWindow / RECOVERY_WINDOW
  const siteLostAt = random.between(1, until - recoveryWindow)
  const startActions = vms
    .filter(vm => vm.role !== 'node' && random.chance(0.7))
    .map((vm): TimedAction => ({
      at: siteLostAt + Math.ceil(random.between(1, 150) * SECOND * timeScale),
      action: { type: random.pick(['fail-over', 'restore-backup', 'revert-snapshot']), vm: vm.name },
    }))
  const snapshots = vms
    .filter(() => random.chance(0.3))
    .map((vm): TimedAction => ({ at: random.between(1, siteLostAt), action: { type: 'snapshot', vm: vm.name } }))
  return [
    { at: siteLostAt, action: { type: 'lose-site', site: random.pick(['A', 'B']) } },
    ...startActions,
    ...snapshots,
  ]
}

function generateNodeDeletions(
  random: RandomChoices,
  { vms }: PlatformDescription,
  until: number,
): readonly TimedAction[] {
  const nodes = vms.filter(vm => vm.role !== 'app')
  return Array.from({ length: random.pick([0, 0, 0, 1, 3]) }, () => ({
    at: random.between(1, until - 1),
    action: { type: 'delete-node', node: random.pick(nodes).name },
  }))
}
