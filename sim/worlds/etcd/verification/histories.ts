/**
 * The linearizability checker for fuzzed etcd runs. It searches for a single sequence of store revisions that explains
 * every response to clients: writes and linearizable reads in real-time order, serializable reads from some earlier
 * state (etcd's API guarantees, as in its tests/robustness/validate).
 *
 * Responses carry the revision, so acknowledged requests need no search. Only gaps do: revisions without an
 * acknowledged write, which must come from writes whose outcome is unknown.
 */
import { matchesObservations, collectEvidence, type Evidence, type RecordedRequest } from './history-evidence.ts'
import { candidatesFor, createWritePool, type WritePool, type Candidate } from './history-pool.ts'
import { applyRequest, createStateKeyFunction, emptyStore, matchesResponse, type StoreState } from './history-model.ts'
import type { StoreResponse, WatchEvent } from '../clients/request.ts'

export interface HistoryRevision {
  readonly revision: number
  readonly writer: RecordedRequest
  readonly events: readonly WatchEvent[]
}

export type HistoryVerdict =
  | { readonly verdict: 'linearizable'; readonly steps: number; readonly history: readonly HistoryRevision[] }
  /** `unknown` means that the search ran out of budget. */
  | { readonly verdict: 'not-linearizable' | 'unknown'; readonly steps: number; readonly message: string }

interface HistoryOptions {
  /** Extra constraint: whether a revision may have produced these events. */
  readonly acceptsEvents?: (revision: number, events: readonly WatchEvent[]) => boolean
  /** Events observed by watches, which help to place writes. */
  readonly watchEvents?: readonly WatchEvent[]
  /** Number of steps (requests applied) before the search gives up with the verdict `unknown`. */
  readonly budget?: number
}

/** Default budget; takes one to two seconds. */
const DEFAULT_STEP_BUDGET = 1_000_000

interface Gap {
  readonly stateBefore: StoreState
  /** How many writes of each group in the pool have been used so far. */
  readonly usedByGroup: Uint16Array
  /** Group index −1 marks an acknowledged lease revocation, which does not come from the pool. */
  readonly candidates: readonly Candidate[]
  nextCandidate: number
}

interface Search {
  readonly evidence: Evidence
  readonly pool: WritePool
  readonly acceptsEvents: (revision: number, events: readonly WatchEvent[]) => boolean
  readonly validPrefix: HistoryRevision[]
  /** Log index of each revision in `validPrefix`, or the last known one before it. */
  readonly logIndexes: number[]
  steps: number
  deepestFailure: { message: string; revision: number }
}

/** Checks requests, given in any order, against an initially empty store. Equal times count as concurrent. */
export function checkHistory(requests: readonly RecordedRequest[], options: HistoryOptions = {}): HistoryVerdict {
  const evidence = collectEvidence(requests, options.watchEvents ?? [])
  if (evidence.contradiction) return { verdict: 'not-linearizable', steps: 0, message: evidence.contradiction }
  const search: Search = {
    evidence,
    pool: createWritePool(requests, evidence),
    acceptsEvents: options.acceptsEvents ?? (() => true),
    validPrefix: [],
    logIndexes: [],
    steps: 0,
    deepestFailure: { message: '', revision: -1 },
  }
  const budget = options.budget ?? DEFAULT_STEP_BUDGET
  const failWith = (verdict: 'not-linearizable' | 'unknown') => ({
    verdict,
    steps: search.steps,
    message: search.deepestFailure.message,
  })
  const initial = emptyStore(evidence.historicalRevisions)
  const gaps: Gap[] = []
  const exploredStates = new Set<string>()
  const stateKeyOf = createStateKeyFunction(kv => !evidence.isObserved(kv))
  let progress = matchesReads(search, initial, null)
    ? applyAcknowledged(search, initial)
    : ({ status: 'dead-end' } as const)
  let usedByGroup: Uint16Array = new Uint16Array(search.pool.groups.length)
  // Depth-first search: `gaps` is the stack, and each turn tries the next candidate write for the latest gap.
  while (progress.status !== 'complete') {
    if (progress.status === 'gap') {
      const gap = openGap(search, progress.state, usedByGroup)
      const key = `${usedByGroup.join()};${stateKeyOf(progress.state)}`
      // Skip a state that was already explored with the same writes.
      if (!exploredStates.has(key)) gaps.push(gap)
      exploredStates.add(key)
    }
    const gap = gaps[gaps.length - 1]
    if (gap === undefined) return failWith('not-linearizable')
    if (search.steps >= budget) return failWith('unknown')
    progress = { status: 'dead-end' }
    if (gap.nextCandidate === gap.candidates.length) {
      gaps.pop()
      continue
    }
    const { writer, groupIndex, logIndex } = gap.candidates[gap.nextCandidate++]
    const stateAfter = applyWrite(search, gap.stateBefore, writer, logIndex)
    if (stateAfter === null) continue
    usedByGroup = gap.usedByGroup
    if (groupIndex >= 0) {
      usedByGroup = usedByGroup.slice()
      usedByGroup[groupIndex]++
    }
    progress = applyAcknowledged(search, stateAfter)
  }
  return { verdict: 'linearizable', steps: search.steps, history: search.validPrefix }
}

type Progress =
  | { readonly status: 'complete' | 'dead-end' }
  /** `state` is the store just before the gap. */
  | { readonly status: 'gap'; readonly state: StoreState }

function applyAcknowledged(search: Search, initialState: StoreState): Progress {
  let state = initialState
  while (state.revision < search.evidence.lastRevision) {
    const writer = search.evidence.requestsAt(state.revision + 1)?.writer
    if (!writer) return { status: 'gap', state }
    const stateAfter = applyWrite(search, state, writer, writer.logIndex ?? Infinity)
    if (stateAfter === null) return { status: 'dead-end' }
    state = stateAfter
  }
  return { status: 'complete' }
}

/** Applies a write as the next revision; returns null if that contradicts an observation. */
function applyWrite(
  search: Search,
  stateBefore: StoreState,
  writer: RecordedRequest,
  logIndex: number,
): StoreState | null {
  search.steps++
  const { state, events, response } = applyRequest(stateBefore, writer.request)
  const revision = stateBefore.revision + 1
  // Backtrack to just before this revision. The first write creates revision 2, which is at position 0.
  search.validPrefix.length = revision - 2
  if (events.length === 0) {
    return writer.outcome === 'ok'
      ? rejectRequest(search, revision, writer, 'should have changed nothing at this revision')
      : null
  }
  if (writer.outcome === 'ok' && !matchesResponse(writer.response as StoreResponse, response)) {
    return rejectRequest(search, revision, writer, `should have been answered ${JSON.stringify(response)}`)
  }
  if (!matchesObservations(search.evidence, revision, events))
    return rejectRequest(search, revision, writer, 'is not what was seen at this revision')
  if (!search.acceptsEvents(revision, events))
    return rejectRequest(search, revision, writer, 'is not what was watched at this revision')
  search.validPrefix.push({ revision, writer, events })
  search.logIndexes[revision - 2] = logIndex < Infinity ? logIndex : previousLogIndex(search, revision)
  return matchesReads(search, state, writer) ? state : null
}

/** Log index of the previous revision; 0 if unknown. */
function previousLogIndex({ logIndexes }: Search, revision: number): number {
  return revision > 2 ? logIndexes[revision - 3] : 0
}

function matchesReads(search: Search, state: StoreState, writer: RecordedRequest | null): boolean {
  for (const observer of search.evidence.requestsAt(state.revision)?.otherRequests ?? []) {
    if (observer === writer) continue
    search.steps++
    const { response, events } = applyRequest(state, observer.request)
    if (events.length > 0 || !matchesResponse(observer.response as StoreResponse, response)) {
      rejectRequest(
        search,
        state.revision,
        observer,
        events.length > 0 ? 'should have raised the revision' : `should have been answered ${JSON.stringify(response)}`,
      )
      return false
    }
  }
  return true
}

function openGap(search: Search, stateBefore: StoreState, usedByGroup: Uint16Array): Gap {
  const revision = stateBefore.revision + 1
  // A revocation acknowledged at this revision either created it or had no keys to delete.
  const revocations = (search.evidence.requestsAt(revision)?.otherRequests ?? []).filter(
    ({ request, sentAt }) => request.kind === 'lease-revoke' && sentAt <= search.evidence.latestSendTime(revision),
  )
  const candidates = [
    ...revocations.map((writer): Candidate => ({ writer, groupIndex: -1, logIndex: writer.logIndex ?? Infinity })),
    ...candidatesFor(search.pool, search.evidence, stateBefore, usedByGroup, previousLogIndex(search, revision)),
  ]
  if (candidates.length === 0) {
    recordDeadEnd(search, revision, `no write that may have happened explains revision ${revision}`)
  }
  return { stateBefore, usedByGroup, candidates, nextCandidate: 0 }
}

function rejectRequest(search: Search, revision: number, request: RecordedRequest, reason: string): null {
  const outcome =
    request.outcome === 'ok' ? `answered ${JSON.stringify(request.response)}` : 'whose outcome is unknown,'
  recordDeadEnd(
    search,
    revision,
    `at revision ${revision}, client ${request.client}'s ${JSON.stringify(request.request)} of ${request.sentAt}, ${outcome} ${reason}`,
  )
  return null
}

/** Keeps the failure with the highest revision for the error message. */
function recordDeadEnd(search: Search, revision: number, message: string): void {
  if (revision > search.deepestFailure.revision) search.deepestFailure = { message, revision }
}
