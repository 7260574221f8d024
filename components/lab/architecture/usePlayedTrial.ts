/** Plays the chosen failure, then whatever the visitor breaks or repairs by hand. */
import { computed, shallowRef, watch } from 'vue'
import { useClock } from '../../../composables/useClock.ts'
import type { Outcome } from '../../../sim/ui/catalogue.ts'
import { MINUTE, SECOND } from '../../../sim/ui/numbers.ts'
import { horizonOf } from '../../article/comparison/lanes.ts'
import { useTrialFrame, type PlayedTrial } from '../../article/comparison/trials.ts'
import { outageOf } from '../../figure/chart/failure-cells.ts'
import { useRenderer } from '../../player/worlds.ts'
import type { TrialFrame } from '../../article/comparison/failure-worker.ts'
import { shownTimeOf, timeAfter } from './pace.ts'

/** Long enough for a pod to be evicted and replaced. The start of a VM comes on top. */
const SPAN_AFTER_ACTION = 8 * MINUTE
/** The kubelets, then the customers, each wait for their DNS cache. */
const DNS_WAIT = 10 * MINUTE

/** @param outcome undefined while it is being measured, or if no failure is chosen */
export function usePlayedTrial(trial: () => PlayedTrial, outcome: () => Outcome | undefined) {
  const actions = computed(() => trial().actions ?? [])
  /** The share of the span that has passed. */
  const clock = useClock(() => 1, { advance })
  const votes = shallowRef<TrialFrame['votes']>([])
  const span = computed(() => {
    const measured = outcome()
    if (actions.value.length > 0) return spanAfterAction(trial())
    return measured ? horizonOf([measured]) : 0
  })
  /** Since the visitor's last action, or else the failure, µs. */
  const elapsed = computed(() => shownTimeOf(Math.round(clock.position.value * span.value), votes.value))
  const time = () => (actions.value.at(-1)?.at ?? 0) + elapsed.value

  let pauseAt = Infinity
  // At once, or the first frame of a new trial would be asked for at the previous one's time.
  watch([trial, outcome], replay, { immediate: true, flush: 'sync' })

  const { frame: latestFrame, error } = useTrialFrame(trial, time)
  /** The previous picture stays until the next one is ready. */
  const frame = computed<typeof latestFrame.value>(previous => latestFrame.value ?? previous ?? null)
  const renderer = useRenderer(
    () => frame.value?.world,
    () => (error.value = 'Le dessin n’a pas pu être chargé.'),
  )

  /** Waits for the first picture, so that a slow device misses nothing. */
  function advance(share: number, elapsedMs: number): number {
    if (!latestFrame.value) return share
    return timeAfter(Math.round(share * span.value), elapsedMs, span.value, votes.value) / span.value
  }

  function replay(): void {
    clock.isPaused.value = false
    pauseAt = Infinity
    if (actions.value.length > 0) return clock.restart()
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

  watch(latestFrame, latest => (votes.value = latest?.votes ?? []))
  watch(clock.position, () => clock.isPlaying.value && pauseBeforeRepair())
  return { ...clock, frame, renderer, error, span, elapsed, isByHand: computed(() => actions.value.length > 0), replay }
}

function spanAfterAction({ architecture, durations }: PlayedTrial): number {
  const usesDns = typeof architecture !== 'string' && architecture.entryPoint === 'dns'
  return SPAN_AFTER_ACTION + durations.vmStart + (usesDns ? DNS_WAIT : 0)
}

export type Playing = ReturnType<typeof usePlayedTrial>
