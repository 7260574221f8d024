/**
 * Describes a simulation's latest major event, for when there is no scripted caption: between two captioned times
 * (cues), or after a user action has left the script (a branch).
 */
import { computed, ref, watch } from 'vue'
import type { Ref } from 'vue'
import { refThrottled } from '@vueuse/core'
import type { PlaybackController } from '../../composables/run/usePlaybackController.ts'

/** Time needed to read a sentence. */
const THROTTLE_MS = 1_200
/** In simulated time. */
const MAX_EVENT_AGE_MICROS = 10_000_000
const MAX_EVENTS_SEARCHED = 24
const HIGHEST_IMPORTANCE = 3

export function useLatestEvent(
  controller: PlaybackController<unknown>,
  isCaptionAreaFree: () => boolean,
  minImportance = HIGHEST_IMPORTANCE,
): Readonly<Ref<string>> {
  const latest = ref('')
  const throttledPlayhead = refThrottled(
    // Constant while disabled, so that no timer starts.
    computed(() => (isCaptionAreaFree() ? controller.frame.value?.at : 0)),
    THROTTLE_MS,
    true,
  )
  // A computed would search again on every frame.
  watch(
    [throttledPlayhead, () => controller.playback.value?.version, isCaptionAreaFree],
    () => {
      latest.value = ''
      const at = controller.frame.value?.at ?? 0
      if (!isCaptionAreaFree()) return
      // Events up to the last cue belong to its caption.
      const lastCueAt = controller.run().cues.findLast(cue => cue.at < at)?.at ?? 0
      const since = Math.max(0, at - MAX_EVENT_AGE_MICROS, controller.branch.value ? 0 : lastCueAt)
      const events = controller.narrate(since, at, MAX_EVENTS_SEARCHED)
      latest.value = events.findLast(({ importance }) => importance >= minImportance)?.text ?? ''
    },
    { immediate: true },
  )
  return latest
}
