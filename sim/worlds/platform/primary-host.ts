/**
 * The primary host of vSphere HA (the master, before 7.0) declares hosts lost and restarts their VMs. The host with the
 * most datastores is elected; ties go to the highest id, here the last one described. A lost primary is replaced after
 * 25 s, and its successor gives silent hosts another 25 s to report (VMware, “How vSphere HA Works”; D. Epping, “How
 * long does it take before a host is declared failed?”, 2021).
 */
import { NOBODY } from '../../kernel/queue.ts'
import { schedule, recordEvent, type Kernel } from '../../kernel/world.ts'
import { Code } from './events/index.ts'
import {
  DATASTORE_HEARTBEAT_TIMEOUT,
  PRIMARY_ELECTION_DELAY,
  NETWORK_HEARTBEAT_TIMEOUT,
  HOST_REPORT_DELAY,
} from './rules.ts'
import { ScheduledKind, type Host, type PlatformState } from './state.ts'

const canBePrimary = ({ up, isolated }: Host) => up && !isolated

/**
 * Number of datastores shared by a site's hosts, including one that only holds copies. They carry datastore heartbeats,
 * which vSAN alone would not support.
 */
function countSharedDatastores({ vms, hosts, sites, description: { storage } }: PlatformState, site: number): number {
  const hasSiteDatastore = vms.some(
    vm =>
      ((vm.disk === 'site' || vm.disk === 'replicated') && hosts[vm.host].site === site) ||
      vm.copies.some(c => c.kind !== 'snapshot' && c.site === site),
  )
  const hasStretchedDatastore = sites[site] !== storage?.witness && vms.some(vm => vm.disk === 'stretched')
  return (hasSiteDatastore ? 1 : 0) + (hasStretchedDatastore ? 1 : 0)
}

/** The host that would win an election now; -1 if none is eligible. */
export function bestPrimaryCandidate(state: PlatformState): number {
  const counts = state.hosts.map(host => (canBePrimary(host) ? countSharedDatastores(state, host.site) : -1))
  return counts.reduce((best, n, i) => (n >= 0 && (best < 0 || n >= counts[best]) ? i : best), -1)
}

/** Starts an election, unless the primary is healthy or an election is already under way. */
export function startPrimaryElection(state: PlatformState, kernel: Kernel, silentSince = kernel.now): void {
  const { primaryHost: primary } = state
  if (!state.settings.ha || (primary.host >= 0 && canBePrimary(state.hosts[primary.host]))) return
  // During an election, `host` is -1 and `electedAt` is the time at which it will end.
  if (primary.host < 0 && primary.electedAt > kernel.now) return
  const electedAt = silentSince + PRIMARY_ELECTION_DELAY
  state.primaryHost = { host: -1, electedAt }
  schedule(kernel, Math.max(0, electedAt - kernel.now), ScheduledKind.PrimaryHostElectionEnd, NOBODY, electedAt)
}

export function finishPrimaryElection(state: PlatformState, kernel: Kernel, electedAt: number): boolean {
  if (state.primaryHost.host >= 0 || state.primaryHost.electedAt !== electedAt) return false
  const host = bestPrimaryCandidate(state)
  if (host < 0) return false
  state.primaryHost = { host, electedAt: kernel.now }
  recordEvent(kernel, Code.PrimaryHostElected, host)
  return true
}

/**
 * When the primary may restart the VMs of a silent host; null while there is no primary. Checking datastore heartbeats
 * adds 3 s.
 */
export function hostDeclaredLostAt(state: PlatformState, host: Host): number | null {
  const { primaryHost: primary } = state
  if (primary.host < 0) return null
  // -1: the host is sending heartbeats again, so its VMs can restart at once.
  if (host.lastHeartbeatAt < 0) return 0
  const heartbeatTimeout =
    countSharedDatastores(state, host.site) > 0 ? DATASTORE_HEARTBEAT_TIMEOUT : NETWORK_HEARTBEAT_TIMEOUT
  return Math.max(
    host.lastHeartbeatAt + heartbeatTimeout,
    primary.electedAt > host.lastHeartbeatAt ? primary.electedAt + HOST_REPORT_DELAY : 0,
  )
}
