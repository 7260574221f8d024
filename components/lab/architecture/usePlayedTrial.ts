/** Plays the chosen failure, then whatever the visitor breaks or repairs by hand. */
import { computed, shallowRef, watch } from 'vue'
import { useClock } from '../../../composables/useClock.ts'
import type { Outcome } from '../../../sim/ui/catalogue.ts'
import { MINUTE, SECOND } from '../../../sim/ui/numbers.ts'
import type { TimedAction } from '../../../sim/ui/run.ts'
import { horizonOf } from '../../article/comparison/lanes.ts'
import { useTrialFrame, type PlayedTrial } from '../../article/comparison/trials.ts'
import { outageOf } from '../../figure/chart/failure-cells.ts'

const PLAY_MS = 7_000
/** Long enough for a pod to be evicted and replaced. */
const SPAN_AFTER_ACTION = 8 * MINUTE

/** @param outcome undefined while it is being measured, or if no failure is chosen */
export function usePlayedTrial(trial: () => PlayedTrial, outcome: () => Outcome | undefined) {
  const actions = shallowRef<readonly TimedAction[]>([])
  /** The share of the span that has passed. It speeds up: automatic recoveries take seconds, manual ones minutes. */
  const clock = useClock(() => 1, { advance: (share, elapsedMs) => (Math.sqrt(share) + elapsedMs / PLAY_MS) ** 2 })
  const span = computed(() => {
    const measured = outcome()
    if (actions.value.length > 0) return SPAN_AFTER_ACTION
    return measured ? horizonOf([measured]) : 0
  })
  /** Since the visitor's last action, or else the failure, in whole seconds of µs. */
  const elapsed = computed(() => Math.round((clock.position.value * span.value) / SECOND) * SECOND)
  const time = () => (actions.value.at(-1)?.at ?? 0) + elapsed.value

  const { frame: latestFrame, error } = useTrialFrame(() => ({ ...trial(), actions: actions.value }), time)
  /** The previous picture stays until the next one is ready. */
  const frame = computed<typeof latestFrame.value>(previous => latestFrame.value ?? previous ?? null)

  let pauseAt = Infinity

  function replay(): void {
    actions.value = []
    clock.isPaused.value = false
    const measured = outcome()
    if (!measured) return clock.seek(0)
    const isRepaired = measured.manual && outageOf(measured) < Infinity
    pauseAt = isRepaired ? (trial().durations.decision - SECOND) / span.value : Infinity
    clock.restart()
    pauseBeforeRepair()
  }

  /** The picture stops on the outage that the cause explains. Playing on shows the person's repair. */
  function pauseBeforeRepair(): void {
    if (clock.position.value < pauseAt) return
    clock.seek(pauseAt)
    pauseAt = Infinity
  }

  function act(action: TimedAction['action']): void {
    // A second later, so that it always follows the failure.
    actions.value = [...actions.value, { at: time() + SECOND, id: String(actions.value.length), action }]
    pauseAt = Infinity
    clock.restart()
  }

  watch(clock.position, () => clock.isPlaying.value && pauseBeforeRepair())
  watch([trial, outcome], replay, { immediate: true })
  return { ...clock, frame, error, span, elapsed, isByHand: computed(() => actions.value.length > 0), replay, act }
}

export type Playing = ReturnType<typeof usePlayedTrial>
