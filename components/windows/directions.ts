/**
 * Stops Slidev from moving other windows, which the session does. Slidev stores this setting once per origin, so the
 * build gives this deck its own storage key (`scripts/build/slidev-patches.ts`).
 */
import { safeStorage } from '../../composables/persisted.ts'
import { syncDirections } from '../../composables/slidev.ts'

/** Slidev's origin-wide key. Earlier versions of this deck wrote to it, which broke sync in other decks. */
export const ORIGIN_WIDE_KEY = 'slidev-sync-directions'

/** The value those versions wrote. `presenterSend` depended on which window wrote last. */
const LEGACY_VALUE =
  /^\{"viewerSend":false,"viewerReceive":true,"presenterSend":(?:true|false),"presenterReceive":false\}$/

/** @param hasRunBefore whether the deck has run in this browser; if so, the legacy value is removed once */
export function setSyncDirections(hasRunBefore: boolean): void {
  // `isOwn` is stored with the setting. It records that this deck already uses its own key.
  const directions: typeof syncDirections.value & { isOwn?: boolean } = syncDirections.value
  // Removing the key restores Slidev's defaults.
  if (!directions.isOwn && hasRunBefore && LEGACY_VALUE.test(safeStorage.getItem(ORIGIN_WIDE_KEY) ?? ''))
    safeStorage.removeItem(ORIGIN_WIDE_KEY)
  Object.assign(directions, {
    isOwn: true,
    viewerSend: false,
    viewerReceive: false,
    presenterSend: false,
    presenterReceive: false,
  })
}
