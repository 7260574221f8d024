/** Keeps the card of a run up to date. The forecast and the search for a repair run in short slices, between frames. */
import { computed, onScopeDispose, shallowRef, watch, type ComputedRef } from 'vue'
import { clamp } from '@vueuse/core'
import type { Micros } from '../../../sim/ui/numbers.ts'
import { actionTimeOf, engineAt, type Frame, type Run } from '../../../sim/ui/run.ts'
import type { AnyRenderer } from '../../scene/renderer.ts'
import { actionsUntil, faultsOf } from '../intervention.ts'
import { cardOf, COST_LIFETIME_MICROS, isCostUnsteady, type Card, type Findings } from './card.ts'
import { forecastOf, isFresh, needsRepair } from './forecast.ts'
import { earlierLossOf, withoutPastLosses } from './past-losses.ts'
import { costOf, findRepair, retryRepair, type Recommendation } from './repair.ts'
import { resultOf } from './result-of.ts'
import type { Repair } from './steps.ts'

/** A slice takes half a frame: half of the time that the page has just kept for itself, within these bounds. */
const MIN_SLICE_MS = 8
const MAX_SLICE_MS = 25
const HURRIED_HOLD_MICROS = 10_000_000
const MIN_RETRY_MICROS = 2_000_000

interface Shown {
  readonly renderer: AnyRenderer
  readonly run: Run
  readonly frame: Frame
}

interface LiveCard {
  readonly card: ComputedRef<Card | null>
  /**
   * Answers a press on the card's button with the repair to apply. The search lags behind the picture, so a repair
   * that was announced without loss is tried again. If it now loses writes, the card warns and the answer is empty.
   */
  readonly confirmRepair: () => Repair
}

/** @param shownOf returns null while there is no card to show */
export function useCard(shownOf: () => Shown | null): LiveCard {
  const shown = computed(() => {
    const given = shownOf()
    return given && { ...given, renderer: withoutPastLosses(given.renderer, given.run, given.frame.at) }
  })
  const findings = shallowRef<Findings>({})
  /** Whether the forecast is hurried, or predates a client's request. It is shown until it is replaced. */
  let isOutdated = false
  let retryAt = 0
  /** What the picture said was at stake when the repair was last searched for. */
  let searchedStakes = ''
  let work: Generator<void, void> | null = null
  let timer: ReturnType<typeof setTimeout> | undefined

  function* updateForecast({ renderer, run, frame: { view, at } }: Shown) {
    // A short look is enough to say « Attendez », but not to turn green.
    const isHurried = !findings.value.forecast && renderer.verdictOf(view, at).tone !== 'good'
    const forecast = yield* forecastOf(renderer, engineAt(run, at), isHurried ? HURRIED_HOLD_MICROS : Infinity)
    findings.value = { ...findings.value, forecast }
    isOutdated = forecast.troubledUntil === Infinity
    retryAt = 0
  }

  function* updateRepair(current: Shown) {
    const { renderer, run, frame } = current
    const [origin, faults] = [engineAt(run, frame.at), faultsOf(run, frame.at)]
    const earlierLoss = earlierLossOf(renderer, run, frame.at)
    recommend(yield* findRepair(renderer, origin, findings.value.forecast!, faults, earlierLoss), current)
  }

  function recommend(recommendation: Recommendation | null, searched: Shown): void {
    const { frame } = searched
    searchedStakes = stakesOf(searched)
    const peakAt = recommendation?.isPeak ? frame.at : findings.value.peakAt
    findings.value = { ...findings.value, recommendation, searchedAt: frame.at, peakAt }
    retryAt = frame.at + lifetimeOf(findings.value, searched)
  }

  function confirmRepair(): Repair {
    const { forecast, recommendation } = findings.value
    if (!shown.value || !forecast || !recommendation) return []
    const isLossAnnounced = costOf(recommendation) > 0
    if (isLossAnnounced) return recommendation.repair
    const { renderer, run, frame } = shown.value
    const origin = engineAt(run, actionTimeOf(run, frame.at))
    const earlierLoss = earlierLossOf(renderer, run, frame.at)
    const retried = resultOf(retryRepair(renderer, origin, forecast, recommendation.repair, earlierLoss))
    const losesWrites = retried !== null && costOf(retried) > 0
    if (!losesWrites) return recommendation.repair
    // A search that is under way started before the press, and would take the warning back.
    work = null
    recommend(retried, shown.value)
    return []
  }

  function nextWork(): Generator<void, void> | null {
    if (!shown.value) return null
    const { forecast } = findings.value
    const { view, at } = shown.value.frame
    if (!forecast || isOutdated || !isFresh(forecast, at)) return updateForecast(shown.value)
    if (!needsRepair(forecast, shown.value.renderer.verdictOf(view, at), at)) return null
    return at >= retryAt || stakesOf(shown.value) !== searchedStakes ? updateRepair(shown.value) : null
  }

  function scheduleSlice(): void {
    const scheduledAt = performance.now()
    timer = setTimeout(() => {
      const now = performance.now()
      const end = now + clamp((now - scheduledAt) / 2, MIN_SLICE_MS, MAX_SLICE_MS)
      while (work && performance.now() < end) if (work.next().done) work = nextWork()
      timer = undefined
      if (work) scheduleSlice()
    })
  }

  watch(
    shown,
    (current, previous) => {
      const change = changeBetween(previous, current)
      if (change !== 'time') work = null
      if (change === 'request') isOutdated = true
      if (change === 'other') findings.value = {}
      work ??= nextWork()
      if (work && timer === undefined) scheduleSlice()
    },
    { immediate: true },
  )
  onScopeDispose(() => clearTimeout(timer))

  const card = computed(
    () => shown.value && cardOf(shown.value.renderer, shown.value.run, shown.value.frame, findings.value),
  )
  return { card, confirmRepair }
}

/** A repair may stop working as the outage goes on, so it is tried again whenever the outage has doubled in age. */
function lifetimeOf(findings: Findings, shown: Shown): Micros {
  const { recommendation } = findings
  if (recommendation?.lostCount || isCostUnsteady(findings, shown.frame.at)) return COST_LIFETIME_MICROS
  const isWait = recommendation?.repair.length === 0
  if (isWait || shown.renderer.hasUncopiedWrites?.(shown.frame.view)) return MIN_RETRY_MICROS
  const outageAge = shown.frame.at - (appliedActionsOf(shown).at(-1)?.at ?? 0)
  return Math.max(MIN_RETRY_MICROS, outageAge)
}

/** A failover that happens meanwhile changes what a repair costs. */
const stakesOf = ({ renderer, frame: { view, at } }: Shown) =>
  `${renderer.lossOf(view).count} ${renderer.verdictOf(view, at).isSplit}`

const appliedActionsOf = ({ run, frame }: Shown) => actionsUntil(run, frame.at)

/** Whether only the time has changed, a client has also sent a request, or anything else has happened. */
function changeBetween(previous: Shown | null | undefined, current: Shown | null): 'time' | 'request' | 'other' {
  if (!current || previous?.run.scenario !== current.run.scenario) return 'other'
  const [before, now] = [appliedActionsOf(previous), appliedActionsOf(current)]
  if (previous.run === current.run && before.length === now.length) return 'time'
  return now.length === before.length + 1 && now.at(-1)!.kind === 'client' ? 'request' : 'other'
}
