/**
 * Prepares the linearizability search of `histories.ts`, which looks for one order of writes that explains every
 * response that etcd's clients received. Responses carry store revisions, so much is known before searching: which
 * requests created or observed each revision, the latest time it can have been created, and which key-values it wrote.
 * The search uses these facts to discard candidate orders.
 */
import { countBelow } from '../../../kernel/binary-search.ts'
import { mayWrite, isSameKeyValue, type AnyRequest } from './history-model.ts'
import type { KeyValue, StoreResponse, WatchEvent } from '../clients/request.ts'
import { addToGroup } from '../lists.ts'

interface RevisionRequests {
  /** The request known to have created the revision. */
  writer: RecordedRequest | null
  /** Other requests answered at this revision: reads, no-ops and lease revocations. */
  readonly otherRequests: RecordedRequest[]
}

export interface Evidence {
  readonly lastRevision: number
  readonly requestsAt: (revision: number) => RevisionRequests | undefined
  /** Latest possible send time of the write that created a revision: the earliest response that reflects it. */
  readonly latestSendTime: (revision: number) => number
  /** By revision: the key-values that clients saw with that mod revision. */
  readonly observedByRevision: ReadonlyMap<number, readonly KeyValue[]>
  /** Whether this value of the key was ever observed or used in a comparison. */
  readonly isObserved: (kv: { readonly key: string; readonly value: string }) => boolean
  /**
   * Whether a put whose client got no response can have written `key` at `revision`, judging by the next read of that
   * key. `previous` is its value just before. Returns 0 if it cannot, Infinity if reads do not tell, and otherwise
   * the revision by which such a put must have happened.
   */
  readonly unacknowledgedPutBound: (key: string, previous: KeyValue | undefined, revision: number) => number
  /** Past revisions that some client read explicitly (`get --rev`). */
  readonly historicalRevisions: ReadonlySet<number>
  /** A violation that is evident without searching, or null. */
  readonly contradiction: string | null
}

type AnsweredRequest = RecordedRequest & { readonly response: StoreResponse }

interface Read {
  readonly readRevision: number
  readonly kv: KeyValue
}

export function collectEvidence(requests: readonly RecordedRequest[], watchEvents: readonly WatchEvent[]): Evidence {
  const answered = requests.filter(
    (entry): entry is AnsweredRequest =>
      entry.outcome === 'ok' && entry.response !== null && entry.response.kind !== 'error',
  )
  const byRevision = new Map<number, RevisionRequests>()
  const observedByRevision = new Map<number, KeyValue[]>()
  const observedValues = new Set<string>()
  const keysComparedByOrder = new Set<string>()
  const historicalRevisions = new Set<number>()
  const readsByKey = new Map<string, Read[]>()
  const putRevisionsByKey = new Map<string, number[]>()
  let contradiction: string | null = null
  let lastRevision = 1

  const recordObservation = (kv: KeyValue): void => {
    addToGroup(observedByRevision, kv.modRevision, kv)
    observedValues.add(`${kv.key}\0${kv.value}`)
  }
  for (const entry of answered) {
    const { response } = entry
    const revision = response.revision
    lastRevision = Math.max(lastRevision, revision)
    if (revision < (createsRevision(response) ? 2 : 1)) {
      contradiction ??= `client ${entry.client} was answered at revision ${revision}, but an empty store is at 1`
    }
    let revisionRequests = byRevision.get(revision)
    if (!revisionRequests) byRevision.set(revision, (revisionRequests = { writer: null, otherRequests: [] }))
    if (!createsRevision(response)) revisionRequests.otherRequests.push(entry)
    else if (revisionRequests.writer === null) revisionRequests.writer = entry
    else
      contradiction ??= `clients ${revisionRequests.writer.client} and ${entry.client} were both told that their write made revision ${revision}`
    forEachReturnedKeyValue(response, recordObservation)
    if (response.kind === 'range' && entry.request.kind === 'range') {
      const readRevision = entry.request.revision || revision
      for (const kv of response.kvs) addToGroup(readsByKey, kv.key, { readRevision, kv })
    }
    forEachPut(entry.request, response, key => addToGroup(putRevisionsByKey, key, revision))
  }
  for (const { type, kv, prevKv } of watchEvents) {
    lastRevision = Math.max(lastRevision, kv.modRevision)
    if (type === 'put') recordObservation(kv)
    if (prevKv) recordObservation(prevKv)
  }
  for (const { request } of requests)
    collectFromRequest(request, observedValues, keysComparedByOrder, historicalRevisions)
  for (const list of readsByKey.values()) list.sort((a, b) => a.readRevision - b.readRevision)
  for (const list of putRevisionsByKey.values()) list.sort((a, b) => a - b)

  const earliestResponses = earliestResponsesOf(answered, lastRevision)
  contradiction ??= findStaleResponse(answered, earliestResponses)
  return {
    lastRevision,
    observedByRevision,
    historicalRevisions,
    contradiction,
    requestsAt: revision => byRevision.get(revision),
    latestSendTime: revision => earliestResponses.excludingWriter[revision],
    isObserved: ({ key, value }) => keysComparedByOrder.has(key) || observedValues.has(`${key}\0${value}`),
    unacknowledgedPutBound: (key, previous, revision) => {
      const reads = readsByKey.get(key) ?? []
      const nextRead = reads[countBelow(reads.length, i => reads[i].readRevision < revision)]?.kv
      if (!nextRead) return Infinity
      if (nextRead.modRevision <= revision) return nextRead.modRevision === revision ? revision : 0
      if (nextRead.createRevision > revision) return Infinity
      // The key's version counts the puts since its creation, which reveals unacknowledged ones.
      const isCreation = nextRead.createRevision === revision
      if (isCreation ? previous !== undefined : previous?.createRevision !== nextRead.createRevision) return 0
      const putRevisions = putRevisionsByKey.get(key) ?? []
      const acknowledgedPuts =
        countBelow(putRevisions.length, i => putRevisions[i] <= nextRead.modRevision) -
        countBelow(putRevisions.length, i => putRevisions[i] < revision)
      const finalUnacknowledgedPut = byRevision.get(nextRead.modRevision)?.writer ? 0 : 1
      const unexplainedPuts = nextRead.version - (previous?.version ?? 0) - acknowledgedPuts - finalUnacknowledgedPut
      return unexplainedPuts > 0 ? nextRead.modRevision : 0
    },
  }
}

export function matchesObservations(
  { observedByRevision }: Evidence,
  revision: number,
  events: readonly WatchEvent[],
): boolean {
  return (observedByRevision.get(revision) ?? []).every(kv =>
    events.some(event => event.type === 'put' && isSameKeyValue(event.kv, kv)),
  )
}

/** Whether the response proves that the request created a revision. A lease revocation's does not. */
function createsRevision(response: StoreResponse): boolean {
  return (
    response.kind === 'put' ||
    (response.kind === 'delete' && response.deleted > 0) ||
    (response.kind === 'txn' && response.responses.some(createsRevision))
  )
}

function forEachReturnedKeyValue(response: StoreResponse, visit: (kv: KeyValue) => void): void {
  if (response.kind === 'range') response.kvs.forEach(visit)
  else if (response.kind === 'delete') response.prevKvs.forEach(visit)
  else if (response.kind === 'put' && response.prevKv) visit(response.prevKv)
  else if (response.kind === 'txn') response.responses.forEach(nested => forEachReturnedKeyValue(nested, visit))
}

function forEachPut(request: AnyRequest, response: StoreResponse, visit: (key: string) => void): void {
  if (request.kind === 'put') visit(request.key)
  if (request.kind !== 'txn' || response.kind !== 'txn') return
  for (const operation of response.succeeded ? request.success : request.failure) forEachPut(operation, response, visit)
}

function collectFromRequest(
  request: AnyRequest,
  observedValues: Set<string>,
  keysComparedByOrder: Set<string>,
  historicalRevisions: Set<number>,
): void {
  if (request.kind === 'range' && request.revision) historicalRevisions.add(request.revision)
  if (request.kind !== 'txn') return
  for (const { key, target, result, operand } of request.compare) {
    if (target !== 'value') continue
    observedValues.add(`${key}\0${operand}`)
    // An ordering comparison distinguishes all values of the key.
    if (result === '<' || result === '>') keysComparedByOrder.add(key)
  }
  for (const operation of [...request.success, ...request.failure])
    collectFromRequest(operation, observedValues, keysComparedByOrder, historicalRevisions)
}

/** By revision: the earliest response at that revision or later, excluding or including the write that created it. */
function earliestResponsesOf(answered: readonly AnsweredRequest[], lastRevision: number) {
  const excludingWriter = new Float64Array(lastRevision + 2).fill(Infinity)
  const includingWriter = new Float64Array(lastRevision + 2).fill(Infinity)
  for (const entry of answered) {
    const { response } = entry
    const responseTimes = createsRevision(response) ? includingWriter : excludingWriter
    responseTimes[response.revision] = Math.min(responseTimes[response.revision], entry.answeredAt)
  }
  for (let revision = lastRevision; revision >= 0; revision--) {
    excludingWriter[revision] = Math.min(excludingWriter[revision], includingWriter[revision + 1])
    includingWriter[revision] = Math.min(includingWriter[revision], excludingWriter[revision])
  }
  return {
    excludingWriter,
    includingWriter,
    earliestRequest: (minRevision: number, excludesWriter: boolean) =>
      answered.find(({ answeredAt, response }) => {
        const { revision } = response
        return (
          answeredAt === (excludesWriter ? excludingWriter[minRevision] : includingWriter[minRevision]) &&
          (revision > minRevision || (revision === minRevision && !(excludesWriter && createsRevision(response))))
        )
      }) as AnsweredRequest,
  }
}

function findStaleResponse(
  answered: readonly AnsweredRequest[],
  { excludingWriter, includingWriter, earliestRequest }: ReturnType<typeof earliestResponsesOf>,
): string | null {
  for (const entry of answered) {
    const { request, response, sentAt, client } = entry
    // Serializable reads may be stale. `latestSendTime` already keeps them from seeing the future.
    if (request.kind === 'range' && request.serializable) continue
    const { revision } = response
    const isWrite = createsRevision(response)
    const newerResponseAt = isWrite ? excludingWriter[revision] : includingWriter[revision + 1]
    if (sentAt <= newerResponseAt) continue
    const earlierRequest = earliestRequest(isWrite ? revision : revision + 1, isWrite)
    return (
      `client ${client}'s ${JSON.stringify(request)} of ${sentAt} was answered at revision ${revision}, ` +
      `but client ${earlierRequest.client} had been answered at revision ${earlierRequest.response.revision} by ${earlierRequest.answeredAt}`
    )
  }
  return null
}

/** Writes with an unknown outcome, sorted by send time. */
export function unknownOutcomeWrites(requests: readonly RecordedRequest[]): readonly RecordedRequest[] {
  return requests
    .filter(({ outcome, request }) => outcome === 'unknown' && mayWrite(request))
    .sort((a, b) => a.sentAt - b.sentAt)
}

export interface RecordedRequest {
  readonly client: number
  readonly sentAt: number
  /** Ignored when the outcome is unknown. */
  readonly answeredAt: number
  readonly request: AnyRequest
  /** Null unless the outcome is ok; then never an error. */
  readonly response: StoreResponse | null
  /**
   * `failed`: had no effect. `unknown`: may take effect at any time after the call, or never. Revocations of expired
   * leases are also recorded as unknown.
   */
  readonly outcome: 'ok' | 'failed' | 'unknown'
  /** Log index, if known. Only used to order the search. */
  readonly logIndex?: number
}
