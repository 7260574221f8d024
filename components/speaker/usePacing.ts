/** The talk's countdown timer, its controls, how late or early the speaker is, and the slides to skip. */
import { computed, shallowRef } from 'vue'
import { useIntervalFn } from '@vueuse/core'
import {
  elapsedSeconds,
  computePacing,
  MIN_OVERRUN_SECONDS,
  secondsOf,
  withElapsed,
  STOPPED_TIMER,
  toggleTimer,
  type Timer,
} from '../../core/speaker/pacing.ts'
import { sharedState, useNav } from '../../composables/slidev.ts'
import { setTimer } from './timer.ts'
import { usePlaceInTalk } from './useJump.ts'
import { adjustTimer, previousTimer, useVisitLog } from './visits.ts'
import { timerTextOfSeconds } from '../../sim/ui/numbers.ts'
import { slidesToDrop } from '../../core/speaker/cut.ts'
import { marginOfPlan, usePlan } from './plan.ts'

const REFRESH_MS = 500

const timeFormat = new Intl.DateTimeFormat('fr-FR', { timeStyle: 'short' })

export function usePacing() {
  const plan = usePlan()
  const visitLog = useVisitLog()
  const { currentSlideNo, slides } = useNav()
  // A question in the appendix uses up the talk's time, and leaves its place unchanged.
  const place = usePlaceInTalk()
  const now = shallowRef(Date.now())
  useIntervalFn(() => {
    now.value = Date.now()
  }, REFRESH_MS)

  const status = computed(() => sharedState.timer.status)
  // The timer may have started since `now` was refreshed.
  const elapsed = computed(() => elapsedSeconds(sharedState.timer, Math.max(now.value, sharedState.timer.startedAt)))
  const skipped = computed(() => visitLog.value.skipped ?? [])
  const margin = computed(() => marginOfPlan(plan.value))
  const pacing = computed(() => {
    const { no, clicks: current } = place.value
    const total = slides.value[no - 1]?.meta.slide.frontmatter.clicks ?? 0
    const progress = { skipped: skipped.value, clicks: { current, total }, marginSeconds: margin.value }
    return computePacing(plan.value, no, elapsed.value, visitLog.value.visits, progress)
  })
  const total = computed(() => secondsOf(plan.value) + margin.value)

  const upcomingSkips = computed(() =>
    plan.value.filter(({ no, alias }) => no > place.value.no && skipped.value.includes(alias)),
  )
  const proposedSkips = computed(() => {
    const overrunSeconds = pacing.value.projectedEndSeconds - total.value
    if (status.value === 'stopped' || overrunSeconds < MIN_OVERRUN_SECONDS) return []
    const kept = plan.value.filter(({ alias }) => !skipped.value.includes(alias))
    return slidesToDrop(kept, overrunSeconds, kept.filter(({ no }) => no <= place.value.no).length)
  })
  function setSkipped(aliases: readonly string[]): void {
    visitLog.value = { ...visitLog.value, skipped: aliases }
  }

  const formatRemaining = (timer: Timer) =>
    timerTextOfSeconds(Math.ceil(total.value - elapsedSeconds(timer, Math.max(now.value, timer.startedAt))))
  const undoTimer = computed(() => previousTimer(visitLog.value, now.value))
  /** The scheduled start in epoch ms, while it is still in the future. */
  const startsAt = computed(() => {
    const { startedAt } = sharedState.timer
    return status.value === 'running' && startedAt > now.value + REFRESH_MS ? startedAt : null
  })

  const paceLabel = computed(() => {
    const { lateSeconds, marginLeftSeconds } = pacing.value
    if (status.value === 'stopped') return 'Cadence'
    if (startsAt.value !== null) return `début à ${timeFormat.format(startsAt.value)}`
    if (Math.abs(lateSeconds) < 1)
      return marginLeftSeconds < 1 ? 'à l’heure' : `à l’heure, marge ${timerTextOfSeconds(marginLeftSeconds)}`
    return `${lateSeconds > 0 ? 'retard' : 'avance'} ${timerTextOfSeconds(Math.abs(lateSeconds))}`
  })
  const paceClass = computed(() => {
    const { lateSeconds } = pacing.value
    return status.value === 'stopped' || Math.abs(lateSeconds) < 1 ? 'on-time' : lateSeconds > 0 ? 'late' : 'early'
  })

  return {
    plan,
    visitLog,
    currentSlideNo,
    status,
    elapsed,
    pacing,
    paceLabel,
    paceClass,
    remaining: computed(() => formatRemaining(sharedState.timer)),
    /** The remaining time that `undo` would restore; null when there is nothing to undo. */
    remainingAfterUndo: computed(() => undoTimer.value && formatRemaining(undoTimer.value)),
    /** The slides that `shorten` would skip. Empty when the talk will end on time, or when nothing can go. */
    proposedSkips,
    upcomingSkips,
    shorten() {
      setSkipped([...skipped.value, ...proposedSkips.value.map(({ alias }) => alias)])
    },
    /** Slides that were already passed over stay skipped, so that the plan and the notes remain true. */
    restoreSkips() {
      setSkipped(skipped.value.filter(alias => !upcomingSkips.value.some(slide => slide.alias === alias)))
    },
    toggle() {
      setTimer(toggleTimer(sharedState.timer, Date.now()))
    },
    reset() {
      setTimer(STOPPED_TIMER)
    },
    undo() {
      if (undoTimer.value) setTimer(undoTimer.value)
    },
    setRemaining(seconds: number) {
      adjustTimer(visitLog, withElapsed(total.value - seconds, sharedState.timer, Date.now()))
    },
    /** @param at when the talk started or will start, in epoch ms */
    setStart(at: number) {
      adjustTimer(visitLog, { status: 'running', startedAt: at, pausedAt: 0 })
    },
    /** Length of the talk with its margin, s. */
    total,
  }
}
