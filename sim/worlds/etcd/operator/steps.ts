/**
 * Decides which requests a simulated etcdctl command sends next (ep_command.go, move_leader_command.go). `--cluster`
 * lists the members first. Status requests run in sequence, each with its own timeout; health checks run in parallel.
 * `move-leader` searches the endpoints for the leader and stops at the first error.
 */
import type { Call } from '../clients/calls.ts'
import { EndReason } from '../end-reasons.ts'
import { clientUrl, type ClusterOperation, type Endpoint } from './operation.ts'
import { sortMembersById } from './json.ts'
import type { Result } from './result.ts'

export interface PlannedRequest {
  readonly call: Call
  /** Null for the first reachable endpoint. */
  readonly endpoint: Endpoint | null
}

/** The next requests to send in parallel, given the results so far; empty when the command is over. */
export function planNextRequests(
  operation: ClusterOperation,
  results: readonly Result[],
  defaultEndpoints: readonly Endpoint[],
): readonly PlannedRequest[] {
  const configuredEndpoints = operation.endpoints.length > 0 ? operation.endpoints : defaultEndpoints
  if (operation.usesClusterEndpoints && results.length === 0) return [{ call: { kind: 'member-list' }, endpoint: null }]
  const targetEndpoints = operation.usesClusterEndpoints ? endpointsFromMemberList(results[0]) : configuredEndpoints
  const endpointResults = operation.usesClusterEndpoints ? results.slice(1) : results
  const requestTo = (endpoint: Endpoint): PlannedRequest => ({ call: operation.call, endpoint })
  if (operation.sendTo === 'one') {
    // A backup comes from a single member, by default the first endpoint.
    const endpoint = operation.call.kind === 'snapshot-save' ? (configuredEndpoints[0] ?? null) : null
    return results.length === 0 ? [{ call: operation.call, endpoint }] : []
  }
  if (operation.sendTo === 'each') {
    if (operation.call.kind === 'health') return endpointResults.length === 0 ? targetEndpoints.map(requestTo) : []
    return targetEndpoints.slice(endpointResults.length, endpointResults.length + 1).map(requestTo)
  }
  // `sendTo` is 'leader': ask each endpoint for its status, then send the call to the first that leads.
  const lastResult = results.at(-1)
  if (lastResult !== undefined && (lastResult.endReason !== EndReason.None || lastResult.call.kind !== 'status'))
    return []
  const hasFoundLeader = lastResult?.reply?.kind === 'status' && lastResult.reply.status.leader
  if (hasFoundLeader) return [requestTo(configuredEndpoints[results.length - 1])]
  return configuredEndpoints
    .slice(results.length, results.length + 1)
    .map(endpoint => ({ call: { kind: 'status' }, endpoint }))
}

function endpointsFromMemberList({ reply, header }: Result): readonly Endpoint[] {
  if (reply?.kind !== 'member-list' || header === null) return []
  return sortMembersById(reply.members, header.clusterKey)
    .filter(m => m.started)
    .map(m => ({ text: clientUrl(m.name), member: m.name }))
}

/** The results to print. The member list that `--cluster` fetched first is omitted, unless that request failed. */
export function resultsToRender(operation: ClusterOperation, results: readonly Result[]): readonly Result[] {
  return operation.usesClusterEndpoints && results[0]?.endReason === EndReason.None ? results.slice(1) : results
}
