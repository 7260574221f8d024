/**
 * Formats the output and exit code of a simulated etcdctl command (etcdctl/ctlv3/command printer_simple.go, printer.go;
 * layouts as recorded on 3.4.23). The client's JSON log on standard error is omitted.
 */
import type { ListedMember, Reply } from '../clients/calls.ts'
import type { KeyValue } from '../clients/request.ts'
import { clientUrl, ExitCode, peerUrlOf, type ClusterOperation, type OutputOptions } from './operation.ts'
import { formatAsFields, healthFields, statusFields } from './fields.ts'
import { formatDuration } from './go.ts'
import { minorVersionOf } from './grammar.ts'
import { hexToDecimal, hexId } from './ids.ts'
import { healthJson, formatAsJson, sortMembersById, statusesJson } from './json.ts'
import {
  responderClusterHexId,
  errorMessageOf,
  errorOutput,
  responderHexId,
  withPrintedMemberIds,
  type Header,
  type CommandOutput,
  type Result,
  type PrintedSettings,
} from './result.ts'
import { formatBytes, formatTable } from './table.ts'

const successOutput = (out: readonly string[]): CommandOutput => ({ out, err: [], exit: ExitCode.Success })
const formatLeaseId = (id: number) => id.toString(16).padStart(16, '0')
const padId = (hex: string) => hex.padStart(16)

/**
 * `results` are in request order: one per endpoint for `endpoint …`; the statuses, then the transfer, for
 * `move-leader`. The `member list` behind `--cluster` is included only if it failed. For watches see `renderWatch`.
 */
export function renderResults(
  operation: ClusterOperation,
  results: readonly Result[],
  settings: PrintedSettings,
): CommandOutput {
  if (operation.usesClusterEndpoints && results.length === 1 && results[0].call.kind === 'member-list') {
    return errorOutput(`failed to fetch endpoints from etcd cluster member list: ${errorMessageOf(results[0])}`)
  }
  if (operation.call.kind === 'status') return renderStatuses(results, operation.outputOptions, settings)
  if (operation.call.kind === 'health') return renderHealth(results, operation.outputOptions)
  if (operation.call.kind === 'defrag') return renderDefrag(results, settings)
  if (operation.call.kind === 'move-leader') return renderMoveLeader(operation, results)
  if (results.length !== 1)
    throw new Error(`invariant operator/one-result: ${operation.call.kind} asks once, ${results.length} results`)
  const [result] = results
  const error = errorMessageOf(result)
  return error !== null
    ? renderFailure(operation, error)
    : renderSuccess(operation, result, minorVersionOf(settings.version))
}

function renderFailure({ call, outputOptions }: ClusterOperation, error: string): CommandOutput {
  switch (call.kind) {
    case 'lease-grant':
      return errorOutput(`failed to grant lease (${error})`)
    case 'lease-revoke':
      return errorOutput(`failed to revoke lease (${error})`)
    case 'lease-list':
    case 'lease-time-to-live':
      return errorOutput(error, ExitCode.BadConnection)
    case 'lease-keep-alive':
      return outputOptions.once
        ? errorOutput(error, ExitCode.BadConnection)
        : successOutput([`lease ${formatLeaseId(call.id)} expired or revoked.`])
    case 'snapshot-save':
      return errorOutput(error, ExitCode.Interrupted)
    default:
      return errorOutput(error)
  }
}

function renderSuccess(operation: ClusterOperation, result: Result, minor: number): CommandOutput {
  const { call, outputOptions } = operation
  const { header, reply } = result
  if (header === null || reply === null) return errorOutput('rpc error: code = Unavailable desc = no answer')
  if (call.kind === 'compact') return successOutput([`compacted revision ${call.revision}`])
  if (call.kind === 'snapshot-save')
    return successOutput([
      `Snapshot saved at ${outputOptions.file ?? ''}`,
      ...(minor >= 6 ? [`Server version 3.${minor}.0`] : []),
    ])
  if (outputOptions.countOnly && outputOptions.format !== 'fields')
    return errorOutput('--count-only is only for `--write-out=fields`', ExitCode.BadArgs)
  if (outputOptions.valueOnly && outputOptions.format !== 'simple')
    return errorOutput('print-value-only is only for `--write-out=simple`', ExitCode.BadArgs)
  if (outputOptions.format === 'json') return successOutput([formatAsJson(result, outputOptions)])
  if (outputOptions.format === 'fields') return successOutput(formatAsFields(result, outputOptions))
  if (outputOptions.format === 'table') {
    return reply.kind === 'member-list'
      ? successOutput(formatTable(MEMBER_COLUMNS, memberRows(reply.members, header)))
      : errorOutput('table not supported as output format', ExitCode.BadFeature)
  }
  if (call.kind === 'member-add')
    return successOutput(
      memberAddLines(outputOptions, result, header, call.learner && minor >= 6 ? 'added as learner' : 'added'),
    )
  return successOutput(formatAsSimple(operation, result, header, reply))
}

function formatAsSimple(operation: ClusterOperation, result: Result, header: Header, reply: Reply): string[] {
  const { call, outputOptions } = operation
  switch (call.kind) {
    case 'lease-revoke':
      return [`lease ${formatLeaseId(call.id)} revoked`]
    case 'lease-keep-alive':
      return reply.kind === 'lease' ? [`lease ${formatLeaseId(reply.id)} keepalived with TTL(${reply.ttl})`] : []
    case 'member-remove':
      return [memberChangeLine(result, header, 'removed from')]
    case 'member-update':
      return [memberChangeLine(result, header, 'updated in')]
    case 'member-promote':
      return [memberChangeLine(result, header, 'promoted in')]
    case 'lease-list':
      return reply.kind === 'lease-list' ? [`found ${reply.ids.length} leases`, ...reply.ids.map(formatLeaseId)] : []
    case 'alarm-list':
    case 'alarm-disarm':
      return reply.kind === 'alarm-list'
        ? reply.alarms.map(alarm => alarmLine(alarm, header, result.members ?? []))
        : []
    default:
      return simpleReplyLines(reply, outputOptions, header)
  }
}

function simpleReplyLines(reply: Reply, outputOptions: OutputOptions, header: Header): string[] {
  switch (reply.kind) {
    case 'put':
      return ['OK', ...(reply.prevKv ? kvLines(reply.prevKv, outputOptions) : [])]
    case 'delete':
      return [String(reply.deleted), ...reply.prevKvs.flatMap(kv => kvLines(kv, outputOptions))]
    case 'range':
      return reply.kvs.flatMap(kv => kvLines(kv, outputOptions))
    case 'txn':
      return [
        reply.succeeded ? 'SUCCESS' : 'FAILURE',
        ...reply.responses.flatMap(response => ['', ...simpleReplyLines(response, outputOptions, header)]),
      ]
    case 'lease-grant':
      return [`lease ${formatLeaseId(reply.id)} granted with TTL(${reply.ttl}s)`]
    case 'lease': {
      if (reply.granted === 0 && reply.ttl === -1) return [`lease ${formatLeaseId(reply.id)} already expired`]
      const keys = outputOptions.attachedKeys ? `, attached keys([${reply.keys.join(' ')}])` : ''
      return [`lease ${formatLeaseId(reply.id)} granted with TTL(${reply.granted}s), remaining(${reply.ttl}s)${keys}`]
    }
    case 'member-list':
      return memberRows(reply.members, header).map(row => row.join(', '))
    default:
      return []
  }
}

function kvLines({ key, value }: KeyValue, { valueOnly, keysOnly }: OutputOptions): string[] {
  return [...(valueOnly ? [] : [key]), keysOnly ? '' : value]
}

const targetHexId = ({ targetRaftId = 0 }: Result, { clusterKey }: Header) => hexId(targetRaftId, clusterKey)

const memberChangeLine = (result: Result, header: Header, change: string) =>
  `Member ${padId(targetHexId(result, header))} ${change} cluster ${padId(responderClusterHexId(header))}`

function memberAddLines({ addedMember }: OutputOptions, result: Result, header: Header, verb: string): string[] {
  const { members = [], targetRaftId } = result
  const initialCluster = sortMembersById(members, header.clusterKey).flatMap(m =>
    m.id === targetRaftId && addedMember
      ? addedMember.peerUrls.split(',').map(url => `${addedMember.name}=${url}`)
      : peerUrlOf(m)
          .split(',')
          .map(url => `${m.started || m.named ? m.name : ''}=${url}`),
  )
  return [
    memberChangeLine(result, header, `${verb} to`),
    '',
    `ETCD_NAME="${addedMember?.name ?? ''}"`,
    `ETCD_INITIAL_CLUSTER="${initialCluster.join(',')}"`,
    `ETCD_INITIAL_ADVERTISE_PEER_URLS="${addedMember?.peerUrls ?? ''}"`,
    'ETCD_INITIAL_CLUSTER_STATE="existing"',
  ]
}

/** Converts "m3 NOSPACE" to protobuf text format, which has the member id and a trailing space. */
function alarmLine(alarm: string, { clusterKey }: Header, members: readonly ListedMember[]): string {
  const [name, kind] = alarm.split(' ')
  return `memberID:${hexToDecimal(hexId(members.find(m => m.name === name)?.id ?? 0, clusterKey))} alarm:${kind} `
}

const MEMBER_COLUMNS = ['ID', 'Status', 'Name', 'Peer Addrs', 'Client Addrs', 'Is Learner']

function memberRows(members: readonly ListedMember[], { clusterKey }: Header): string[][] {
  return sortMembersById(members, clusterKey).map(({ id, name, started, named = started, learner, address }) => [
    hexId(id, clusterKey),
    named ? 'started' : 'unstarted',
    named ? name : '',
    peerUrlOf({ name, address }),
    started ? clientUrl(name) : '',
    String(learner),
  ])
}

const RAFT_COLUMNS = ['is leader', 'is learner', 'raft term', 'raft index', 'raft applied index']
const STATUS_COLUMNS = ['endpoint', 'ID', 'version', 'db size', ...RAFT_COLUMNS, 'errors']
const STATUS_COLUMNS_3_6 = [
  'endpoint',
  'ID',
  'version',
  'storage version',
  'db size',
  'in use',
  'percentage not in use',
  'quota',
  ...RAFT_COLUMNS,
  'errors',
  'downgrade target version',
  'downgrade enabled',
]

function statusRow({ endpoint, header, reply }: Result, { version, quota = 0 }: PrintedSettings): string[] {
  if (header === null || reply?.kind !== 'status') return []
  const { dbSize, dbSizeInUse, leader, learner, raftTerm, raftIndex, raftAppliedIndex, errors } = reply.status
  const raftCells = [leader, learner, raftTerm, raftIndex, raftAppliedIndex].map(String)
  const errorsCell = withPrintedMemberIds(errors, header).join(', ')
  const minor = minorVersionOf(version)
  if (minor < 6) return [endpoint, responderHexId(header), version, formatBytes(dbSize), ...raftCells, errorsCell]
  return [
    endpoint,
    responderHexId(header),
    version,
    `3.${minor}.0`,
    formatBytes(dbSize),
    formatBytes(dbSizeInUse),
    `${100 - Math.floor((dbSizeInUse * 100) / dbSize)}%`,
    formatBytes(quota),
    ...raftCells,
    errorsCell,
    '',
    'false',
  ]
}

const successesOf = (results: readonly Result[]) => results.filter(result => errorMessageOf(result) === null)
const failuresOf = (results: readonly Result[]) => results.filter(result => errorMessageOf(result) !== null)

function renderStatuses(
  results: readonly Result[],
  { format }: OutputOptions,
  settings: PrintedSettings,
): CommandOutput {
  const successes = successesOf(results)
  const err = failuresOf(results).map(
    result => `Failed to get the status of endpoint ${result.endpoint} (${errorMessageOf(result)})`,
  )
  const rows = successes.map(result => statusRow(result, settings))
  const out =
    format === 'json'
      ? [statusesJson(successes, settings)]
      : format === 'fields'
        ? successes.flatMap(result => statusFields(result, settings.version))
        : format === 'table'
          ? formatTable(minorVersionOf(settings.version) < 6 ? STATUS_COLUMNS : STATUS_COLUMNS_3_6, rows)
          : rows.map(row => row.join(', '))
  return { out, err, exit: err.length > 0 ? ExitCode.Error : ExitCode.Success }
}

/** The duration is printed since 3.6. */
function renderDefrag(results: readonly Result[], { version }: PrintedSettings): CommandOutput {
  const durationSuffix = (result: Result) =>
    minorVersionOf(version) < 6 ? '' : `. took ${formatDuration(result.durationUs)}`
  const out = successesOf(results).map(
    result => `Finished defragmenting etcd member[${result.endpoint}]${durationSuffix(result)}`,
  )
  const err = failuresOf(results).map(
    result =>
      `Failed to defragment etcd member[${result.endpoint}]${durationSuffix(result)}${minorVersionOf(version) < 6 ? '' : '.'} (${errorMessageOf(result)})`,
  )
  return { out, err, exit: err.length > 0 ? ExitCode.Error : ExitCode.Success }
}

function renderHealth(results: readonly Result[], { format }: OutputOptions): CommandOutput {
  const anyUnhealthy = failuresOf(results).length > 0
  const err = anyUnhealthy ? ['Error: unhealthy cluster'] : []
  const exit = anyUnhealthy ? ExitCode.Error : ExitCode.Success
  if (format === 'json') return { out: [healthJson(results)], err, exit }
  if (format === 'fields') return { out: results.flatMap(healthFields), err, exit }
  if (format === 'table') {
    const rows = results.map(result => [
      result.endpoint,
      String(errorMessageOf(result) === null),
      formatDuration(result.durationUs),
      errorMessageOf(result) ?? '',
    ])
    return { out: formatTable(['endpoint', 'health', 'took', 'error'], rows), err, exit }
  }
  const healthyLines = successesOf(results).map(
    result =>
      `${result.endpoint} is healthy: successfully committed proposal: took = ${formatDuration(result.durationUs)}`,
  )
  const unhealthyLines = failuresOf(results).map(
    result => `${result.endpoint} is unhealthy: failed to commit proposal: ${errorMessageOf(result)}`,
  )
  return { out: healthyLines, err: [...unhealthyLines, ...err], exit }
}

function renderMoveLeader({ outputOptions }: ClusterOperation, results: readonly Result[]): CommandOutput {
  const lastResult = results.at(-1)
  const error = lastResult ? errorMessageOf(lastResult) : null
  if (error !== null) return errorOutput(error)
  if (!lastResult || lastResult.call.kind === 'status' || lastResult.header === null) {
    return errorOutput(
      `no leader endpoint given at [${results.map(result => result.endpoint).join(' ')}]`,
      ExitCode.BadArgs,
    )
  }
  if (outputOptions.format === 'json') return successOutput([formatAsJson(lastResult, outputOptions)])
  if (outputOptions.format !== 'simple')
    return errorOutput(`${outputOptions.format} not supported as output format`, ExitCode.BadFeature)
  return successOutput([
    `Leadership transferred from ${responderHexId(lastResult.header)} to ${targetHexId(lastResult, lastResult.header)}`,
  ])
}
