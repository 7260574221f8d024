/**
 * `get --order --sort-by` (get_command.go). Like the server (etcdserver/txn Range), sorts the whole range before
 * applying the limit.
 */
import { ExitCode, usageError, FIELD_BY_SORT_TARGET, type UsageMessage, type SortOptions } from './operation.ts'
import { stringFlag, type ParsedFlags } from './flags.ts'
import type { Result } from './result.ts'

/** Returns null for the default order (ascending keys), which needs no sorting. */
export function parseSortFlags(parsed: ParsedFlags): Omit<SortOptions, 'limit'> | UsageMessage | null {
  const [order, target] = [stringFlag(parsed, 'order'), stringFlag(parsed, 'sort-by')]
  const descending = /^descend$/i.test(order)
  const sortField = FIELD_BY_SORT_TARGET[(target.toUpperCase() || 'KEY') as keyof typeof FIELD_BY_SORT_TARGET]
  if (!/^(?:(?:a|de)scend)?$/i.test(order)) return usageError(`bad sort order ${order}`, ExitCode.BadFeature)
  if (!sortField) return usageError(`bad sort target ${target}`, ExitCode.BadFeature)
  return sortField === 'key' && !descending ? null : { sortField, descending }
}

export function sortResult(result: Result, order: SortOptions | undefined): Result {
  const { reply } = result
  if (!order || reply?.kind !== 'range') return result
  const { sortField, descending, limit } = order
  const sign = descending ? -1 : 1
  const sorted = [...reply.kvs].sort((a, b) =>
    a[sortField] < b[sortField] ? -sign : a[sortField] > b[sortField] ? sign : 0,
  )
  const kvs = limit > 0 ? sorted.slice(0, limit) : sorted
  return { ...result, reply: { ...reply, kvs, more: kvs.length < sorted.length } }
}
