/**
 * A persisted log of when each slide was entered, on the talk's timer. Resetting the timer starts a new log.
 *
 * A Web Lock (https://www.w3.org/TR/web-locks/) lets only one window write it, the presenter's if there is one.
 */
import { onScopeDispose, watch, type Ref } from 'vue'
import { createGlobalState } from '@vueuse/core'
import { usePersisted } from '../../composables/persisted.ts'
import { elapsedSeconds, STOPPED_TIMER, toggleTimer, type Timer, type Visit } from '../../core/speaker/pacing.ts'
import { slideAlias } from '../../composables/place.ts'
import { migrateVisits } from '../../composables/storage-migrations.ts'
import { deckId, sharedState, useNav } from '../../composables/slidev.ts'
import { setTimer, MAX_TIMER_AGE_MS } from './timer.ts'

export interface VisitLog {
  readonly visits: readonly Visit[]
  /** Start of the current rehearsal in epoch ms; null outside a rehearsal. */
  readonly rehearsal: number | null
  /** Aliases of the slides that the speakers have dropped to save time. */
  readonly skipped?: readonly string[]
  /** The state before the last timer reset or adjustment, for undo. */
  readonly before?: UndoState
}

interface UndoState extends Pick<VisitLog, 'visits' | 'rehearsal' | 'skipped'> {
  readonly timer: Timer
  /** When the timer was changed, in epoch ms. */
  readonly until: number
}

export const EMPTY_VISIT_LOG: VisitLog = { visits: [], rehearsal: null }

/**
 * Returns the log updated for the slide shown at `now` (epoch ms), or the same object if nothing changed.
 *
 * @param lastTimer the timer before this update
 */
export function recordVisit(
  visitLog: VisitLog,
  timer: Timer,
  slide: string,
  now: number,
  lastTimer: Timer = timer,
): VisitLog {
  const { visits, rehearsal, before } = visitLog
  // The timer saved in `before` is back, so this is an undo: restore its log, and make the undo itself undoable.
  if (before && timer.status !== 'stopped' && timer.startedAt === before.timer.startedAt) {
    // Saving the current timer would look like another undo, without end.
    const undoState = lastTimer.startedAt === timer.startedAt ? {} : saveUndoState(visitLog, lastTimer, now)
    return recordVisit({ ...withoutUndo(before), ...undoState }, timer, slide, now)
  }
  // A reset clears the log, and keeps the old one for undo.
  if (timer.status === 'stopped') {
    if (visits.length === 0 && rehearsal === null) return visitLog
    return lastTimer.status === 'stopped'
      ? EMPTY_VISIT_LOG
      : { ...EMPTY_VISIT_LOG, ...saveUndoState(visitLog, lastTimer, now) }
  }
  if (visits.at(-1)?.slide === slide) return visitLog
  return { ...visitLog, visits: [...visits, { slide, at: elapsedSeconds(timer, now) }] }
}

/** A timer that was never started leaves nothing to undo. */
function saveUndoState(visitLog: VisitLog, timer: Timer, now: number): Pick<VisitLog, 'before'> {
  return timer.status === 'stopped' ? {} : { before: { timer, ...withoutUndo(visitLog), until: now } }
}

const withoutUndo = ({ visits, rehearsal, skipped }: VisitLog): VisitLog => ({ visits, rehearsal, skipped })

/** One ref per window, because two refs on the same storage key would overwrite each other. */
export const useVisitLog = createGlobalState((): Ref<VisitLog> =>
  usePersisted<VisitLog>(
    `${deckId} · passages`,
    EMPTY_VISIT_LOG,
    { visits: [{ slide: '', at: 0 }], rehearsal: null },
    migrateVisits,
  ),
)

export function trackVisits(): void {
  const { currentSlideRoute, isPresenter } = useNav()
  const visitLog = useVisitLog()
  const startRecording = () =>
    watch(
      [() => ({ ...sharedState.timer }), () => slideAlias(currentSlideRoute.value)],
      ([timer, slide], [lastTimer]) => {
        visitLog.value = recordVisit(visitLog.value, timer, slide, Date.now(), lastTimer)
      },
      { immediate: true, flush: 'sync' },
    )
  runWithLock(`${deckId} · chronométreur`, isPresenter.value, startRecording)
}

export function startRehearsal(visitLog: Ref<VisitLog>, slide: string): void {
  const now = Date.now()
  // Reset the timer first, because a reset ends any rehearsal.
  setTimer(STOPPED_TIMER)
  visitLog.value = { ...visitLog.value, visits: [{ slide, at: 0 }], rehearsal: now, skipped: [] }
  setTimer(toggleTimer(STOPPED_TIMER, now))
}

/** Sets the timer and shifts past visits, so that their durations are unchanged. */
export function adjustTimer(visitLog: Ref<VisitLog>, timer: Timer): void {
  const now = Date.now()
  const shiftSeconds = elapsedSeconds(timer, now) - elapsedSeconds(sharedState.timer, now)
  const visits = visitLog.value.visits.map(({ slide, at }) => ({ slide, at: at + shiftSeconds }))
  visitLog.value = { ...visitLog.value, visits, ...saveUndoState(visitLog.value, { ...sharedState.timer }, now) }
  setTimer(timer)
}

/** The timer to restore on undo, if recent enough. Passing it to `setTimer` also restores its log. */
export function previousTimer({ before }: VisitLog, now: number): Timer | null {
  return before && Math.abs(now - before.until) < MAX_TIMER_AGE_MS ? before.timer : null
}

/** Calls `onAcquired` when this window gets the lock, and the function it returns when the lock is lost. */
export function runWithLock(name: string, steal: boolean, onAcquired: () => () => void): void {
  let isDisposed = false
  let releaseLock = () => {}
  const pendingRequest = new AbortController()
  onScopeDispose(() => {
    isDisposed = true
    releaseLock()
    pendingRequest.abort()
  })
  // Web Locks need a secure context. Without them, every window records.
  if (!navigator.locks) {
    releaseLock = onAcquired()
    return
  }

  const holdLock = () =>
    new Promise<void>(release => {
      if (isDisposed) return release()
      const stop = onAcquired()
      releaseLock = () => {
        stop()
        release()
      }
    })
  const requestLock = (options: LockOptions): Promise<void> =>
    navigator.locks.request(name, options, holdLock).catch(({ name: reason }: Error) => {
      releaseLock()
      releaseLock = () => {}
      if (isDisposed) return
      // A presenter window stole the lock: queue for it again. Any other refusal would recur at once and without end,
      // as in a page that WebKit is closing.
      if (reason === 'AbortError') return requestLock({ signal: pendingRequest.signal })
      // A browser that blocks storage refuses locks too.
      if (reason === 'SecurityError') releaseLock = onAcquired()
    })
  void requestLock(steal ? { steal: true } : { signal: pendingRequest.signal })
}
