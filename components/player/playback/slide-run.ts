/** The run of a slide, as `useRun` returns it and the replay player reads it. */
import type { ComputedRef, Ref } from 'vue'
import type { PlaybackController } from './usePlaybackController.ts'

export interface SlideRun<V> extends PlaybackController<V> {
  /** World id. Undefined for an unknown scenario. */
  readonly world: string | undefined
  /** Empty between cues, and once a user action has branched off the scenario. */
  readonly caption: ComputedRef<string>
  /** The slide's current click, which is the index of the cue shown or being played to. */
  readonly step: Ref<number>
  /** Whether the simulation may animate and accept user actions. */
  readonly live: ComputedRef<boolean>
  /** Whether the slide is being viewed. Unlike `live`, also true for a `still` slide. */
  readonly isViewed: ComputedRef<boolean>
  readonly revert: () => void
  readonly restartStep: () => void
  /** Resumes a paused click. */
  readonly finishStep: () => void
  readonly skipToCue: () => void
}
