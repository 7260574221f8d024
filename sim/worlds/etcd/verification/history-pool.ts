/**
 * Candidate writes for the linearizability search of `histories.ts`. A gap is a store revision that no acknowledged
 * write created, so it must come from a write whose client got no response. The pool holds those writes.
 *
 * Interchangeable writes (puts to one key, of values that nobody read) form one `WriteGroup`. The search only
 * counts how many of each group it has used, earliest first, instead of trying every permutation.
 */
import { countBelow } from '../../../kernel/binary-search.ts'
import { unknownOutcomeWrites, type Evidence, type RecordedRequest } from './history-evidence.ts'
import type { AnyRequest, StoreState } from './history-model.ts'
import type { PutRequest } from '../clients/request.ts'
import { addToGroup } from '../lists.ts'

export interface WritePool {
  readonly groups: readonly WriteGroup[]
  /** By key and value: the indexes of the groups that put them. */
  readonly groupsByPut: ReadonlyMap<string, readonly number[]>
  /** Groups that can fill a revision whose changes were never observed. */
  readonly unobservedGroups: readonly number[]
}

interface WriteGroup {
  /** In the order in which they were sent. */
  readonly writes: readonly RecordedRequest[]
  /** Known log indexes of the writes that probably took effect, ascending. */
  readonly logIndexes: readonly number[]
  /** The key, for a plain put. */
  readonly key: string | null
}

export function createWritePool(requests: readonly RecordedRequest[], evidence: Evidence): WritePool {
  const groups: { writes: RecordedRequest[]; key: string | null }[] = []
  const indexByGroupKey = new Map<string, number>()
  const groupsByPut = new Map<string, number[]>()
  for (const write of unknownOutcomeWrites(requests)) {
    const groupKey = groupKeyOf(write.request, evidence)
    const existingIndex = indexByGroupKey.get(groupKey)
    if (existingIndex !== undefined) {
      groups[existingIndex].writes.push(write)
      continue
    }
    const groupIndex = groups.length
    indexByGroupKey.set(groupKey, groupIndex)
    groups.push({ writes: [write], key: write.request.kind === 'put' ? write.request.key : null })
    for (const put of putsOf(write.request)) addToGroup(groupsByPut, putIdOf(put), groupIndex)
  }
  const observedPutCounts = countObservedPuts(evidence)
  const unobservedGroups = [...groups.keys()].filter(groupIndex => {
    const { writes, key } = groups[groupIndex]
    if (key === null) return true
    // Exclude a group whose writes were all observed at specific revisions.
    const putId = putIdOf(putsOf(writes[0].request)[0])
    return (groupsByPut.get(putId) as number[]).length > 1 || (observedPutCounts.get(putId) ?? 0) < writes.length
  })
  const grantIndexes = leaseGrantIndexes(requests)
  // A write that attaches a lease before its grant was probably rejected.
  const likelyLogIndex = ({ logIndex, request }: RecordedRequest) =>
    logIndex !== undefined &&
    putsOf(request).every(({ lease }) => !lease || (grantIndexes.get(lease) ?? Infinity) < logIndex)
      ? [logIndex]
      : []
  const indexedGroups = groups.map(group => ({
    ...group,
    logIndexes: group.writes.flatMap(likelyLogIndex).sort((a, b) => a - b),
  }))
  return { groups: indexedGroups, groupsByPut, unobservedGroups }
}

/** Log index of each lease's grant, where known. */
function leaseGrantIndexes(requests: readonly RecordedRequest[]): Map<number, number> {
  const logIndexes = new Map<number, number>()
  for (const { request, logIndex } of requests)
    if (request.kind === 'lease-grant' && logIndex !== undefined) logIndexes.set(request.id, logIndex)
  return logIndexes
}

/** A write that may fill a gap, with its index in `WritePool.groups` and its log index (Infinity if unknown). */
export interface Candidate {
  readonly writer: RecordedRequest
  readonly groupIndex: number
  readonly logIndex: number
}

/**
 * Candidates for the revision after `stateBefore`, one per group, most likely first: by next log index, then by how
 * soon a read requires them. Writes logged before `lastLogIndex` were probably no-ops.
 */
export function candidatesFor(
  pool: WritePool,
  evidence: Evidence,
  stateBefore: StoreState,
  usedByGroup: Uint16Array,
  lastLogIndex: number,
): Candidate[] {
  const revision = stateBefore.revision + 1
  const firstObserved = evidence.observedByRevision.get(revision)?.[0]
  const groupIndexes = firstObserved ? (pool.groupsByPut.get(putIdOf(firstObserved)) ?? []) : pool.unobservedGroups
  const latestSendTime = evidence.latestSendTime(revision)
  return groupIndexes
    .flatMap(groupIndex => {
      const { writes, logIndexes, key } = pool.groups[groupIndex]
      const writer = writes[usedByGroup[groupIndex]]
      if (writer === undefined || writer.sentAt > latestSendTime) return []
      // 0 if later reads rule this put out here; otherwise the revision by which it must happen, or Infinity.
      const neededByRevision =
        key === null ? Infinity : evidence.unacknowledgedPutBound(key, stateBefore.kvs.get(key), revision)
      if (neededByRevision === 0) return []
      const logIndex = logIndexes[countBelow(logIndexes.length, i => logIndexes[i] <= lastLogIndex)] ?? Infinity
      return [{ writer, groupIndex, neededByRevision, logIndex }]
    })
    .sort((a, b) => compare(a.logIndex, b.logIndex) || compare(a.neededByRevision, b.neededByRevision))
}

/** Handles Infinity, for which plain subtraction gives NaN. */
const compare = (a: number, b: number) => (a === b ? 0 : a - b)

function countObservedPuts({ observedByRevision, requestsAt }: Evidence): Map<string, number> {
  const counts = new Map<string, number>()
  for (const [revision, kvs] of observedByRevision) {
    if (requestsAt(revision)?.writer) continue
    for (const putId of new Set(kvs.map(putIdOf))) counts.set(putId, (counts.get(putId) ?? 0) + 1)
  }
  return counts
}

function groupKeyOf(request: AnyRequest, evidence: Evidence): string {
  if (request.kind !== 'put') return JSON.stringify(request)
  return JSON.stringify([request.key, request.lease ?? 0, evidence.isObserved(request) ? request.value : null])
}

const putIdOf = ({ key, value }: { readonly key: string; readonly value: string }) => `${key}\0${value}`

function putsOf(request: AnyRequest): readonly PutRequest[] {
  if (request.kind === 'txn') return [...request.success, ...request.failure].flatMap(putsOf)
  return request.kind === 'put' ? [request] : []
}
