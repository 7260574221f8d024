/** The page's side of `npm run dev -- --remote`. The server's is `scripts/build/remote-access.ts`. */
import { promiseTimeout } from '@vueuse/core'
import { setNotice } from '../composables/notices.ts'
import { SPEAKER_HOSTS } from '../core/site-pages.ts'

const DISCONNECTED = 'Déconnecté\u00A0: la salle ne suit plus cet appareil. Continuez au clavier de l’ordinateur.'
const PING_INTERVAL_MS = 2000
const PING_TIMEOUT_MS = 3000
/** Vite answers such a request with no content. */
const PING_HEADERS = { accept: 'text/x-vite-ping' }

/**
 * A phone that leaves the Wi-Fi keeps its socket open for minutes. Once it has closed, Vite reloads the page when it
 * can.
 */
export async function warnWhileDisconnected(): Promise<void> {
  if (SPEAKER_HOSTS.includes(location.hostname)) return
  let isSocketClosed = false
  import.meta.hot?.on('vite:ws:disconnect', () => {
    isSocketClosed = true
    setNotice(DISCONNECTED, { isShown: true })
  })
  while (!isSocketClosed) {
    const signal = AbortSignal.timeout(PING_TIMEOUT_MS)
    const answer = await fetch(import.meta.env.BASE_URL, { headers: PING_HEADERS, signal }).catch(() => null)
    setNotice(DISCONNECTED, { isShown: isSocketClosed || !answer?.ok })
    await promiseTimeout(PING_INTERVAL_MS)
  }
}
