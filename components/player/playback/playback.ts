/**
 * The state of a simulation's player: position, speed, display options and user actions. The presenter's and audience's
 * windows exchange it and derive everything on screen from it. It is plain data and does not import the engine, so the
 * first slide can load without it.
 */
import type { TimedAction } from '../../../sim/ui/run.ts'
import type { Micros } from '../../../sim/ui/numbers.ts'
import type { ViewOptions } from '../../scene/renderer.ts'

/** Simulated time per unit of real time: a fixed ratio, or 'tempo' to slow down around important events. */
export type Speed = 'tempo' | 1 | 0.1 | 0.01
export const SPEEDS: readonly (readonly [speed: Speed, label: string])[] = [
  ['tempo', 'Automatique'],
  [1, '1×'],
  [0.1, '1/10×'],
  [0.01, '1/100×'],
]

export const DEFAULT_VIEW_OPTIONS: ViewOptions = { panel: '', subject: null, messages: 'all', bet: -1 }

/** An alternative history created by user actions. Discarded on the next slide click or on reset. */
export interface Branch {
  readonly id: string
  /** Playback version at which the branch was created. Branches are sorted by it. */
  readonly createdVersion: number
  /** All actions of the branch, including those inherited from its parent. Never empty. */
  readonly log: readonly TimedAction[]
}

export interface Playback {
  /** Index of the current cue, which is also the slide's click count. */
  readonly cue: number
  /** Name of the scenario's choice that leads to this cue, if one was picked. */
  readonly choice?: string
  /** The choice last picked on the slide, which its click plays again. Read it through `lastChoiceOf`. */
  readonly earlierChoice?: string
  /** Changes on each slide click or reset. Playbacks of the same epoch merge by union. */
  readonly epoch: string
  readonly branches: readonly Branch[]
  /** Id of the selected branch; '' for the scripted run. Read it through `displayedBranchId`. */
  readonly branch: string
  /** Undone actions (`tombstoneOf`), so that a late message cannot restore them. */
  readonly tombstones: readonly string[]
  /** Simulated time at which playback started or paused, µs. */
  readonly from: Micros
  /** Wall-clock time at which playback started, ms since the Unix epoch. Null while paused. */
  readonly startedAt: number | null
  /** Simulated time at which to pause, µs. Null to keep playing. */
  readonly to: Micros | null
  readonly speed: Speed
  readonly viewOptions: ViewOptions
  /** Increases with every change. The higher version wins; `author` breaks ties. */
  readonly version: number
  /** Id of the window that made the last change. */
  readonly author: string
}

/** The oldest branch is dropped first. */
export const MAX_BRANCHES = 8

const EMPTY_LOG: readonly TimedAction[] = []

/**
 * Returns the id of the branch to display, or '' for the scripted run. A selected branch emptied by an undo also gives
 * '', but stays selected because an action on it may still arrive from another window.
 */
export function displayedBranchId({ branch, branches }: Playback): string {
  return branches.some(b => b.id === branch) ? branch : ''
}

export const lastChoiceOf = (playback?: Playback | null): string | undefined =>
  playback?.choice ?? playback?.earlierChoice

export function actionLogOf({ branch, branches }: Playback): readonly TimedAction[] {
  return branches.find(b => b.id === branch)?.log ?? EMPTY_LOG
}

/** Identifies an undone action within one branch, since other branches may share the action. */
export const tombstoneOf = (branch: string, action: string): string => `${branch}/${action}`

/** Returns the newer playback. If both have the same epoch, the result includes the actions of both. */
export function mergePlaybacks(a: Playback, b: Playback): Playback {
  const [newer, older] = isNewer(a, b) ? [a, b] : [b, a]
  if (newer.epoch !== older.epoch || includesActionsOf(newer, older)) return newer
  const tombstones = [...new Set([...newer.tombstones, ...older.tombstones])].sort()
  const createdVersions = new Map([...newer.branches, ...older.branches].map(b => [b.id, b.createdVersion]))
  const branches = [...createdVersions]
    .flatMap(([id, createdVersion]) => {
      const log = mergeLogs(id, [newer, older], tombstones)
      return log.length > 0 ? [{ id, createdVersion, log }] : []
    })
    .sort((x, y) => x.createdVersion - y.createdVersion || (x.id < y.id ? -1 : 1))
    .slice(-MAX_BRANCHES)
  return { ...newer, tombstones, branches }
}

export function isNewer(a: Playback, b: Playback): boolean {
  return a.version !== b.version ? a.version > b.version : a.author >= b.author
}

export function includesActionsOf(a: Playback, b: Playback): boolean {
  return (
    b.tombstones.every(id => a.tombstones.includes(id)) &&
    b.branches.every(other =>
      other.log.every(
        ({ id }) =>
          a.tombstones.includes(tombstoneOf(other.id, id)) ||
          a.branches.some(branch => branch.id === other.id && branch.log.some(o => o.id === id)),
      ),
    )
  )
}

function mergeLogs(id: string, playbacks: readonly Playback[], tombstones: readonly string[]): readonly TimedAction[] {
  const [first, second] = playbacks.map(({ branches }) => branches.find(b => b.id === id)?.log ?? EMPTY_LOG)
  const all = [...first, ...second.filter(a => !first.some(b => b.id === a.id))].filter(
    a => !tombstones.includes(tombstoneOf(id, a.id)),
  )
  return all.sort((a, b) => a.at - b.at || (a.id < b.id ? -1 : 1))
}
