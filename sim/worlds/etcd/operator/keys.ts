/**
 * Turns the arguments of get, put, del, watch, compaction and lease into a call, or into etcdctl's error message
 * (etcdctl/ctlv3/command).
 */
import type { Call } from '../clients/calls.ts'
import type { KeyRange, Operation } from '../clients/request.ts'
import { ExitCode, usageError, notSimulated, type OutputOptions, type UsageMessage } from './operation.ts'
import { booleanFlag, numberFlag, stringFlag, type ParsedFlags } from './flags.ts'
import { quote, parseHex, parseInteger } from './go.ts'
import { parseSortFlags } from './order.ts'

/** A call with its output options. `ignoresTimeout`: --command-timeout does not apply. */
export interface ParsedCall {
  readonly call: Call
  readonly outputOptions?: Partial<OutputOptions>
  readonly ignoresTimeout?: boolean
}

const NUL = '\0'

/** End of the range of all keys that begin with `prefix` (clientv3.GetPrefixRangeEnd). */
function prefixEnd(prefix: string): string {
  const trimmedPrefix = prefix.replace(/\uFFFF+$/, '')
  return trimmedPrefix === ''
    ? NUL
    : trimmedPrefix.slice(0, -1) + String.fromCharCode(trimmedPrefix.charCodeAt(trimmedPrefix.length - 1) + 1)
}

function parseKeyRange(parsed: ParsedFlags): KeyRange | UsageMessage {
  const { args } = parsed
  const [prefix, fromKey] = [booleanFlag(parsed, 'prefix'), booleanFlag(parsed, 'from-key')]
  if (prefix && fromKey) return usageError('`--prefix` and `--from-key` cannot be set at the same time, choose one')
  if (args.length > 1 && (prefix || fromKey))
    return usageError('too many arguments, only accept one argument when `--prefix` or `--from-key` is set')
  const key = args[0]
  if (args.length > 1) return { key, end: args[1] }
  if (prefix && key !== '') return { key, end: prefixEnd(key) }
  if (prefix || fromKey) return { key: key === '' ? NUL : key, end: NUL }
  return { key }
}

function parsePut(parsed: ParsedFlags): ParsedCall | UsageMessage {
  const { args } = parsed
  if (args.length !== 2) return usageError('put command needs 1 argument and input from stdin or 2 arguments')
  const lease = parseHex(stringFlag(parsed, 'lease', '0'))
  if ('error' in lease) return usageError(`bad lease ID (${lease.error}), expecting ID in Hex`)
  const prevKv = booleanFlag(parsed, 'prev-kv')
  return {
    call: {
      kind: 'put',
      key: args[0],
      value: args[1],
      ...(lease.value > 0 && { lease: lease.value }),
      ...(prevKv && { prevKv }),
    },
  }
}

export function parseConsistency(parsed: ParsedFlags): { readonly serializable?: true } | UsageMessage {
  const consistency = stringFlag(parsed, 'consistency', 'l')
  if (consistency === 's') return { serializable: true }
  return consistency === 'l' ? {} : usageError(`unknown consistency flag ${quote(consistency)}`, ExitCode.BadFeature)
}

function parseGet(parsed: ParsedFlags): ParsedCall | UsageMessage {
  const { args } = parsed
  if (args.length === 0 || args.length > 2)
    return usageError('get command needs one argument as key and an optional argument as range_end')
  const [keysOnly, countOnly, valueOnly] = ['keys-only', 'count-only', 'print-value-only'].map(name =>
    booleanFlag(parsed, name),
  )
  if (keysOnly && countOnly)
    return usageError('`--keys-only` and `--count-only` cannot be set at the same time, choose one')
  const consistency = parseConsistency(parsed)
  if ('usage' in consistency) return consistency
  const range = parseKeyRange(parsed)
  if ('usage' in range) return range
  const order = parseSortFlags(parsed)
  if (order && 'usage' in order) return order
  const [revision, limit] = [numberFlag(parsed, 'rev'), numberFlag(parsed, 'limit')]
  return {
    call: {
      kind: 'range',
      ...range,
      ...(revision > 0 && { revision }),
      ...(limit > 0 && !order && { limit }),
      ...consistency,
    },
    outputOptions: { keysOnly, countOnly, valueOnly, ...(order && { order: { ...order, limit } }) },
  }
}

function parseDelete(parsed: ParsedFlags): ParsedCall | UsageMessage {
  if (parsed.args.length === 0 || parsed.args.length > 2)
    return usageError('del command needs one argument as key and an optional argument as range_end')
  const range = parseKeyRange(parsed)
  if ('usage' in range) return range
  return { call: { kind: 'delete', ...range, ...(booleanFlag(parsed, 'prev-kv') && { prevKv: true }) } }
}

function parseWatch(parsed: ParsedFlags): ParsedCall | UsageMessage {
  if (parsed.args.length === 0 || parsed.args.length > 2) return usageError('bad number of arguments')
  if (parsed.args.length === 2 && booleanFlag(parsed, 'prefix'))
    return usageError('`range_end` and `--prefix` are mutually exclusive')
  const range = parseKeyRange(parsed)
  if ('usage' in range) return range
  const revision = numberFlag(parsed, 'rev')
  // etcdctl always sets clientv3.WithRequireLeader.
  return {
    call: { kind: 'watch', ...range, ...(revision > 0 && { revision }), requireLeader: true },
    outputOptions: { prevKv: booleanFlag(parsed, 'prev-kv') },
    ignoresTimeout: true,
  }
}

function parseCompaction({ args }: ParsedFlags): ParsedCall | UsageMessage {
  if (args.length !== 1) return usageError('compaction command needs 1 argument')
  const revision = parseInteger(args[0])
  return 'error' in revision ? usageError(revision.error) : { call: { kind: 'compact', revision: revision.value } }
}

function parseLeaseGrant({ args }: ParsedFlags): ParsedCall | UsageMessage {
  if (args.length !== 1) return usageError('lease grant command needs TTL argument')
  const ttl = parseInteger(args[0])
  return 'error' in ttl
    ? usageError(`bad TTL (${ttl.error})`)
    : { call: { kind: 'lease-grant', id: 0, ttl: ttl.value } }
}

function parseLeaseCommand(
  parsed: ParsedFlags,
  missingIdMessage: string,
  buildCall: (id: number) => ParsedCall,
): ParsedCall | UsageMessage {
  if (parsed.args.length !== 1) return usageError(missingIdMessage)
  const id = parseHex(parsed.args[0])
  return 'error' in id ? usageError(`bad lease ID arg (${id.error}), expecting ID in Hex`) : buildCall(id.value)
}

const parseLeaseRevoke = (parsed: ParsedFlags) =>
  parseLeaseCommand(parsed, 'lease revoke command needs 1 argument', id => ({ call: { kind: 'lease-revoke', id } }))
const parseLeaseTimeToLive = (parsed: ParsedFlags) =>
  parseLeaseCommand(parsed, 'lease timetolive command needs lease ID as argument', id => ({
    call: { kind: 'lease-time-to-live', id },
    outputOptions: { attachedKeys: booleanFlag(parsed, 'keys') },
    ignoresTimeout: true,
  }))
const parseLeaseKeepAlive = (parsed: ParsedFlags) =>
  parseLeaseCommand(parsed, 'lease keep-alive command needs lease ID as argument', id => ({
    call: { kind: 'lease-keep-alive', id },
    outputOptions: { once: booleanFlag(parsed, 'once') },
    ignoresTimeout: true,
  }))

export const KEY_COMMAND_PARSERS: Readonly<Record<string, (parsed: ParsedFlags) => ParsedCall | UsageMessage>> = {
  'put': parsePut,
  'get': parseGet,
  'del': parseDelete,
  'watch': parseWatch,
  'compaction': parseCompaction,
  'lease list': () => ({ call: { kind: 'lease-list' }, ignoresTimeout: true }),
  'lease grant': parseLeaseGrant,
  'lease revoke': parseLeaseRevoke,
  'lease timetolive': parseLeaseTimeToLive,
  'lease keep-alive': parseLeaseKeepAlive,
}

export function parseTxnOperation(name: 'put' | 'get' | 'del', parsed: ParsedFlags): Operation | UsageMessage {
  const parsedCall = KEY_COMMAND_PARSERS[name](parsed)
  if ('usage' in parsedCall) return parsedCall
  // The model does not sort ranges inside a transaction.
  return parsedCall.outputOptions?.order ? notSimulated('--order', 'option') : (parsedCall.call as Operation)
}
