/** Thresholds and delays of quorum, vSphere HA and the node lifecycle controller. Durations are in µs. */
import { SECOND, type Micros } from '../../kernel/time.ts'
import type { PlatformState } from './state.ts'

export const majorityOf = (memberCount: number) => Math.floor(memberCount / 2) + 1

/**
 * A vSphere HA host sends one heartbeat per second. It is declared lost after 15 s without one, or after 18 s when
 * datastore heartbeats must be checked too.
 */
const HEARTBEAT_INTERVAL = 1_000_000
export const NETWORK_HEARTBEAT_TIMEOUT = 15_000_000
export const DATASTORE_HEARTBEAT_TIMEOUT = 18_000_000
/** Since vSphere 5, a host declares itself isolated after 30 s, or 5 s if it is the primary (Broadcom KB 322784). */
export const ISOLATION_DELAY = 30_000_000
export const PRIMARY_ISOLATION_DELAY = 5_000_000
/** Replacing the primary takes 10 s to detect and 15 s to elect. The new primary then waits for hosts to report. */
export const PRIMARY_ELECTION_DELAY = 25_000_000
export const HOST_REPORT_DELAY = 25_000_000
/** Heartbeats are sent on whole seconds. */
export const lastHeartbeatTime = (now: number) => now - (now % HEARTBEAT_INTERVAL)

/** --secondary-node-eviction-rate of 0.01 node per second, as an interval in µs. */
const SECONDARY_TAINT_INTERVAL = 100_000_000
/** --large-cluster-size-threshold, which applies to each zone. */
const LARGE_ZONE_SIZE = 50
/** --unhealthy-zone-threshold */
const UNHEALTHY_ZONE_SHARE = 0.55

export const isGracePeriodOver = ({ settings }: PlatformState, silenceDuration: Micros) =>
  silenceDuration > settings.nodeMonitorGracePeriod

export const isLeaseExpired = ({ settings }: PlatformState, timeSinceRenewal: Micros) =>
  timeSinceRenewal > settings.leaderElectLeaseDuration

export const normalTaintInterval = ({ settings }: PlatformState): Micros =>
  Math.round(SECOND / settings.nodeEvictionRate)

/**
 * Time between two NoExecute taints in a zone. A zone that is entirely down is tainted at the normal rate. When at
 * least 3 nodes and 55% are down, but not all, evictions slow down in a large zone and stop (null) in a small one.
 */
export function taintInterval(notReadyCount: number, nodeCount: number, normalInterval: Micros): Micros | null {
  if (notReadyCount <= 2 || notReadyCount === nodeCount || notReadyCount / nodeCount < UNHEALTHY_ZONE_SHARE)
    return normalInterval
  return nodeCount > LARGE_ZONE_SIZE ? SECONDARY_TAINT_INTERVAL : null
}
