/**
 * Generates a random platform with etcd from a seed, with failures, repairs and restores of old disks. VMs boot in
 * seconds, so that a short case contains many elections.
 */
import { createRandomChoices } from '../../kernel/random-choices.ts'
import { SECOND } from '../../kernel/time.ts'
import type { FuzzCaseOf } from '../../kernel/fuzz.ts'
import type { PlatformAction } from '../platform/actions.ts'
import type { Disk, PlatformDescription } from '../platform/description.ts'

export type FuzzCase = FuzzCaseOf<PlatformDescription, PlatformAction>

const DEFAULT_DURATION = 50 * SECOND

export function generateFuzzCase(seed: number, duration = DEFAULT_DURATION): FuzzCase {
  const { below, between, chance, pick } = createRandomChoices(seed, 'storm')
  const sites = chance(0.5) ? ['A', 'B', 'C'] : ['A', 'B']
  const hosts = sites.flatMap(site =>
    Array.from({ length: between(1, 2) }, (_, i) => ({ name: `h${site}${i + 1}`, site })),
  )
  const controlPlanes = Array.from({ length: pick([1, 2, 3, 3, 3, 5]) }, (_, i) => ({
    name: `cp${i + 1}`,
    host: pick(hosts.filter(h => h.site === sites[i % sites.length])).name,
    role: 'control-plane' as const,
    disk: pick<Disk>(['local', 'site', 'replicated', 'stretched']),
    boot: between(2, 10) * SECOND,
  }))
  const nodes = ['n1', 'n2'].map(name => ({ name, host: pick(hosts).name, role: 'node' as const, boot: 5 * SECOND }))
  const description: PlatformDescription = {
    sites: sites.map(name => ({ name })),
    hosts,
    vms: [...controlPlanes, ...nodes],
    storage: {
      every: 300 * SECOND,
      backup: { first: between(5, 30) * SECOND, every: 20 * SECOND, to: pick(sites), restore: SECOND },
      ...(sites.length > 2 ? { witness: 'C' } : {}),
    },
    workloads: [{ name: 'web', kind: 'deployment', replicas: 2 }],
    service: { name: 'web', rate: 100, workload: 'web', capacity: 100 },
    clients: [{ name: 'admin', site: pick(sites) }],
    settings: { sample: 60 * SECOND },
  }
  const randomLink = () => {
    const from = pick(sites)
    return { from, to: pick(sites.filter(s => s !== from)) }
  }
  const singleAction = (generate: () => PlatformAction) => () => [generate()]
  const generators: readonly (() => readonly PlatformAction[])[] = [
    singleAction(() => ({ type: pick(['lose-site', 'restore-site', 'restore-site']), site: pick(sites) })),
    singleAction(() => ({ type: pick(['lose-host', 'restore-host', 'restore-host']), host: pick(hosts).name })),
    singleAction(() => ({ type: pick(['cut', 'heal', 'heal']), ...randomLink() })),
    () => {
      const controlPlane = pick(controlPlanes)
      return [
        { type: 'lose-host', host: controlPlane.host },
        { type: pick(['fail-over', 'restore-backup', 'restore-backup']), vm: controlPlane.name },
      ]
    },
    () => {
      const { name: vm } = pick(controlPlanes)
      return [
        { type: 'snapshot', vm },
        { type: 'revert-snapshot', vm },
      ]
    },
    singleAction(() => ({ type: 'migrate', vm: pick(controlPlanes).name, host: pick(hosts).name })),
    singleAction(() => ({ type: 'kubectl', client: 'admin', verb: 'scale', workload: 'web', replicas: between(0, 4) })),
  ]
  // Each seed uses only a subset of the action kinds (swarm testing).
  const sampledGenerators = generators.filter(() => chance(0.6))
  const enabledGenerators = sampledGenerators.length > 0 ? sampledGenerators : generators
  const actions = Array.from({ length: between(3, 20) }, () => {
    const at = below(Math.max(SECOND, duration - 10 * SECOND))
    return pick(enabledGenerators)().map((action, i) => ({ at: at + i * below(10 * SECOND), action }))
  })
    .flat()
    .sort((a, b) => a.at - b.at)
  return { description, actions, until: duration }
}
