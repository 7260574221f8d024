/**
 * State shared between the current slide and the replay player, which plays the talk for online visitors. Slides import
 * this instead of the player.
 */
import { computed, inject, provide, shallowRef, watch, type ComputedRef, type InjectionKey, type ShallowRef } from 'vue'
import type { BoardOnSlide } from '../figure/board/useBoard.ts'
import type { SlideRun } from '../player/playback/slide-run.ts'

/** Null without the player. `portrait` lays the slide out for an upright screen; `scaled` keeps its shape. */
export const replayLayout = shallowRef<'scaled' | 'portrait' | null>(null)
export const isPortrait = computed(() => replayLayout.value === 'portrait')
const PORTRAIT: InjectionKey<ComputedRef<boolean>> = Symbol('portrait')
/** Whether a figure takes its upright layout. The article decides that for each figure, since paper keeps the other. */
export const usePortrait = () => inject(PORTRAIT, isPortrait)
export const providePortrait = (isUpright: () => boolean) => provide(PORTRAIT, computed(isUpright))
/** Multiplies the speed of the animation between two clicks. */
export const replaySpeed = shallowRef(1)
/** The visitor has pressed « Pause » during this step. */
export const isReplayPaused = shallowRef(false)

export const currentRun = shallowRef<SlideRun<unknown> | null>(null)
/** Whether the player shows a click that has yet to reach its result, be it playing or paused. */
export const isClickUnfinished = computed(() => {
  const run = currentRun.value
  return replayLayout.value !== null && run !== null && run.live.value && run.isOnWayTo(run.step.value)
})
/** The current slide's control plane placement figure (board), if it asks the visitor a quiz question. */
export const currentBoard = shallowRef<(BoardOnSlide & { readonly versus?: string }) | null>(null)
/** The layout, such as "2/1", whose result the visitor asked for ahead of the slide that gives it. */
export const checkedLayout = shallowRef('')
/** Set by a slide that answers that quiz: whether the current click reveals the result of a layout such as "2/1". */
export const revealsLayout = shallowRef<((name: string) => boolean) | null>(null)

/** Slidev calls this before any move to the next click (`slidev-patches.ts`), and stays if it returns true. */
export function finishClickInPlayer(): boolean {
  if (!isClickUnfinished.value) return false
  currentRun.value!.skipToCue()
  return true
}

export function exposeToPlayer<T>(target: ShallowRef<T | null>, getter: () => T | null): void {
  watch(
    getter,
    (value, _, onCleanup) => {
      if (value === null) return
      target.value = value
      onCleanup(() => {
        // The next slide may already have set its own.
        if (target.value === value) target.value = null
      })
    },
    { immediate: true },
  )
}
