/** Plays an animation whose position goes from 0 to an end. At rest it is on the end, which is its still picture. */
import { computed, ref } from 'vue'
import { useIntervalFn, usePreferredReducedMotion, useRafFn } from '@vueuse/core'

/** One whole step at each interval, or the next position at each animation frame. */
type Pace = { readonly stepMs: number } | { readonly advance: (position: number, elapsedMs: number) => number }

export function useClock(end: () => number, pace: Pace) {
  const position = ref(end())
  const isPaused = ref(false)
  const motion = usePreferredReducedMotion()
  const prefersStill = () => motion.value === 'reduce'
  const { isActive, pause, resume } =
    'stepMs' in pace
      ? useIntervalFn(() => moveTo(position.value + 1), pace.stepMs, { immediate: false })
      : useRafFn(({ delta }) => moveTo(pace.advance(position.value, delta)), { immediate: false })

  function moveTo(next: number): void {
    if (next < end()) position.value = next
    else finish()
  }

  function seek(target: number): void {
    pause()
    position.value = target
  }

  function finish(): void {
    seek(end())
  }

  function play(): void {
    if (position.value >= end()) position.value = 0
    isPaused.value = false
    resume()
  }

  function toggle(): void {
    if (!isActive.value) return play()
    isPaused.value = true
    pause()
  }

  /** For an animation that nobody asked to play: with reduced motion, it shows its end. */
  function restart(): void {
    finish()
    if (!prefersStill()) play()
  }

  return {
    /** Setting it pauses. */
    position: computed({ get: () => position.value, set: seek }),
    isPlaying: isActive,
    /** Stopped by « Pause », rather than at rest. */
    isPaused,
    prefersStill,
    seek,
    finish,
    play,
    restart,
    toggle,
  }
}
