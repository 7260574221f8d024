/** Starts the timer for a speaker who has only a clicker in hand. */
import { watch } from 'vue'
import { sharedState, useNav } from '../../composables/slidev.ts'
import { isApplyingEdit } from '../windows/edit-state.ts'
import { useSession } from '../windows/session.ts'
import { usePlan } from './plan.ts'
import { setTimer } from './timer.ts'

/**
 * Runs until the current scope is disposed. A timer that is paused or set for later is left alone.
 *
 * @param initialSlideNo where the window opened. This module loads after the first press, which may have left the cover
 */
export function startTimerAfterCover(initialSlideNo: number, hasTimer: () => boolean): void {
  const plan = usePlan()
  const session = useSession()
  watch(
    useNav().currentSlideNo,
    (no, previousNo = initialSlideNo) => {
      if (previousNo !== 1 || no === 1 || sharedState.timer.status !== 'stopped' || !hasTimer()) return
      // A window that has just opened on the cover moves to where the other one is.
      if (!session.value?.hasSeenMove()) return
      // Slidev passes through the cover when an edit removes the slide on screen.
      if (isApplyingEdit.value) return
      // On a mirrored screen, no presenter's window is open to lead.
      const isDriving = session.value.isLeading.value || !session.value.hasPresenter.value
      if (!isDriving || plan.value[no - 1].chapter.appendix) return
      // The cover's words have been said by now.
      setTimer({ status: 'running', startedAt: Date.now() - 1000 * plan.value[0].seconds, pausedAt: 0 })
    },
    { immediate: true },
  )
}
