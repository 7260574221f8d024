/** The page's side of `npm run dev -- --remote`. The server's is `scripts/build/remote-access.ts`. */
import type { Router } from 'vue-router'
import { promiseTimeout } from '@vueuse/core'
import { newId } from '../components/windows/ids.ts'
import { setNotice } from '../composables/notices.ts'
import { configs, showEditor } from '../composables/slidev.ts'
import { ACCESS_PATH } from '../core/relay-event.ts'
import { SPEAKER_HOSTS } from '../core/site-pages.ts'

const DISCONNECTED = 'Déconnecté\u00A0: la salle ne suit plus cet appareil. Continuez au clavier de l’ordinateur.'
const PING_INTERVAL_MS = 2000
const PING_TIMEOUT_MS = 3000

export async function setUpRemoteDevice(router: Router): Promise<void> {
  if (SPEAKER_HOSTS.includes(location.hostname)) return
  const access = fetch(ACCESS_PATH).then(response => response.json() as Promise<boolean>)
  router.beforeEach(async ({ matched, params, query }) => {
    // Slidev puts its password guard on each page that is not for the audience.
    if (!matched.some(route => route.beforeEnter) || (await access)) return
    const wasRefused = new URLSearchParams(location.search).has('password')
    const password = wasRefused
      ? prompt('Mot de passe refusé. Réessayez\u00A0:')
      : (query.password ?? prompt('Mot de passe\u00A0:'))
    if (!password) return `/${params.no ?? 1}`
    location.search = `password=${encodeURIComponent(String(password))}`
    return false
  })
  if (await access) return void warnWhileDisconnected()
  // While this differs from the address's password, Slidev offers no presenter view and, through a patch, no editor.
  Object.assign(configs, { remote: newId() })
  showEditor.value = false
}

/**
 * A phone that leaves the Wi-Fi keeps its socket open for minutes. Once it has closed, Vite reloads the page when it
 * can.
 */
async function warnWhileDisconnected(): Promise<void> {
  let isSocketClosed = false
  import.meta.hot?.on('vite:ws:disconnect', () => {
    isSocketClosed = true
    setNotice(DISCONNECTED, { isShown: true })
  })
  while (!isSocketClosed) {
    const answer = await fetch(ACCESS_PATH, { signal: AbortSignal.timeout(PING_TIMEOUT_MS) }).catch(() => null)
    setNotice(DISCONNECTED, { isShown: isSocketClosed || !answer })
    await promiseTimeout(PING_INTERVAL_MS)
  }
}
