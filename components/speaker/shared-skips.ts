/** Gives every device the slides that « Raccourcir » has dropped. Within one browser, storage does that. */
import { onScopeDispose, watch } from 'vue'
import { deckId } from '../../composables/slidev.ts'
import { shareValue } from '../windows/shared-value.ts'
import { useVisitLog } from './visits.ts'

/** Runs until the current scope is disposed. */
export function shareSkippedSlides(): void {
  const visitLog = useVisitLog()
  const ownSkips = () => [...(visitLog.value.skipped ?? [])]
  const shared = shareValue(`${deckId} · skipped slides`, ownSkips())
  const isShared = () => ownSkips().join() === shared.value.value.join()
  onScopeDispose(shared.close)
  watch(shared.value, skipped => {
    if (!isShared()) visitLog.value = { ...visitLog.value, skipped }
  })
  watch(
    () => ownSkips().join(),
    () => {
      if (!isShared()) shared.set(ownSkips())
    },
  )
}
