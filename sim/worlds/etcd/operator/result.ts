/** The results of the requests that a simulated etcdctl command sent, as plain data for the output formatters. */
import type { Call, ListedMember, Reply } from '../clients/calls.ts'
import { EndReason, END_REASONS } from '../end-reasons.ts'
import { ERRORS } from '../errors.ts'
import { ExitCode } from './operation.ts'
import { clusterHexId, hexId, hexToDecimal } from './ids.ts'

/** Describes the responding member (etcdserverpb.ResponseHeader). */
export interface Header {
  /** `Cluster.key`, from which printed ids are derived. */
  readonly clusterKey: string
  readonly raftId: number
  /** The member's current term, which may belong to an unfinished election. */
  readonly raftTerm: number
  /** raft id of the leader it knows; 0: none. */
  readonly leaderRaftId: number
  /** Revision of its store, for answers that carry none themselves. */
  readonly revision: number
}

export interface Result {
  readonly endpoint: string
  readonly call: Call
  readonly endReason: EndReason
  readonly reply: Reply | null
  readonly durationUs: number
  /** Client-side timeout, µs; null for none. */
  readonly timeoutUs: number | null
  /** Null when nobody answered. */
  readonly header: Header | null
  readonly targetRaftId?: number
  /** The member list, used to print membership changes and alarms. */
  readonly members?: readonly ListedMember[]
}

export interface CommandOutput {
  readonly out: readonly string[]
  /** Standard error, without the client's JSON log. */
  readonly err: readonly string[]
  readonly exit: number
  /** Of a forced start whose `--data-dir` did not exist: the simulator filled it with the member's data. */
  readonly filledFolder?: true
}

export interface PrintedSettings {
  readonly version: string
  /** --quota-backend-bytes as given; 0 or left out: not given. */
  readonly quota?: number
}

/** The request's error as etcdctl prints it, or null on success (`EndReason.None`). */
export function errorMessageOf({ call, endReason, reply, durationUs, timeoutUs }: Result): string | null {
  if (call.kind === 'health' && reply?.kind === 'alarm-list')
    return `Active Alarm(s): ${'NOSPACE '.repeat(reply.alarms.length)}`
  if (endReason === EndReason.None) return null
  if (endReason === EndReason.Refused)
    return reply !== null && 'error' in reply ? reply.error : 'etcdserver: request refused'
  // The server timed out first, and returns its raw context error (recorded at 7 s).
  if (endReason === EndReason.Deadline && (timeoutUs === null || durationUs < timeoutUs))
    return formatGrpcError('Unknown', ERRORS.proposalDeadlineExceeded.text)
  // Not among the errors that clientv3 knows (api/v3rpc/rpctypes).
  if (endReason === EndReason.ConnectionLost) return formatGrpcError('Unavailable', END_REASONS[endReason].text)
  return END_REASONS[endReason].text
}

const formatGrpcError = (code: string, text: string) => `rpc error: code = ${code} desc = ${text}`

export const responderHexId = (header: Header) => hexId(header.raftId, header.clusterKey)
export const responderClusterHexId = (header: Header) => clusterHexId(header.clusterKey)

export function errorOutput(text: string, exit: number = ExitCode.Error): CommandOutput {
  return { out: [], err: [`Error: ${text}`], exit }
}

/** A member's status names alarmed members by their Raft id, which etcdctl never shows. */
export const withPrintedMemberIds = (errors: readonly string[], { clusterKey }: Header) =>
  errors.map(error => error.replace(/(?<=memberID:)\d+/, raftId => hexToDecimal(hexId(Number(raftId), clusterKey))))
