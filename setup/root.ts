/**
 * Runs once per browser window, before any slide. Restores the talk's timer and opens the session: the channel that
 * keeps the presenter's and the audience's windows on the same slide and click.
 */
import { watch } from 'vue'
import { useRouter } from 'vue-router'
import { until, useEventListener } from '@vueuse/core'
import { defineRootSetup } from '@slidev/types'
import { restrictSyncToDeck } from '../components/windows/deck-sync.ts'
import { setSyncDirections } from '../components/windows/directions.ts'
import { neutralizeClickerKeys, releaseFocusForShortcuts } from '../composables/focus.ts'
import { trackPointerActivity } from '../components/windows/pointer-activity.ts'
import { safeStorage } from '../composables/persisted.ts'
import { maintainLandmarks } from '../composables/landmarks.ts'
import { guardProjectorWindow } from '../components/windows/projector.ts'
import { migrateRunKey } from '../core/released-slides.ts'
import { openSession, setSession, type NavigationIntent, type Position } from '../components/windows/session.ts'
import { deckId, sharedState, syncDirections, useNav, whenRouted } from '../composables/slidev.ts'
import { persistTimer } from '../components/speaker/timer.ts'
import { slideAlias } from '../composables/place.ts'
import { clearFigureOverrides } from '../components/player/playback/overrides.ts'
import { registerSlideScenarios } from '../components/player/playback/slide-scenarios.ts'

/** Same rule as Slidev: a viewer on another device follows the presenter but cannot move other windows. */
const isRemote = import.meta.env.DEV && !['localhost', '127.0.0.1'].includes(location.hostname)

/** Matches the delay after which Slidev preloads the other slides. */
const TRANSLATION_DELAY_MS = 3000

export default defineRootSetup(() => {
  const nav = useNav()
  const router = useRouter()
  registerSlideScenarios(nav.slides)
  restrictSyncToDeck(deckId)
  // Sets which windows send and receive Slidev's state. A stored timer means that the deck has run in this browser.
  setSyncDirections(safeStorage.getItem(`${deckId} · chronomètre`) !== null)
  persistTimer(deckId)
  releaseFocusForShortcuts(() => nav.isPlaying.value || nav.isPresenter.value)
  maintainLandmarks()

  // Translates Slidev's controls into French. They are hidden at first in the audience window, and absent in print, so
  // this can wait.
  let isTranslationStarted = false
  function startTranslation(): void {
    if (isTranslationStarted || nav.isPrintMode.value) return
    isTranslationStarted = true
    void import('../composables/french-controls.ts').then(controls => controls.translateControls())
  }
  setTimeout(startTranslation, TRANSLATION_DELAY_MS)
  whenRouted(() => {
    if (nav.isPresenter.value) startTranslation()
  })

  // Any change to Slidev's shared state (cursor, timer) broadcasts all of it, including the default page 1. Marking it
  // as a viewer's update stops other viewers from following it.
  sharedState.lastUpdate = { id: deckId, type: 'viewer', time: 0 }

  const position = (): Position => ({ no: nav.currentSlideNo.value, clicks: nav.clicks.value })
  const positionKey = ({ no, clicks }: Position) => `${no}/${clicks}`
  const currentPosition = () => positionKey(position())
  // A position received from another window must not be echoed back.
  let receivedPosition = ''
  let navigationToReceivedPosition = Promise.resolve()

  function navigate(to: NavigationIntent): void {
    // A string is the name of a relative move, such as 'next'.
    if (typeof to === 'string') void nav[to]()
    else if (positionKey(to) !== currentPosition()) {
      receivedPosition = positionKey(to)
      navigationToReceivedPosition = nav.go(to.no, to.clicks)
    }
  }

  /** Until the presenter publishes its position, Slidev's shared state holds the first slide. */
  const isAtPresenterPosition = () =>
    sharedState.lastUpdate?.type === 'presenter' &&
    currentPosition() === positionKey({ no: sharedState.page, clicks: sharedState.clicks })

  // Presenter and print modes are known only once the first route has resolved.
  whenRouted(() => {
    if (nav.isPrintMode.value) return
    neutralizeClickerKeys()
    trackPointerActivity()
    const session = openSession({
      deck: deckId,
      navigate,
      storage: safeStorage,
      migrateKey: migrateRunKey,
      isPresenter: () => nav.isPresenter.value,
      isAudienceDevice: () => isRemote && !nav.isPresenter.value,
      position,
    })
    setSession(session)
    guardProjectorWindow(session, currentPosition)
    // A slide starts as scripted, whatever was done to it during a question or a rehearsal. This runs before the slide
    // reacts to being shown.
    watch(
      nav.currentSlideNo,
      no => {
        session.enterSlide(slideAlias(nav.slides.value[no - 1]), Number(router.currentRoute.value.query.clicks ?? 0))
        clearFigureOverrides(no)
      },
      { flush: 'sync' },
    )
    useEventListener(window, 'pagehide', () => session.close())
    // A page restored from the back/forward cache has a closed channel.
    useEventListener(window, 'pageshow', event => {
      if (event.persisted) location.reload()
    })
    // Forwards a viewer's other moves (a swipe, the overview, a jump) to the presenter. This does not wait for the
    // handshake: a presenter that starts later than this window never answers its `hello`.
    watch(currentPosition, key => {
      if (key !== receivedPosition && !isAtPresenterPosition()) session.requestNavigation(position())
      receivedPosition = ''
    })
    void session.handshake.then(async () => {
      watch(nav.isPresenter, () => {
        session.announceRole()
        applyRole()
      })
      // Otherwise a new presenter would publish the slide in its URL, and the projector would show it briefly. A busy
      // projector can reply after the timeout, so only a move of the presenter's own ends the wait without a reply.
      await Promise.race([session.firstContact, until(currentPosition).changed()])
      await navigationToReceivedPosition
      applyRole()
    })
  })

  function applyRole(): void {
    const presenter = nav.isPresenter.value
    syncDirections.value.presenterSend = presenter
    if (!presenter) return
    Object.assign(sharedState, {
      page: nav.currentSlideNo.value,
      clicks: nav.clicks.value,
      clicksTotal: nav.clicksTotal.value,
      lastUpdate: { id: deckId, type: 'presenter', time: Date.now() },
    })
  }
})
