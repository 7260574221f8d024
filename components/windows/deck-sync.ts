/**
 * Replaces Slidev's own sync, in which any window overwrites the whole shared state of every deck that has the same
 * title. The session carries the position, and `timer.ts` the timer. This module carries the rest: the pen's strokes,
 * the leader's cursor, and the click that Slidev's `/notes` shows.
 */
import { toRaw, watch } from 'vue'
import { openChannel } from './channel.ts'
import { startJoining } from './joining.ts'
import { useSession } from './session.ts'
import { addSyncMethod, disableBuiltinSync, sharedState, syncDirections, useNav } from '../../composables/slidev.ts'

const NO_SYNC = { viewerSend: false, viewerReceive: false, presenterSend: false, presenterReceive: false }

/** Call from the root setup, just before Slidev opens its channels. */
export function replaceSlidevSync(deckId: string): void {
  // Stops Slidev from moving other windows. A reactive change would be stored, and reach the origin's other decks.
  Object.assign(toRaw(syncDirections.value), NO_SYNC)
  shareLeaderView(deckId)
  // The development server serves a single deck, and keeps the strokes itself.
  if (import.meta.hot) Object.assign(sharedState, { $syncUp: false })
  else shareDrawings(deckId)
}

function shareLeaderView(deckId: string): void {
  const { currentSlideNo, clicks, clicksTotal } = useNav()
  const session = useSession()
  const channel = openChannel(`${deckId} · leader's view`)
  const isLeading = () => session.value?.isLeading.value === true
  const view = () => ({
    page: currentSlideNo.value,
    clicks: clicks.value,
    clicksTotal: clicksTotal.value,
    // Slidev hides the cursor with undefined, which JSON drops.
    cursor: sharedState.cursor ? { ...sharedState.cursor } : null,
  })
  function publish(): void {
    if (isLeading()) channel.postMessage({ kind: 'view', view: view() })
  }
  watch([isLeading, view], publish)
  channel.addEventListener('message', ({ data }) => {
    if (data.kind === 'hello') publish()
    else if (!isLeading()) Object.assign(sharedState, data.view)
  })
  channel.postMessage({ kind: 'hello' })
}

function shareDrawings(deckId: string): void {
  addSyncMethod({
    init(name, onUpdate, syncedState) {
      if (Object.is(syncedState, sharedState)) return
      const channel = openChannel(`${deckId} · ${name} · strokes`)
      const joining = startJoining()
      // Reactive proxies do not survive a structured clone.
      const post = (kind: 'reply' | 'write') =>
        channel.postMessage({ kind, strokes: JSON.parse(JSON.stringify(syncedState)) })
      channel.addEventListener('message', ({ data }) => {
        if (data.kind === 'hello') post('reply')
        else if (data.kind === 'write' || !joining.isOver()) onUpdate(data.strokes)
      })
      channel.postMessage({ kind: 'hello' })
      return (_, updating) => {
        // `updating`: the change came from another window, so it is not sent back.
        if (!updating) post('write')
      }
    },
  })
  // Close Slidev's built-in channels once it has opened them.
  queueMicrotask(disableBuiltinSync)
}
