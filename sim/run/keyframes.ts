/**
 * Spacing and eviction of keyframes: saved copies of the simulation state. Seeking restores the nearest earlier one and
 * replays from there, which in the first minutes of a run takes a few thousand messages (1–2 ms). Older keyframes are
 * thinned out to stay within `KEYFRAME_LIMIT`.
 */
import type { Micros } from '../kernel/time.ts'
import type { RunKeyframe } from './types.ts'

export const KEYFRAME_LIMIT = 18
/** Minimum number of events between periodic keyframes. About two events in three are message deliveries. */
export const MIN_KEYFRAME_GAP = 11_200

/** The event count at which the next keyframe is due. The interval grows with the run. */
export function nextKeyframeDue(eventCount: number): number {
  return eventCount + Math.max(MIN_KEYFRAME_GAP, Math.floor(eventCount / KEYFRAME_LIMIT))
}

export function keyframeBeforeTime(keyframes: readonly RunKeyframe[], at: Micros): RunKeyframe {
  return keyframes.findLast(({ keyframe }) => keyframe.at <= at) ?? keyframes[0]
}

export function keyframeBeforeRow(keyframes: readonly RunKeyframe[], row: number): RunKeyframe {
  return keyframes.findLast(({ keyframe }) => keyframe.traceCheckpoint.rowCount <= row) ?? keyframes[0]
}

/** Over the limit, drops the keyframe that leaves the smallest gap relative to its age, never the first or last. */
export function thinKeyframes(keyframes: RunKeyframe[]): RunKeyframe[] {
  if (keyframes.length <= KEYFRAME_LIMIT) return keyframes
  const rowCounts = keyframes.map(({ keyframe }) => keyframe.traceCheckpoint.rowCount)
  const latestRowCount = rowCounts[rowCounts.length - 1]
  let smallestGap = Infinity
  let evictedIndex = 0
  for (let i = 1; i < rowCounts.length - 1; i++) {
    const gap = (rowCounts[i + 1] - rowCounts[i - 1]) / (latestRowCount - rowCounts[i] + MIN_KEYFRAME_GAP)
    if (gap < smallestGap) {
      smallestGap = gap
      evictedIndex = i
    }
  }
  return keyframes.filter((_, i) => i !== evictedIndex)
}
