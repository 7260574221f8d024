/** What a window may do on the development server, which other devices reach with `--remote`. */
import { useRouter } from '../../composables/router.ts'
import { SPEAKER_HOSTS } from '../../core/site-pages.ts'

/** Same rule as Slidev: a viewer on another device follows the talk, and changes nothing in other windows. */
export function isAudienceDevice(): boolean {
  if (!import.meta.hot || SPEAKER_HOSTS.includes(location.hostname)) return false
  return useRouter().currentRoute.value.name !== 'presenter'
}
