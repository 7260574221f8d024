/**
 * The clock of steady flows, such as heartbeats and requests, which go on while a run rests at its cue. It is the wall
 * clock, so two windows show the same motion without exchanging anything, and it never touches the run.
 */
import { inject, provide, shallowRef, watch, type InjectionKey, type Ref } from 'vue'

/** Milliseconds. Null in a still picture. */
export type FlowClock = Readonly<Ref<number | null>>

export const FLOW_CLOCK: InjectionKey<FlowClock> = Symbol('flow clock')
const STILL: FlowClock = shallowRef(null)
/** About 30 steps a second on any screen: enough for slow shapes, which two windows repaint for a whole talk. */
const MIN_STEP_MS = 28

/** It changes on every frame: read it only in the small component that moves. */
export const useFlowClock = (): FlowClock => inject(FLOW_CLOCK, STILL)

export function provideFlowClock(isRunning: () => boolean): void {
  const now = shallowRef<number | null>(null)
  watch(
    isRunning,
    (runs, _, onCleanup) => {
      now.value = null
      if (!runs) return
      let frameId = 0
      const tick = () => {
        if (now.value === null || Math.abs(Date.now() - now.value) >= MIN_STEP_MS) now.value = Date.now()
        frameId = requestAnimationFrame(tick)
      }
      tick()
      onCleanup(() => cancelAnimationFrame(frameId))
    },
    { immediate: true },
  )
  provide(FLOW_CLOCK, now)
}
