/**
 * etcd's tuning rule (etcd.io/docs/v3.6/tuning): --heartbeat-interval is 0.5 to 1.5 times the longest RTT between
 * members, and --election-timeout is at least ten times that RTT.
 */

/** Recommended values for an RTT, all in ms. */
export function tuningFor(rtt: number): { readonly heartbeat: readonly [number, number]; readonly election: number } {
  return { heartbeat: [rtt * 0.5, rtt * 1.5], election: 10 * rtt }
}
