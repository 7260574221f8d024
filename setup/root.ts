/**
 * Runs once per browser window, before any slide. Restores the talk's timer and opens the session: the channel that
 * keeps the presenter's and the audience's windows on the same slide and click.
 */
import { useRouter } from 'vue-router'
import { defineRootSetup } from '@slidev/types'
import { preloadWhenPresenting } from '../components/loading/preload.ts'
import { connectSession } from '../components/windows/connect.ts'
import { replaceSlidevSync } from '../components/windows/deck-sync.ts'
import { neutralizeClickerKeys, releaseFocusForShortcuts } from '../composables/focus.ts'
import { trackPointerActivity } from '../components/windows/pointer-activity.ts'
import { maintainLandmarks } from '../composables/landmarks.ts'
import { setSession } from '../components/windows/session.ts'
import { keepEditorToItsWindow } from '../components/windows/side-editor-state.ts'
import { deckId, PRELOAD_DELAY_MS, useNav, whenRouted } from '../composables/slidev.ts'
import { persistTimer } from '../components/speaker/timer.ts'
import { clearFigureOverrides, shareOverrides } from '../components/player/playback/overrides.ts'
import { registerSlideScenarios } from '../components/player/playback/slide-scenarios.ts'

export default defineRootSetup(() => {
  const nav = useNav()
  const router = useRouter()
  registerSlideScenarios(nav.slides)
  replaceSlidevSync(deckId)
  persistTimer(deckId)
  releaseFocusForShortcuts(() => nav.isPlaying.value || nav.isPresenter.value)
  maintainLandmarks()
  keepEditorToItsWindow()

  // Translates Slidev's controls into French. They are hidden at first in the audience window, and absent in print, so
  // this can wait.
  let isTranslationStarted = false
  function startTranslation(): void {
    if (isTranslationStarted || nav.isPrintMode.value) return
    isTranslationStarted = true
    void import('../composables/french-controls.ts').then(controls => controls.translateControls())
  }
  setTimeout(startTranslation, PRELOAD_DELAY_MS)
  whenRouted(() => {
    if (nav.isPresenter.value) startTranslation()
  })

  // Presenter and print modes are known only once the first route has resolved.
  whenRouted(() => {
    if (nav.isPrintMode.value) return
    neutralizeClickerKeys()
    trackPointerActivity()
    // A figure starts as scripted, whatever was done to it during a question or a rehearsal.
    setSession(connectSession(router, clearFigureOverrides))
    if (!nav.isEmbedded.value) void preloadWhenPresenting(router.currentRoute.value.query.replay)
    shareOverrides()
  })
})
