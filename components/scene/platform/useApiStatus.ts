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

export function useApiStatus(source: () => { readonly view: PlatformView; readonly usualSide?: Side }) {
  const hasUserActed = useHasUserActed()
  const side = computed<Side>(before => {
    const { view, usualSide = 'left' } = source()
    return (hasUserActed.value ? before : onlySideWithApi(view)) ?? usualSide
  })
  const status = stableComputed(() => {
    const { view } = source()
    const shown = shownApiStatusOf(view)
    if ((onlySideWithApi(view) ?? side.value) === side.value) return shown
    return { ...shown, text: `${shown.text} côté ${view.sites.find(site => site.reachesApi)!.name}` }
  })
  return { side, status }
}

function onlySideWithApi({ sites: [a, b] }: PlatformView): Side | undefined {
  if (!b || a.reachesApi === b.reachesApi) return undefined
  return a.reachesApi ? 'left' : 'right'
}
