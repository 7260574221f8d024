/** What a user can ask of a playback: play, pause, seek, act, choose and switch branches. */
import type { Ref } from 'vue'
import {
  actionTimeOf,
  cueInstant,
  dryRunAction,
  eventAfter,
  eventBefore,
  findActionFor,
  findChoice,
  frameAt,
  outcomeCueOf,
  withChoice,
  type Goal,
} from '../../../sim/ui/run.ts'
import type { Action, ViewOptions } from '../../scene/renderer.ts'
import { newId } from '../../windows/ids.ts'
import { applyChange, type Change } from './change.ts'
import { actionLogOf, displayedBranchId, type Speed } from './playback.ts'
import { runOf } from './runs.ts'
import type { Playhead, PlayheadOptions } from './usePlayhead.ts'

// A plain `Omit` would collapse the union.
type WithoutBaseVersion<C> = C extends unknown ? Omit<C, 'baseVersion'> : never

export interface CommandOptions extends Pick<PlayheadOptions, 'scenario' | 'live' | 'publish'> {
  /** Whether the scenario's world is loaded. */
  readonly ready: Readonly<Ref<boolean>>
  readonly windowId: () => string
  /** Intercepts a change to apply it later or in another window. Return false to apply it immediately. */
  readonly defer?: (change: Change) => boolean
  /** Latest playback version broadcast by any window. */
  readonly latestVersion?: () => number
}

export interface PlaybackCommands {
  readonly commitChange: (change: Change) => void
  readonly toggle: () => void
  readonly pause: () => void
  /** Resumes playback until time `to`, or indefinitely if null. */
  readonly resume: (to: number | null) => void
  readonly seek: (at: number) => void
  /** Jumps to the first view that meets a condition, or a little ahead if none does soon. Playback is not paused. */
  readonly skipUntil: (isReached: (view: unknown) => boolean) => void
  /** Seeks to the next or previous narrated event. */
  readonly stepEvent: (direction: 1 | -1) => void
  readonly setSpeed: (speed: Speed) => void
  /** Applies an action when `actionTimeOf` says, or exactly at the playhead if `exactly` is set. */
  readonly act: (action: Action, exactly?: boolean) => void
  /** Applies an action at this instant, wherever the playhead has moved since. */
  readonly actAt: (action: Action, at: number) => void
  readonly undo: () => void
  readonly setViewOptions: (options: Partial<ViewOptions>) => void
  /** Finds and applies an action that produces the requested outcome, such as a split vote. */
  readonly steerTowards: (goal: Goal) => void
  readonly showBranch: (id: string) => void
  /** Discards the user's actions and pauses at a cue: of the story, or of this choice. */
  readonly backToScenario: (cue: number, choice?: string) => void
  /** Plays a choice from the cue where it starts, whatever was played or done before. */
  readonly choose: (name: string) => void
}

/** µs. */
const SKIP = { step: 100_000, horizon: 30_000_000, otherwise: 1_000_000 }

const NOTHING_AHEAD = 'Rien ne se passe dans les dix secondes qui suivent, hors les battements.'
const GOAL_UNREACHABLE = 'Aucun tirage possible n’y mène d’ici : arrêtez d’abord le leader, puis réessayez.'
const NOTHING_BEFORE = 'Rien ne s’est passé avant cet instant.'

export function usePlaybackCommands(
  { playback, refusal, run, now, setPlayback, captureErrors }: Playhead<unknown>,
  { scenario, ready, live, windowId, defer, latestVersion, publish }: CommandOptions,
  reducedMotion: Readonly<Ref<boolean>>,
): PlaybackCommands {
  function requestChange(change: WithoutBaseVersion<Change>): void {
    const current = playback.value
    if (!current || !live.value || !ready.value) return
    refusal.value = ''
    const request = { ...change, baseVersion: current.version } as Change
    captureErrors(() => {
      if (!defer?.(request)) commitChange(request)
    })
  }

  function commitChange(change: Change): void {
    if (!playback.value) return
    const next = applyChange(playback.value, change, Date.now(), windowId())
    const versioned = { ...next, version: Math.max(next.version, (latestVersion?.() ?? 0) + 1) }
    setPlayback(versioned)
    publish?.(versioned)
  }

  function act(action: Action, exactly = false): void {
    if (!playback.value || !live.value) return
    captureErrors(() => actAt(action, exactly ? now() : actionTimeOf(run(), now())))
  }

  function actAt(action: Action, at: number): void {
    const current = playback.value
    if (!current || !live.value) return
    captureErrors(() => {
      const refusalCode = dryRunAction(run(), at, action)
      if (refusalCode) {
        refusal.value = run().world.explainRefusal(refusalCode)
        return
      }
      // Acting before an existing action forks, so both histories are kept.
      const branch = displayedBranchId(current)
      const forkId = branch === '' || actionLogOf(current).some(a => a.at > at) ? newId() : null
      requestChange({
        kind: 'act',
        branch,
        forkId,
        action: { at, id: newId(), action },
        autoplay: !reducedMotion.value,
      })
    })
  }

  function stepEvent(direction: 1 | -1): void {
    if (!playback.value || !live.value) return
    captureErrors(() => {
      const at = direction > 0 ? eventAfter(run(), now()) : eventBefore(run(), now())
      if (at !== null) requestChange({ kind: 'seek', at })
      else refusal.value = direction > 0 ? NOTHING_AHEAD : NOTHING_BEFORE
    })
  }

  function skipUntil(isReached: (view: unknown) => boolean): void {
    if (!playback.value || !live.value) return
    const kind = playback.value.startedAt === null ? 'seek' : 'play'
    captureErrors(() => {
      const from = now()
      for (let at = from + SKIP.step; at <= from + SKIP.horizon; at += SKIP.step)
        if (isReached(frameAt(run(), at).view)) return requestChange({ kind, at })
      requestChange({ kind, at: from + SKIP.otherwise })
    })
  }

  function steerTowards(goal: Goal): void {
    if (!playback.value || !live.value) return
    captureErrors(() => {
      const action = findActionFor(run(), now(), goal)
      if (action) act(action)
      else refusal.value = GOAL_UNREACHABLE
    })
  }

  const instantOf = (cue: number, name?: string) => cueInstant(runOf(withChoice(scenario.value!, name), []), cue)

  function choose(name: string): void {
    const chosen = scenario.value && findChoice(scenario.value, name)
    if (!chosen || !ready.value) return
    captureErrors(() => {
      const cue = outcomeCueOf(chosen)
      const to = instantOf(cue, name)
      const movement = reducedMotion.value ? { at: to } : { at: instantOf(cue - 1, name), to }
      requestChange({ kind: 'reset', cue, choice: name, ...movement })
    })
  }

  function undo(): void {
    const current = playback.value
    const lastAction = current && actionLogOf(current).at(-1)
    if (lastAction) requestChange({ kind: 'undo', branch: current.branch, action: lastAction.id })
  }

  return {
    commitChange,
    act,
    actAt,
    undo,
    stepEvent,
    skipUntil,
    steerTowards,
    choose,
    setViewOptions: options => requestChange({ kind: 'view-options', options }),
    toggle: () => requestChange({ kind: playback.value?.startedAt === null ? 'play' : 'pause', at: now() }),
    pause: () => {
      if (playback.value?.startedAt != null) requestChange({ kind: 'pause', at: now() })
    },
    resume: to => requestChange({ kind: 'play', at: now(), to }),
    seek: at => requestChange({ kind: 'seek', at }),
    setSpeed: speed => requestChange({ kind: 'speed', speed, at: now() }),
    showBranch: branch => requestChange({ kind: 'switch-branch', branch, at: now() }),
    backToScenario(cue, name) {
      captureErrors(() => requestChange({ kind: 'reset', cue, choice: name, at: instantOf(cue, name) }))
    },
  }
}
