/**
 * Plays a simulation embedded in the talk's reading page. It pauses at each cue, so the reader sets the pace. A user
 * action starts a branch, kept until `revert`. Only one simulation on the page plays at a time.
 */
import { computed, onScopeDispose, ref, watch, type ComputedRef } from 'vue'
import { useDocumentVisibility, useEventListener } from '@vueuse/core'
import { cueInstant } from '../../sim/run/run.ts'
import { cuesOf, type Scenario } from '../../sim/run/scenario.ts'
import { savePlayback, loadPlayback } from './persisted-runs.ts'
import { pausedAtCue } from './playhead.ts'
import { loadWorldOf, runOf } from './runs.ts'
import { usePlaybackController, type Action, type PlaybackController } from './usePlaybackController.ts'

const WINDOW_ID = 'texte'
/** How far to skip ahead to show an action's outcome without animation, µs. */
const SKIP_AHEAD = 4_000_000

/** Pauses the simulation that started playing last, so that only one plays at a time. */
let pauseActiveRun = () => {}

interface InlineRun extends PlaybackController<unknown> {
  readonly cue: ComputedRef<number>
  /** The current cue's caption. Empty between cues and on a user's branch. */
  readonly caption: ComputedRef<string>
  readonly isFinished: ComputedRef<boolean>
  readonly goTo: (cue: number) => void
  readonly playOrPause: () => void
  readonly revert: () => void
  readonly showLatestBranch: () => void
}

/** @param slide the slide's anchor, used as the storage key */
export function useInlineRun(scenario: Scenario, slide: string): InlineRun {
  const ready = ref(false)
  const captions = cuesOf(scenario)
  const controller = usePlaybackController<unknown>({
    scenario: ref(scenario),
    ready,
    live: ready,
    windowId: () => WINDOW_ID,
  })
  const { playback, frame, playing, reducedMotion } = controller

  function restoreOrStart(): void {
    ready.value = true
    const saved = loadPlayback(slide)
    try {
      if (saved) return controller.setPlayback({ ...saved, startedAt: null, to: null })
    } catch {
      // The playback was saved by an incompatible version of the deck, so start over.
    }
    controller.captureErrors(() => controller.setPlayback(pausedAtCue(runOf(scenario, []), 0, 1, WINDOW_ID)))
  }
  loadWorldOf(scenario).then(restoreOrStart, controller.showError)

  const cue = computed(() => Math.max(0, frame.value?.cue ?? 0))
  // With a single cue, the caption invites the reader to act, so it stays visible during playback.
  const caption = computed(() =>
    (captions.length === 1 && controller.branch.value === '') || controller.isPausedAtCue(cue.value)
      ? captions[cue.value]
      : '',
  )
  const isFinished = computed(
    () => controller.branch.value === '' && captions.length > 1 && cue.value === captions.length - 1,
  )

  /** Plays the scripted run up to a cue, from time `from` (µs) or else the previous cue. Keeps the user's branches. */
  function playToCue(targetCue: number, from?: number): void {
    controller.captureErrors(() => {
      // Carries over the view options, the undone actions and the id of this history.
      const { version, viewOptions, branches, tombstones, epoch } = playback.value!
      const scriptedRun = runOf(scenario, [])
      const target = {
        ...pausedAtCue(scriptedRun, targetCue, version + 1, WINDOW_ID),
        viewOptions,
        branches,
        tombstones,
        epoch,
      }
      const startedAt = reducedMotion.value ? null : Date.now()
      // A scenario with a single cue plays without pausing.
      const movement =
        targetCue > 0 && startedAt !== null
          ? { from: from ?? cueInstant(scriptedRun, targetCue - 1), startedAt, to: target.from }
          : { startedAt: captions.length > 1 ? null : startedAt }
      controller.refusal.value = ''
      controller.setPlayback({ ...target, ...movement })
    })
  }

  function playOrPause(): void {
    if (playing.value) controller.pause()
    else if (isFinished.value) playToCue(1)
    else if (controller.branch.value === '' && captions.length > 1) playToCue(cue.value + 1, frame.value!.at)
    else if (reducedMotion.value) controller.seek(frame.value!.at + SKIP_AHEAD)
    else controller.toggle()
  }

  function act(action: Action, exactly?: boolean): void {
    controller.act(action, exactly)
    if (reducedMotion.value && controller.refusal.value === '') controller.seek(frame.value!.at + SKIP_AHEAD)
  }

  function showLatestBranch(): void {
    const latestBranch = playback.value?.branches.at(-1)
    if (!latestBranch) return
    controller.showBranch(latestBranch.id)
    controller.seek(latestBranch.log.at(-1)!.at + SKIP_AHEAD)
  }

  watch(playing, isPlaying => {
    if (!isPlaying) return
    if (pauseActiveRun !== controller.pause) pauseActiveRun()
    pauseActiveRun = controller.pause
  })
  // Playback follows the wall clock, so it would advance unseen in a hidden tab.
  watch(useDocumentVisibility(), visibility => {
    if (visibility === 'hidden') controller.pause()
  })

  const save = () => {
    if (playback.value && frame.value)
      savePlayback(slide, { ...playback.value, from: frame.value.at, startedAt: null, to: null })
  }
  watch(
    () => [playback.value?.version, playing.value],
    () => {
      if (!playing.value) save()
    },
  )
  useEventListener(window, 'pagehide', save)
  onScopeDispose(() => {
    save()
    controller.stop()
  })

  return {
    ...controller,
    act,
    cue,
    caption,
    isFinished,
    playOrPause,
    goTo: playToCue,
    revert: () => controller.backToScenario(cue.value),
    showLatestBranch,
  }
}
