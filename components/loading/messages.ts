/** Says that a load has failed: on the page itself, and to the presenter if it is the projector's. */
import { createApp, watch } from 'vue'
import type { Router } from 'vue-router'
import { whenever } from '@vueuse/core'
import { setNotice } from '../../composables/notices.ts'
import { isPublished } from '../../composables/place.ts'
import { deckId } from '../../composables/slidev.ts'
import { openChannel } from '../windows/channel.ts'
import { useSession } from '../windows/session.ts'
import LoadStatus from './LoadStatus.vue'
import { loadProblem, type LoadProblem } from './recovery.ts'

/** The banner is an application of its own, because the script that has failed may be the page's. */
export function showLoadProblems(router: Router): void {
  whenever(loadProblem, () => createApp(LoadStatus).mount(document.body.appendChild(document.createElement('div'))), {
    once: true,
  })
  whenever(useSession(), () => tellPresenter(() => router.currentRoute.value.name === 'play'), { once: true })
}

function tellPresenter(isProjector: () => boolean): void {
  const remedies: Record<LoadProblem, string> = {
    waiting: `${isPublished(location) ? 'rétablissez le réseau' : 'relancez « npm start -- --no-build »'}, sans recharger la page. Sinon, passez au PDF.`,
    stuck: 'cliquez dedans, rechargez-la, puis tapez F.',
    replaced: 'le site a changé. Rechargez les deux fenêtres, puis tapez F.',
  }
  const channel = openChannel(`${deckId} · projector's loading`)
  function publish(problem: LoadProblem | null): void {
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
