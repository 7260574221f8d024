/**
 * etcd's tuning rule (etcd.io/docs/v3.6/tuning): --heartbeat-interval is 0.5 to 1.5 times the longest RTT between
 * members, and --election-timeout is at least ten times that RTT.
 */
import type { Millis } from '../kernel/time.ts'

export function tuningFor(rtt: Millis): { readonly heartbeat: readonly [Millis, Millis]; readonly election: Millis } {
  return { heartbeat: [rtt * 0.5, rtt * 1.5], election: 10 * rtt }
}
