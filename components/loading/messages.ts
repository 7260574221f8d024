/** Says that a load has failed: on the page itself, and to the presenter if it is the projector's. */
import { watch } from 'vue'
import type { Router } from 'vue-router'
import { whenever } from '@vueuse/core'
import { setNotice } from '../../composables/notices.ts'
import { isPublished } from '../../composables/place.ts'
import { deckId } from '../../composables/slidev.ts'
import { openChannel } from '../windows/channel.ts'
import { useSession } from '../windows/session.ts'
import { loadProblem, type LoadProblem } from './recovery.ts'
import './banner.css'

const RESTART_COMMAND = 'npm start -- --no-build'

const MESSAGES = {
  waiting: 'Chargement interrompu : il reprendra tout seul au retour de la connexion.',
  stuck: 'Chargement interrompu : rechargez la page pour voir ce qui manque.',
  replaced: 'Le site a été mis à jour : rechargez la page pour voir ce qui manque.',
}

export function showLoadProblems(router: Router): void {
  // Outside the application, which may be waiting for the script that has failed.
  const banner = Object.assign(document.createElement('p'), { className: 'load-status' })
  banner.setAttribute('role', 'alert')
  watch(loadProblem, problem => {
    if (problem) document.body.appendChild(banner).textContent = MESSAGES[problem]
    else banner.remove()
  })
  whenever(useSession(), () => tellPresenter(() => router.currentRoute.value.name === 'play'), { once: true })
}

function tellPresenter(isProjector: () => boolean): void {
  const remedies: Record<LoadProblem, string> = {
    waiting: `${isPublished(location) ? 'rétablissez le réseau' : `relancez « ${RESTART_COMMAND} »`}, sans recharger la page. Sinon, passez au PDF.`,
    stuck: 'cliquez dedans, rechargez-la, puis tapez F.',
    replaced: 'le site a changé. Rechargez les deux fenêtres, puis tapez F.',
  }
  const channel = openChannel(`${deckId} · projector's loading`)
  function publish(problem: LoadProblem | null): void {
    // A forgotten tab is not what the room sees.
    if (problem && document.hidden) return
    if (isProjector()) channel.postMessage({ kind: 'status', problem })
  }
  watch(loadProblem, publish)
  window.addEventListener('pagehide', () => loadProblem.value && publish(null))
  channel.addEventListener('message', ({ data }) => {
    if (data.kind === 'hello') return loadProblem.value && publish(loadProblem.value)
    for (const [problem, remedy] of Object.entries(remedies))
      setNotice(`La fenêtre du public ne peut pas tout afficher : ${remedy}`, { isShown: problem === data.problem })
  })
  channel.postMessage({ kind: 'hello' })
}
