/** Formats etcdctl's `-w fields` output: one `"Name" : value` line per field (ctlv3/command/printer_fields.go). */
import type { Reply } from '../clients/calls.ts'
import type { KeyValue } from '../clients/request.ts'
import { clientUrl, peerUrlOf, type OutputOptions } from './operation.ts'
import { quote, formatDuration } from './go.ts'
import { hexToDecimal, hexId } from './ids.ts'
import { sortMembersById } from './json.ts'
import {
  responderClusterHexId,
  errorMessageOf,
  responderHexId,
  withPrintedMemberIds,
  type Header,
  type Result,
} from './result.ts'

const field = (name: string, value: string | number | boolean) => `"${name}" : ${value}`

function headerLines(header: Header, revision: number): string[] {
  return [
    field('ClusterID', hexToDecimal(responderClusterHexId(header))),
    field('MemberID', hexToDecimal(responderHexId(header))),
    field('Revision', revision),
    field('RaftTerm', header.raftTerm),
  ]
}

function kvLines(
  prefix: string,
  { key, value, createRevision, modRevision, version, lease }: KeyValue,
  keysOnly = false,
): string[] {
  return [
    field(`${prefix}Key`, quote(key)),
    field(`${prefix}CreateRevision`, createRevision),
    field(`${prefix}ModRevision`, modRevision),
    field(`${prefix}Version`, version),
    field(`${prefix}Value`, quote(keysOnly ? '' : value)),
    field(`${prefix}Lease`, lease),
  ]
}

function bodyLines(reply: Reply, header: Header, options: OutputOptions): string[] {
  switch (reply.kind) {
    case 'put':
      return reply.prevKv ? kvLines('Prev', reply.prevKv) : []
    case 'delete':
      return [field('Deleted', reply.deleted), ...reply.prevKvs.flatMap(kv => kvLines('Prev', kv))]
    case 'range':
      return [
        ...(options.countOnly ? [] : reply.kvs.flatMap(kv => kvLines('', kv, options.keysOnly))),
        field('More', reply.more),
        field('Count', reply.count),
      ]
    case 'txn':
      return [
        field('Succeeded', reply.succeeded),
        ...reply.responses.flatMap(response => [
          ...headerLines(header, response.revision),
          ...bodyLines(response, header, options),
        ]),
      ]
    case 'lease-grant':
      return [field('ID', reply.id), field('TTL', reply.ttl)]
    case 'lease':
      return [
        field('ID', reply.id),
        field('TTL', reply.ttl),
        field('GrantedTTL', reply.granted),
        ...reply.keys.map(key => field('Key', quote(key))),
      ]
    default:
      return []
  }
}

function memberLines(header: Header, reply: Extract<Reply, { kind: 'member-list' }>): string[] {
  return sortMembersById(reply.members, header.clusterKey).flatMap(
    ({ id, name, started, named = started, learner, address }) => [
      field('ID', hexToDecimal(hexId(id, header.clusterKey))),
      field('Name', quote(named ? name : '')),
      field('PeerURL', quote(peerUrlOf({ name, address }))),
      ...(started ? [field('ClientURL', quote(clientUrl(name)))] : []),
      field('IsLearner', learner),
      '',
    ],
  )
}

export function formatAsFields({ reply, header }: Result, options: OutputOptions): string[] {
  if (header === null || reply === null) return []
  if (reply.kind === 'member-list') return [...headerLines(header, 0), ...memberLines(header, reply)]
  const revision = 'revision' in reply ? reply.revision : header.revision
  return [...headerLines(header, revision), ...bodyLines(reply, header, options)]
}

export function statusFields({ endpoint, header, reply }: Result, version: string): string[] {
  if (header === null || reply?.kind !== 'status') return []
  const { status } = reply
  return [
    ...headerLines(header, status.revision),
    field('Version', quote(version)),
    field('DBSize', status.dbSize),
    field('Leader', header.leaderRaftId > 0 ? hexToDecimal(hexId(header.leaderRaftId, header.clusterKey)) : 0),
    field('IsLearner', status.learner),
    field('RaftIndex', status.raftIndex),
    field('RaftTerm', status.raftTerm),
    field('RaftAppliedIndex', status.raftAppliedIndex),
    field('Errors', `[${withPrintedMemberIds(status.errors, header).join(' ')}]`),
    field('Endpoint', quote(endpoint)),
    '',
  ]
}

export function healthFields(result: Result): string[] {
  const error = errorMessageOf(result)
  return [
    field('Endpoint', quote(result.endpoint)),
    field('Health', error === null),
    field('Took', formatDuration(result.durationUs)),
    field('Error', error ?? ''),
    '',
  ]
}
