/**
 * The timeline of a run: leadership periods, elections, faults, and requests with their outcomes. It is built
 * incrementally from the recorded trace through `World.landmark`.
 */
import type { Micros } from '../kernel/time.ts'
import type { Keyframe, Landmark } from '../kernel/world.ts'
import { rowOf } from './rows.ts'
import type { Run } from './run.ts'

export interface LeaderPeriod {
  /** Id of the leader, and `text` its name. */
  readonly owner: number
  /** Raft term, or its equivalent in other worlds. */
  readonly term: number
  readonly text: string
  /** Alternative labels, longest first. The first that fits is shown. */
  readonly labels: readonly string[]
  readonly screenReaderText: string
  readonly from: Micros
  /** Null until the period ends. */
  readonly to: Micros | null
}

export interface Mark {
  /** `contest`: an election starts. */
  readonly kind: 'fault' | 'repair' | 'contest'
  readonly at: Micros
  readonly text: string
}

export interface TimelineRequest {
  readonly request: number
  readonly client: number
  readonly text: string
  readonly from: Micros
  /** Null while the request is pending. */
  readonly to: Micros | null
  readonly outcome: 'waiting' | 'ok' | 'failed' | 'unknown'
}

export interface Timeline {
  readonly leaderPeriods: readonly LeaderPeriod[]
  readonly marks: readonly Mark[]
  readonly requests: readonly TimelineRequest[]
}

/** Only this many recent items of each kind are retained, since a run may last an hour. */
export const TIMELINE_LIMIT = 1_000

interface Cursor {
  /** The trace has one row per event. */
  rowsRead: number
  timeline: Timeline
}

const EMPTY: Timeline = Object.freeze({ leaderPeriods: [], marks: [], requests: [] })
const cursors = new WeakMap<Run, Cursor>()
/** The timeline at each keyframe (snapshot). A run forked by a user action shares them, so it resumes from here. */
const timelineByKeyframe = new WeakMap<Keyframe, Timeline>()

/** Returns the same object until the timeline changes. */
export function timelineOf(run: Run): Timeline {
  const cursor = cursors.get(run) ?? initialCursor(run)
  cursors.set(run, cursor)
  for (const { keyframe } of run.keyframes) {
    const { rowCount } = keyframe.traceCheckpoint
    if (rowCount < cursor.rowsRead) continue
    readUpTo(run, cursor, rowCount)
    timelineByKeyframe.set(keyframe, cursor.timeline)
  }
  readUpTo(run, cursor, run.recorder.kernel.trace.count)
  return cursor.timeline
}

function initialCursor({ keyframes }: Run): Cursor {
  const latestCached = keyframes.findLast(({ keyframe }) => timelineByKeyframe.has(keyframe))
  return latestCached
    ? {
        rowsRead: latestCached.keyframe.traceCheckpoint.rowCount,
        timeline: timelineByKeyframe.get(latestCached.keyframe)!,
      }
    : { rowsRead: 0, timeline: EMPTY }
}

function readUpTo(run: Run, cursor: Cursor, end: number): void {
  const newLandmarks: { readonly at: Micros; readonly landmark: Landmark }[] = []
  for (; cursor.rowsRead < end; cursor.rowsRead++) {
    const { at, code, fields } = rowOf(run, cursor.rowsRead)
    const landmark = run.world.landmark(run.recorder.state, code, fields)
    if (landmark !== null) newLandmarks.push({ at, landmark })
  }
  if (newLandmarks.length === 0) return
  const leaderPeriods = [...cursor.timeline.leaderPeriods]
  const marks = [...cursor.timeline.marks]
  const requests = [...cursor.timeline.requests]
  for (const { at, landmark } of newLandmarks) addLandmark(landmark, at, leaderPeriods, marks, requests)
  cursor.timeline = Object.freeze({
    leaderPeriods: leaderPeriods.slice(-TIMELINE_LIMIT),
    marks: marks.slice(-TIMELINE_LIMIT),
    requests: requests.slice(-TIMELINE_LIMIT),
  })
}

function addLandmark(
  landmark: Landmark,
  at: Micros,
  leaderPeriods: LeaderPeriod[],
  marks: Mark[],
  requests: TimelineRequest[],
): void {
  switch (landmark.kind) {
    case 'leadership-started':
      endLeaderPeriod(leaderPeriods, landmark.owner, at)
      leaderPeriods.push({
        owner: landmark.owner,
        term: landmark.no,
        text: landmark.text,
        labels: landmark.labels,
        screenReaderText: landmark.screenReaderText ?? landmark.labels[0],
        from: at,
        to: null,
      })
      break
    case 'leadership-ended':
      return endLeaderPeriod(leaderPeriods, landmark.owner, at)
    case 'fault':
    case 'repair':
      if (landmark.owner !== undefined) endLeaderPeriod(leaderPeriods, landmark.owner, at)
      return addMark(marks, landmark.kind, at, landmark.text)
    case 'contest':
      return addMark(marks, 'contest', at, landmark.text)
    case 'asked':
      // A retry is not a new request.
      if (!requests.some(r => r.request === landmark.request)) {
        requests.push({
          request: landmark.request,
          client: landmark.by,
          text: landmark.text,
          from: at,
          to: null,
          outcome: 'waiting',
        })
      }
      break
    case 'ended': {
      const i = requests.findLastIndex(r => r.request === landmark.request)
      if (i >= 0) requests[i] = { ...requests[i], to: at, outcome: landmark.outcome }
    }
  }
}

function endLeaderPeriod(leaderPeriods: LeaderPeriod[], owner: number, at: Micros): void {
  const i = leaderPeriods.findIndex(e => e.owner === owner && e.to === null)
  if (i >= 0) leaderPeriods[i] = { ...leaderPeriods[i], to: at }
}

/** Merges simultaneous marks of one kind, such as all the members of a lost site stopping. */
function addMark(marks: Mark[], kind: Mark['kind'], at: Micros, text: string): void {
  const last = marks.at(-1)
  if (last?.at !== at || last.kind !== kind) marks.push({ kind, at, text })
  else if (!last.text.split(', ').includes(text)) marks[marks.length - 1] = { kind, at, text: `${last.text}, ${text}` }
}
