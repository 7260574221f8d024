/** What the platform's short failures are judged by: what clients get, what runs, and who holds each address. */
import { SECOND, type Micros } from '../../../../sim/kernel/time.ts'
import type { PlatformEtcdState } from '../../../../sim/worlds/platform-etcd/sync.ts'
import { isStoppingWithLease } from '../../../../sim/worlds/platform/database-operator.ts'
import { DEFAULT_SMART_SHUTDOWN_TIMEOUT } from '../../../../sim/worlds/platform/description.ts'
import { VmPhase, type Address, type PlatformState } from '../../../../sim/worlds/platform/state.ts'
import type { ShortFailures } from '../types.ts'

type State = PlatformState | PlatformEtcdState

const platformOf = (state: State) => ('platform' in state ? state.platform : state)

/**
 * A primary that finds the API again during its shutdown keeps its Lease, and delays the failover that a longer cut
 * would allow. The real one did so in the recording `a-cut-off-36s-defaults`. Only those seconds are counted apart.
 */
const BEHIND_STOPPING_PRIMARY = 'the service, while its primary shuts down'

function explainsLongerOutage(shorter: State, part: string, downtime: Micros): boolean {
  const timeout = platformOf(shorter).description.database?.smartShutdownTimeout ?? DEFAULT_SMART_SHUTDOWN_TIMEOUT
  return part === BEHIND_STOPPING_PRIMARY && downtime <= timeout
}

function outagesOf(state: State): string[] {
  const platform = platformOf(state)
  const { traffic, apiUp, controlPlanes, vms, database } = platform
  const service = database && isStoppingWithLease(platform, database) ? BEHIND_STOPPING_PRIMARY : 'the service'
  return [
    ...(traffic.flow.failed > 0 ? [service] : []),
    ...(!apiUp && controlPlanes.length > 0 ? ['the API'] : []),
    ...(vms.some(vm => vm.phase !== VmPhase.Running) ? ['a VM'] : []),
  ]
}

function beliefsOutside(state: State, silentSite: string, now: Micros): Record<string, string> {
  const { sites, hosts, vms, routes, addresses, loadBalancers, podNames } = platformOf(state)
  const beliefs: Record<string, string> = {}
  // The checks of a DNS record come from outside the sites, so they do reach one that is cut off.
  if (addresses?.api.kind === 'dns') return beliefs
  // A disk that restarts on another site tells it what the VM wrote last, such as a Lease.
  const hasInheritedDisk = vms.some(
    vm => sites[vm.homeSite] === silentSite && hosts[vm.host].site !== vm.homeSite && vm.phase === VmPhase.Running,
  )
  for (const [site, name] of sites.entries()) {
    if (name === silentSite) continue
    const running = vms.filter(vm => hosts[vm.host].site === site && vm.phase === VmPhase.Running)
    beliefs[`the hypervisor of ${name}`] = running.map(vm => vm.name).join()
    if (hasInheritedDisk) continue
    const dropped = [...loadBalancers[site].dropTimes].filter(([, at]) => at <= now).map(([vm]) => vms[vm].name)
    const vips = Object.values(addresses ?? {}).filter(({ kind, isHolder }) => kind === 'vip' && isHolder[site].value)
    const pods = running.flatMap(vm => vm.containers.map(({ pod }) => podNames[pod]))
    const endpoints = [...routes[site].servicePods, routes[site].databasePod].map(pod => podNames[pod])
    beliefs[`the load balancer of ${name}`] = dropped.sort().join()
    beliefs[`keepalived on ${name}`] = vips.map(vip => vip.name).join()
    beliefs[`the kubelet on ${name}`] = pods.join()
    beliefs[`kube-proxy on ${name}`] = endpoints.join()
  }
  return beliefs
}

function unheldAddressInUse(state: State): string | undefined {
  const { addresses, isSiteLost, traffic, apiUp } = platformOf(state)
  if (addresses === null) return undefined
  const isUnheld = ({ kind, isHolder }: Address) =>
    kind === 'vip' && !isHolder.some(({ value }, site) => value && !isSiteLost[site])
  if (traffic.flow.served + traffic.flow.degraded > 0 && isUnheld(addresses.service)) return 'the service’s VIP'
  return apiUp && isUnheld(addresses.api) ? 'the API’s VIP' : undefined
}

export const shortFailures: ShortFailures<State> = {
  step: SECOND,
  // Health checks, etcd's elections and the polls of a Lease each start at a random time.
  jitter: 5 * SECOND,
  // A kubelet renews its Lease, and restarts a container that waits, every 10 s.
  period: 11 * SECOND,
  // Longer than a Node's grace period.
  quietTime: 60 * SECOND,
  outagesOf,
  beliefsOutside,
  unheldAddressInUse,
  explainsLongerOutage,
}
