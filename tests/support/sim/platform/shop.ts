/** A shop on A and B behind a VIP, with its database and a control plane on each of three sites. */
import type { PlatformDescription } from '../../../../sim/worlds/platform/description.ts'
import { threeSites } from './helpers.ts'

export function shop({ hasSettings = false, entries = ['A', 'B'] } = {}): PlatformDescription {
  const cluster = threeSites(1, 1)
  const instances = hasSettings ? ['n1', 'n2', 'n3'] : ['n1', 'n2']
  return {
    ...cluster,
    vms: [...cluster.vms, ...(hasSettings ? [{ name: 'n3', host: 'hC', role: 'node' } as const] : [])],
    workloads: [
      { name: 'db', kind: 'statefulset', replicas: instances.length, on: instances, volume: 'zone' },
      { name: 'web', kind: 'deployment', replicas: 2, on: ['n1', 'n2'] },
      { name: 'op', kind: 'deployment', replicas: 2, on: ['n1', 'n2'] },
    ],
    service: {
      name: 'web',
      rate: 60,
      workload: 'web',
      capacity: 200,
      ...(hasSettings && { trafficDistribution: 'PreferSameZone' as const }),
    },
    database: { workload: 'db', operator: { workload: 'op' }, synchronous: hasSettings },
    entryPoint: { sites: entries, releaseVip: hasSettings },
  }
}

export const cut = (from: string, to: string) => ({ type: 'cut', from, to }) as const
export const lose = (site: string) => ({ type: 'lose-site', site }) as const
