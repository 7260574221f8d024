/** Shares the talk's timer between windows, persists it, and corrects it when the system clock goes back. */
import { onScopeDispose, watch } from 'vue'
import type { Millis } from '../../sim/ui/numbers.ts'
import { parseStored, safeStorage } from '../../composables/persisted.ts'
import { STOPPED_TIMER, type Timer } from '../../core/speaker/pacing.ts'
import { sharedState } from '../../composables/slidev.ts'
import { shareValue } from '../windows/shared-value.ts'

/** An older stored timer is assumed to belong to another talk. */
export const MAX_TIMER_AGE_MS = 3 * 3_600_000

const CLOCK_CHECK_MS = 1000

/** Smaller clock adjustments are routine and ignored. */
const CLOCK_TOLERANCE_MS = 500

interface StoredTimer {
  readonly timer: Timer
  /** Epoch ms. */
  readonly savedAt: number
}

const NEVER_SAVED: StoredTimer = { timer: STOPPED_TIMER, savedAt: 0 }

/** Replaces the timer in one assignment, so watchers never see a partial update. */
export function setTimer({ status, startedAt, pausedAt }: Timer): void {
  sharedState.timer = { status, startedAt, pausedAt, slides: {} }
}

/** Restores the stored timer, then shares and saves every change until the current scope is disposed. */
export function persistTimer(deckId: string): void {
  const key = `${deckId} · chronomètre`
  const shared = shareValue(key, STOPPED_TIMER)
  onScopeDispose(shared.close)
  watch(shared.value, setTimer, { flush: 'sync' })
  const text = safeStorage.getItem(key)
  const stored = restoreTimer(text, Date.now())
  if (stored) shared.restore(stored, parseStored(NEVER_SAVED, text)!.savedAt)
  watch(
    () => ({ ...sharedState.timer, slides: {} }),
    timer => {
      const { status, startedAt, pausedAt } = shared.value.value
      const isShared = timer.status === status && timer.startedAt === startedAt && timer.pausedAt === pausedAt
      if (!isShared) shared.set(timer)
      safeStorage.setItem(key, JSON.stringify({ timer, savedAt: Date.now() } satisfies StoredTimer))
    },
  )
  watch(
    () => sharedState.timer.status === 'running',
    (isRunning, _, onCleanup) => {
      if (isRunning) onCleanup(watchForClockRewind())
    },
    { immediate: true },
  )
}

/** Returns null when the stored timer is missing, invalid or too old. */
export function restoreTimer(stored: string | null, now: number): Timer | null {
  const { timer, savedAt } = parseStored(NEVER_SAVED, stored) ?? NEVER_SAVED
  if (Math.abs(now - savedAt) > MAX_TIMER_AGE_MS) return null
  return savedAt > now ? adjustForClockRewind(timer, savedAt, savedAt - now) : timer
}

/** Moves a running timer's start back with the system clock, so that the elapsed time is unchanged. */
export function adjustForClockRewind(timer: Timer, clockBefore: number, rewindMs: Millis): Timer {
  return timer.status === 'running' && timer.startedAt <= clockBefore
    ? { ...timer, startedAt: timer.startedAt - rewindMs }
    : timer
}

/** Compares the system clock with the monotonic one. The first window to notice a rewind corrects the shared timer. */
function watchForClockRewind(): () => void {
  const readClocks = () => ({ clock: Date.now(), monotonic: performance.now(), startedAt: sharedState.timer.startedAt })
  let last = readClocks()
  const interval = setInterval(() => {
    const [before, now] = [last, readClocks()]
    const rewindMs = now.monotonic - before.monotonic - (now.clock - before.clock)
    if (rewindMs > CLOCK_TOLERANCE_MS && now.startedAt === before.startedAt)
      setTimer(adjustForClockRewind(sharedState.timer, before.clock, rewindMs))
    last = readClocks()
  }, CLOCK_CHECK_MS)
  return () => clearInterval(interval)
}
