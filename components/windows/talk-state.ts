/**
 * What the windows of a talk agree on. They send it whole, and merging two copies gives the same result in any order,
 * so a late message does no harm.
 */
import { lastChoiceOf, mergePlaybacks, type Playback } from '../player/playback/playback.ts'
import type { Stamp } from './stamps.ts'

export interface Position {
  /** Slide number, from 1. */
  readonly no: number
  /** Animation steps played within the slide. */
  readonly clicks: number
}

/** The player state of each simulation, keyed by `slide alias/scenario id`. */
export type Playbacks = Readonly<Record<string, Playback>>

export interface TalkState {
  /** Of the input that last moved the talk; 0 until someone does. */
  readonly stamp: Stamp
  /** Null until a window moves the talk, or offers the position at which it opened. */
  readonly position: Position | null
  /** Decides between offers: the greatest wins. 0 once the talk has been moved. */
  readonly priority: number
  readonly playbacks: Playbacks
}

export const isSamePosition = (a: Position, b: Position | null): boolean => a.no === b?.no && a.clicks === b.clicks

/** Whether the position of `a` replaces that of `b`. */
export function supersedes(a: TalkState, b: TalkState): boolean {
  if (!a.position || !b.position) return a.position !== null
  const distance = a.position.no - b.position.no || a.position.clicks - b.position.clicks
  return (a.stamp - b.stamp || a.priority - b.priority || distance) > 0
}

/** A later move replaces everything. What two windows did to a simulation since the same move is combined. */
export function mergeStates(own: TalkState, other: TalkState): TalkState {
  const latest = supersedes(other, own) ? other : own
  if (own.stamp !== other.stamp) return latest
  const playbacks = { ...own.playbacks }
  for (const [key, playback] of Object.entries(other.playbacks))
    playbacks[key] = playbacks[key] ? mergePlaybacks(playbacks[key], playback) : playback
  return { ...latest, playbacks }
}

/** Matches no click, so that no window shows the playback. */
const NO_CUE = -1

/**
 * A slide is entered as scripted, whatever was done to it during a question or a rehearsal. Only the room's choice
 * remains, unless `isNewVote`.
 */
export function playbacksOnEntering(slide: string, isNewVote: boolean, playbacks: Playbacks): Playbacks {
  const entries = Object.entries(playbacks).flatMap(([key, playback]): [string, Playback][] => {
    if (!key.startsWith(`${slide}/`)) return [[key, playback]]
    return lastChoiceOf(playback) && !isNewVote ? [[key, { ...playback, cue: NO_CUE }]] : []
  })
  return Object.fromEntries(entries)
}
