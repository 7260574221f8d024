/**
 * The API's status, and the side on which it stands. It reads as that of the site above it, so a story puts it under a
 * site that reaches the API. It does not move after a user's action: it names the other side instead.
 */
import { computed } from 'vue'
import type { PlatformView } from '../../../sim/ui/platform.ts'
import { stableComputed } from '../stable.ts'
import { useHasUserActed } from '../user-acted.ts'
import { shownApiStatusOf } from './api-outage.ts'

export type Side = 'left' | 'right'

export function useApiStatus(view: () => PlatformView, usualSide: () => Side) {
  const hasUserActed = useHasUserActed()
  /** Undefined unless exactly one of the two sides reaches the API. */
  const reaching = stableComputed((): { side: Side; site: string } | undefined => {
    const [a, b] = view().sites
    if (!b || a.reachesApi === b.reachesApi) return undefined
    return a.reachesApi ? { side: 'left', site: a.name } : { side: 'right', site: b.name }
  })
  const side = computed<Side>(before => (hasUserActed.value ? before : reaching.value?.side) ?? usualSide())
  const status = stableComputed(() => {
    const shown = shownApiStatusOf(view())
    const isElsewhere = reaching.value && reaching.value.side !== side.value
    return { ...shown, text: isElsewhere ? `${shown.text} côté ${reaching.value!.site}` : shown.text }
  })
  return { side, status }
}
