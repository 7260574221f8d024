/**
 * Keeps the browser windows of one talk in sync: the current slide, and each simulation's playback (its player state).
 *
 * The presenter's window is authoritative. A new window sends `hello` and adopts the `state` replies. Viewers send
 * navigation and playback changes to the presenter as requests, and it answers each with `ack`. If there is no
 * presenter or it times out, a viewer applies them itself.
 */
import { reactive, ref, shallowRef, type Ref } from 'vue'
import { openChannel, type Channel } from './channel.ts'
import { newId } from './ids.ts'
import { parseStored } from '../../composables/persisted.ts'
import { mergePlaybacks, type Playback } from '../player/playback/playback.ts'
import type { Change } from '../player/playback/change.ts'
import { fromStoredPlayback, toStoredPlayback } from '../player/playback/stored-playback.ts'

export interface Position {
  /** Slide number, from 1. */
  readonly no: number
  /** Animation steps played within the slide. */
  readonly clicks: number
}

/** A move relative to the presenter's position, so that rapid presses all count. */
export type RelativeMove = 'next' | 'prev' | 'nextSlide' | 'prevSlide'
export type NavigationIntent = RelativeMove | Position

type Message =
  | { readonly kind: 'hello'; readonly isPresenter: boolean }
  | {
      readonly kind: 'state'
      readonly to: string
      readonly isPresenter: boolean
      readonly position: Position
      readonly playbacks: Record<string, Playback>
    }
  | { readonly kind: 'bye'; readonly isPresenter: boolean }
  | { readonly kind: 'navigation-request'; readonly intent: NavigationIntent }
  // Sent by a viewer after the presenter timed out.
  | { readonly kind: 'navigated-locally'; readonly position: Position }
  | { readonly kind: 'change-request'; readonly key: string; readonly change: Change }
  // Without a slide's alias, applies to all slides.
  | { readonly kind: 'reset'; readonly slide?: string }
  | { readonly kind: 'ack'; readonly to: string }
  | { readonly kind: 'playback'; readonly key: string; readonly playback: Playback }

/** `from` is the id of the sending window. */
type Received = Message & { readonly from: string }

interface SessionOptions {
  /** Unique to the deck on its origin. */
  readonly deck: string
  /** The role can change without a reload. */
  readonly isPresenter: () => boolean
  readonly position: () => Position
  readonly navigate: (to: NavigationIntent) => void
  /** An audience device, such as a phone, receives updates but never sends its own. */
  readonly isAudienceDevice?: () => boolean
  readonly channel?: (name: string) => Channel
  /** Persists playbacks across a reload of all windows. */
  readonly storage?: Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>
  readonly migrateKey?: (key: string) => string
}

export interface Session {
  readonly id: string
  /** Whether a presenter's window is open, this one included. */
  readonly hasPresenter: Ref<boolean>
  /** On an audience device, remote state always overrides local changes. */
  readonly isAudienceDevice: () => boolean
  /** Whether another window led this one to its position. If so, that window's playback is the one to show. */
  readonly isFollowing: () => boolean
  /** Latest playback of each simulation, keyed by slide and scenario. */
  readonly playbacks: Record<string, Playback>
  /** Resolves on the first reply to `hello`, or on timeout. */
  readonly handshake: Promise<void>
  /** Resolves on the first reply to `hello`, however late, or on the `hello` of another window. */
  readonly firstContact: Promise<void>
  /** Asks the presenter to navigate. Returns false if the caller should navigate locally instead. */
  readonly requestNavigation: (intent: NavigationIntent) => boolean
  readonly announceRole: () => void
  readonly publishPlayback: (key: string, playback: Playback) => void
  /** Asks the presenter to apply a playback change. Returns false if the caller should apply it instead. */
  readonly requestChange: (key: string, change: Change) => boolean
  /** Registers a simulation's handler for remote changes and timed-out local ones. Returns an unregister function. */
  readonly onChangeRequest: (key: string, applyChange: (change: Change) => void) => () => void
  /**
   * Call on each change of slide, with its alias: discards what an earlier visit did to its simulations, unless it
   * comes back to the click at which the room's choice was left.
   */
  readonly enterSlide: (slide: string, click?: number) => void
  /** Clears all playbacks in every window and in storage (« Nouvelle séance »). */
  readonly reset: () => void
  readonly close: () => void
}

/** Applies to `hello` and to each request. */
export const REPLY_TIMEOUT_MS = 500
/** What was stored longer ago than this belongs to a previous talk. */
export const MAX_STORED_AGE_MS = 3 * 3_600_000

const channelNameOf = (deck: string) => `${deck} · séance`

/** For a window without slides: calls back if a presenter's window is open, or opens. Returns a function to stop. */
export function watchForPresenter(deck: string, onPresenter: () => void): () => void {
  const channel = openChannel(channelNameOf(deck))
  channel.addEventListener('message', ({ data: message }: MessageEvent<Received>) => {
    if ((message.kind === 'hello' || message.kind === 'state') && message.isPresenter) onPresenter()
  })
  channel.postMessage({ from: newId(), kind: 'hello', isPresenter: false } satisfies Received)
  return () => channel.close()
}

export function openSession(options: SessionOptions): Session {
  const id = newId()
  const channel = (options.channel ?? openChannel)(channelNameOf(options.deck))
  // Excludes this window.
  const presenterIds = new Set<string>()
  const hasPresenter = ref(options.isPresenter())
  const playbacks = reactive<Record<string, Playback>>({})
  let endHandshake = () => {}
  let hasInitialPosition = false
  /** The slide to which the reply to `hello` moved this window, until it is left. */
  let adoptedSlideNo: number | null = null
  let isClosed = false
  const handshake = new Promise<void>(resolve => {
    endHandshake = resolve
  })
  const handshakeTimer = setTimeout(endHandshake, REPLY_TIMEOUT_MS)
  let reportContact = () => {}
  const firstContact = new Promise<void>(resolve => {
    reportContact = resolve
  })
  // Local fallbacks for the requests not yet acknowledged, oldest first.
  let pendingFallbacks: (() => void)[] = []
  // A presenter that timed out may just be slow, and come back.
  let presenterTimedOut = false
  const changeHandlers = new Map<string, (change: Change) => void>()
  const { storage, isAudienceDevice = () => false, migrateKey = key => key } = options
  const storageKey = `${options.deck} · séance`
  restorePlaybacks()
  let ackTimer: ReturnType<typeof setTimeout> | undefined

  // Reactive proxies do not survive a structured clone: messages are plain copies.
  function post(message: Message): void {
    if (!isClosed && (!isAudienceDevice() || message.kind === 'hello'))
      channel.postMessage(JSON.parse(JSON.stringify({ from: id, ...message })))
  }

  function mergeAndSave(key: string, playback: Playback): void {
    playbacks[key] = playbacks[key] ? mergePlaybacks(playbacks[key], playback) : playback
    savePlaybacks()
  }

  function savePlaybacks(): void {
    const runs = Object.entries(playbacks).map(([key, playback]) => [key, toStoredPlayback(playback)])
    if (runs.length === 0) storage?.removeItem(storageKey)
    else storage?.setItem(storageKey, JSON.stringify({ savedAt: Date.now(), runs: Object.fromEntries(runs) }))
  }

  /** Validates what it reads: another version or page may have written it, or the clock may have been set back. */
  function restorePlaybacks(): void {
    const stored = parseStored({ savedAt: 0, runs: {} }, storage?.getItem(storageKey))
    if (!stored || Math.abs(Date.now() - stored.savedAt) >= MAX_STORED_AGE_MS) return
    for (const [key, run] of Object.entries(stored.runs)) {
      const playback = fromStoredPlayback(run)
      if (playback) playbacks[migrateKey(key)] = playback
    }
  }

  function clearPlaybacks(slide?: string): void {
    for (const key of Object.keys(playbacks)) if (!slide || key.startsWith(`${slide}/`)) delete playbacks[key]
    savePlaybacks()
  }

  function clearInAllWindows(slide?: string): void {
    clearPlaybacks(slide)
    post({ kind: 'reset', slide })
  }

  const isFollowing = () =>
    isAudienceDevice() || (hasPresenter.value && !options.isPresenter()) || adoptedSlideNo === options.position().no

  function adoptPosition(position: Position): void {
    const { no, clicks } = options.position()
    if (position.no !== no || position.clicks !== clicks) adoptedSlideNo = position.no
    options.navigate(position)
  }

  function addPresenter(windowId: string): void {
    presenterIds.add(windowId)
    hasPresenter.value = true
    presenterTimedOut = false
  }

  /** Applies pending requests locally when the presenter is frozen or closed without sending `bye`. */
  function fallBackToLocal(): void {
    presenterIds.clear()
    presenterTimedOut = true
    hasPresenter.value = options.isPresenter()
    const fallbacks = pendingFallbacks
    pendingFallbacks = []
    for (const fallback of fallbacks) fallback()
  }

  function receive(message: Received): void {
    if (message.from === id) return
    switch (message.kind) {
      case 'hello':
        if (message.isPresenter) addPresenter(message.from)
        post({
          kind: 'state',
          to: message.from,
          isPresenter: options.isPresenter(),
          position: options.position(),
          playbacks,
        })
        reportContact()
        break
      case 'state':
        if (message.to !== id) return
        if (message.isPresenter) addPresenter(message.from)
        for (const [key, playback] of Object.entries(message.playbacks)) mergeAndSave(key, playback)
        // Always adopt a presenter's position. A new presenter also adopts the first viewer's.
        if (message.isPresenter || (!hasInitialPosition && options.isPresenter())) adoptPosition(message.position)
        hasInitialPosition = true
        endHandshake()
        reportContact()
        break
      case 'bye':
        presenterIds.delete(message.from)
        hasPresenter.value = options.isPresenter() || presenterIds.size > 0
        break
      case 'navigation-request':
        if (!options.isPresenter()) return
        post({ kind: 'ack', to: message.from })
        options.navigate(message.intent)
        break
      case 'navigated-locally':
        if (options.isPresenter()) options.navigate(message.position)
        break
      case 'change-request': {
        const applyChange = options.isPresenter() ? changeHandlers.get(message.key) : undefined
        // No acknowledgement if this simulation is not displayed here: the sender times out and applies the change.
        if (!applyChange) return
        post({ kind: 'ack', to: message.from })
        applyChange(message.change)
        break
      }
      case 'reset':
        clearPlaybacks(message.slide)
        break
      case 'ack':
        if (message.to !== id) return
        addPresenter(message.from)
        clearTimeout(ackTimer)
        pendingFallbacks.shift()
        if (pendingFallbacks.length > 0) ackTimer = setTimeout(fallBackToLocal, REPLY_TIMEOUT_MS)
        break
      case 'playback':
        mergeAndSave(message.key, message.playback)
    }
  }
  channel.addEventListener('message', event => receive(event.data as Received))
  post({ kind: 'hello', isPresenter: options.isPresenter() })

  function askPresenter(message: Message, fallback: () => void): boolean {
    if (options.isPresenter() || isAudienceDevice() || !hasPresenter.value) return false
    pendingFallbacks.push(fallback)
    if (pendingFallbacks.length === 1) ackTimer = setTimeout(fallBackToLocal, REPLY_TIMEOUT_MS)
    post(message)
    return true
  }

  return {
    id,
    hasPresenter,
    playbacks,
    handshake,
    firstContact,
    isAudienceDevice,
    isFollowing,
    requestNavigation(intent) {
      // A slow presenter will still process its queued intents, so also send it the final position.
      if (presenterTimedOut && typeof intent === 'object') post({ kind: 'navigated-locally', position: intent })
      return askPresenter({ kind: 'navigation-request', intent }, () => options.navigate(intent))
    },
    requestChange: (key, change) =>
      askPresenter({ kind: 'change-request', key, change }, () => changeHandlers.get(key)?.(change)),
    onChangeRequest(key, applyChange) {
      changeHandlers.set(key, applyChange)
      return () => {
        if (changeHandlers.get(key) === applyChange) changeHandlers.delete(key)
      }
    },
    enterSlide(slide, click) {
      if (adoptedSlideNo !== options.position().no) adoptedSlideNo = null
      const resumesChoice = Object.entries(playbacks).some(
        ([key, { choice, cue }]) => key.startsWith(`${slide}/`) && choice && cue === click,
      )
      if (!isFollowing() && !resumesChoice) clearInAllWindows(slide)
    },
    reset: () => clearInAllWindows(),
    announceRole() {
      const isPresenter = options.isPresenter()
      hasPresenter.value = isPresenter || presenterIds.size > 0
      // A viewer promoted to presenter keeps its position instead of adopting another viewer's.
      hasInitialPosition = true
      post(isPresenter ? { kind: 'hello', isPresenter } : { kind: 'bye', isPresenter: true })
    },
    publishPlayback(key, playback) {
      if (isAudienceDevice()) return
      mergeAndSave(key, playback)
      post({ kind: 'playback', key, playback })
    },
    close() {
      clearTimeout(handshakeTimer)
      clearTimeout(ackTimer)
      post({ kind: 'bye', isPresenter: options.isPresenter() })
      isClosed = true
      channel.close()
    },
  }
}

/** The session of this window, opened by `setup/root.ts` with the first route; null before, in print and in tests. */
const currentSession = shallowRef<Session | null>(null)

export function setSession(session: Session | null): void {
  currentSession.value = session
}

export function useSession(): Readonly<Ref<Session | null>> {
  return currentSession
}
