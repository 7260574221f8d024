/**
 * Keeps the browser windows of one talk on the same slide, click and simulated state.
 *
 * A window that opens sends `hello`, and adopts the latest state among the replies. One presenter's window leads
 * (`leadership.ts`): a viewer sends it the clicker's presses and its changes to a simulation (`requests.ts`). The
 * window that moves the talk sends the new state (`replica.ts`), and the others follow. Without a presenter's window
 * they only record it, so that a visitor's tabs stay independent.
 */
import { shallowRef, type Ref } from 'vue'
import type { Change } from '../player/playback/change.ts'
import type { Playback } from '../player/playback/playback.ts'
import { openChannel, type Channel } from './channel.ts'
import { newId } from './ids.ts'
import { startJoining } from './joining.ts'
import { trackLeadership } from './leadership.ts'
import { channelNameOf, type Message, type Received } from './messages.ts'
import { createReplica } from './replica.ts'
import { REPLY_TIMEOUT_MS, trackRequests, type Command, type RelativeMove, type Request } from './requests.ts'
import type { StorageOptions } from './saved-playbacks.ts'
import { createClock, type Stamp } from './stamps.ts'
import { createTabValue } from './tab-value.ts'
import { isSamePosition, playbacksOnEntering, supersedes, type Playbacks, type Position } from './talk-state.ts'

export type NavigationIntent = RelativeMove | Position

interface SessionOptions extends StorageOptions {
  /** The role can change without a reload. */
  readonly isPresenter: () => boolean
  readonly position: () => Position
  readonly navigate: (to: NavigationIntent) => void
  /** Called when this window leads the talk to a slide afresh, rather than back to it after a question. */
  readonly onEnter?: (no: number) => void
  readonly isVisible?: () => boolean
  /** An audience device, such as a phone, receives updates but never sends its own. */
  readonly isAudienceDevice?: () => boolean
  readonly channel?: (name: string) => Channel
}

export interface Session {
  readonly id: string
  /** Whether a presenter's window is open, this one included. */
  readonly hasPresenter: Readonly<Ref<boolean>>
  readonly isLeading: Readonly<Ref<boolean>>
  /** On an audience device, remote state always overrides local changes. */
  readonly isAudienceDevice: () => boolean
  /** Whether another window led this one to its position. If so, that window's playback is the one to show. */
  readonly isFollowing: () => boolean
  /** Whether the talk has been moved since this window opened. */
  readonly hasSeenMove: () => boolean
  /** The latest from any window. */
  readonly playbacks: Playbacks
  /** Without a presenter's window, they ignore what other tabs have done since this one opened. */
  readonly shownPlaybacks: Readonly<Ref<Playbacks>>
  /** Resolves on the first reply to `hello`, or on timeout. */
  readonly handshake: Promise<void>
  /** Resolves on the first message from another window, however late. */
  readonly firstContact: Promise<void>
  /** Call on each key press or tap, before it takes effect. */
  readonly touch: () => void
  /** Call on each change of position, with the slide's alias, before the slide reacts. */
  readonly reportPosition: (slide: string) => void
  /** Call before going back to where the talk was left for a question, so that the slide is found as it was. */
  readonly expectReturn: (to: Position) => void
  readonly announceRole: () => void
  /** Asks the leader to move. Returns false if the caller should move instead. */
  readonly requestNavigation: (move: RelativeMove) => boolean
  /** Asks the leader to apply a playback change. Returns false if the caller should apply it instead. */
  readonly requestChange: (key: string, change: Change) => boolean
  /** Registers a simulation's handler for remote changes and timed-out local ones. Returns an unregister function. */
  readonly onChangeRequest: (key: string, applyChange: (change: Change) => void) => () => void
  readonly publishPlayback: (key: string, playback: Playback) => void
  /** Clears all playbacks in every window and in storage (« Nouvelle séance »). */
  readonly reset: () => void
  readonly close: () => void
}

export function openSession(options: SessionOptions): Session {
  const { isPresenter, position, isVisible = () => true, isAudienceDevice = () => false } = options
  const id = newId()
  const channel = (options.channel ?? openChannel)(channelNameOf(options.deck))
  const clock = createClock()
  const joining = startJoining()
  const leadership = trackLeadership(id)
  const replica = createReplica(options, state => {
    clock.observe(state.stamp)
    post({ kind: 'update', state })
  })
  const shownPlaybacks = createTabValue<Playbacks>(
    () => ({ ...replica.playbacks }),
    () => leadership.hasPresenter.value || isAudienceDevice(),
  )
  const requests = trackRequests(request => {
    leadership.suspect(request.to)
    applyOwnRequest(request)
  })
  const changeHandlers = new Map<string, (change: Change) => void>()
  const [handshake, firstContact] = [createSignal(), createSignal()]
  const handshakeTimer = setTimeout(handshake.resolve, REPLY_TIMEOUT_MS)
  /** Of the last key, tap or request that this window handled. */
  let inputStamp: Stamp = 0
  let lastPosition = position()
  /** Where another window has sent this one; null once it has moved by itself. */
  let followedPosition: Position | null = null
  let expectedReturn: Position | null = null
  /** The slide shown before the current one. */
  let previousNo = 0
  let hasSeenMove = false
  let isClosed = false

  // Reactive proxies do not survive a structured clone: messages are plain copies.
  function post(message: Message): void {
    if (isClosed || (isAudienceDevice() && message.kind !== 'hello')) return
    channel.postMessage(JSON.parse(JSON.stringify({ from: id, claim: leadership.ownClaim(), ...message })))
  }

  function receive(message: Received): void {
    const [before, hadPresenter] = [replica.state(), leadership.hasPresenter.value]
    leadership.record(message.from, message.claim)
    clock.observe(message.claim ?? 0)
    handle(message)
    clock.observe(replica.state().stamp)
    if (leadership.hasPresenter.value && (!hadPresenter || supersedes(replica.state(), before))) follow()
    firstContact.resolve()
  }

  function handle(message: Received): void {
    switch (message.kind) {
      case 'hello':
        if (leadership.hasPresenter.value) replica.offer(position(), { isShown: isVisible() && handshake.isResolved() })
        return post({ kind: 'reply', to: message.from, state: replica.state() })
      case 'reply':
        return receiveReply(message)
      case 'update':
        if (message.state.stamp > replica.state().stamp) hasSeenMove = true
        return replica.merge(message.state)
      case 'request':
        clock.observe(message.stamp)
        return message.to === id ? serve(message.from, message) : undefined
      case 'ack': {
        const request = message.to === id ? requests.acknowledge(message.stamp) : undefined
        if (request && !message.isApplied) applyOwnRequest(request)
      }
    }
  }

  function receiveReply({ to, claim, state }: Extract<Received, { kind: 'reply' }>): void {
    const own = replica.state()
    // Such a reply dates from before this window opened. If the talk has gone on since, it stays where it is.
    const wouldMove = to === id ? supersedes(state, own) : state.stamp > own.stamp
    if (wouldMove && hasJoined()) replica.move(state.stamp + 1, own.position ?? position())
    else replica.merge(state)
    if (to !== id) return
    handshake.resolve()
    // This window was opened after the one that replies, whatever their clocks say.
    const ownClaim = leadership.ownClaim()
    if (ownClaim && claim && claim >= ownClaim) claimLead(claim + 1)
  }

  /** The room does not see a presenter's window, which can therefore wait for a slow projector until the first move. */
  const hasJoined = () => !isAudienceDevice() && (hasSeenMove || (!isPresenter() && joining.isOver()))

  function follow(): void {
    const target = replica.state().position
    if (!target || isSamePosition(position(), target)) return
    followedPosition = target
    options.navigate(target)
  }

  function claimLead(stamp: Stamp): void {
    leadership.raiseClaim(stamp)
    clock.observe(stamp)
    post({ kind: 'claim' })
  }

  function sayHello(): void {
    // A tab that the browser restores in the background leads only if no other can.
    const claim = isVisible() ? clock.stampInput() : 0
    leadership.record(id, isPresenter() ? claim : null)
    post({ kind: 'hello' })
  }

  function touch(): void {
    inputStamp = clock.stampInput()
    const talkPosition = replica.state().position
    if (isPresenter()) claimLead(inputStamp)
    // Among independent tabs, the talk is in the one that is being used.
    else if (!leadership.hasPresenter.value && talkPosition && !isSamePosition(position(), talkPosition)) moveTalkHere()
  }

  function moveTalkHere(playbacks?: Playbacks): void {
    if (isAudienceDevice()) return
    followedPosition = null
    hasSeenMove = true
    replica.move(inputStamp, position(), playbacks)
  }

  function reportPosition(slide: string): void {
    const [from, to] = [lastPosition, position()]
    const { stamp, playbacks } = replica.state()
    const isEntering = to.no !== from.no && !isSamePosition(to, expectedReturn)
    // Coming straight back to the start of a slide follows a click too many.
    const isNewVote = to.clicks === 0 && to.no !== previousNo
    if (to.no !== from.no) previousNo = from.no
    lastPosition = to
    expectedReturn = null
    // Slidev lowers a click that its slide does not have, in each window and without any input.
    const isClamped = to.no === followedPosition?.no && to.clicks < followedPosition.clicks && inputStamp <= stamp
    if (isClamped) followedPosition = to
    if (isSamePosition(to, followedPosition)) return
    if (isEntering) shownPlaybacks.value = playbacksOnEntering(slide, isNewVote, shownPlaybacks.value)
    if (isEntering && !isAudienceDevice()) options.onEnter?.(to.no)
    moveTalkHere(isEntering ? playbacksOnEntering(slide, isNewVote, playbacks) : playbacks)
  }

  function askLeader(command: Command): boolean {
    const to = leadership.leaderId.value
    if (isPresenter() || isAudienceDevice() || to === undefined) return false
    const request = { to, command, stamp: clock.stampInput() }
    requests.add(request)
    post({ kind: 'request', ...request })
    return true
  }

  function serve(viewerId: string, { stamp, command }: Request): void {
    // The viewer may have passed over a frozen leader to reach this window.
    leadership.raiseClaim(stamp)
    // Sent first, so that a viewer never applies a request to a state that already includes it.
    post({ kind: 'ack', to: viewerId, stamp, isApplied: 'move' in command || changeHandlers.has(command.key) })
    apply(command, stamp)
  }

  /** A leader that wakes applies the request too. The viewer's result has the greater stamp, so it is the one kept. */
  const applyOwnRequest = ({ command, stamp }: Request) => apply(command, stamp + 1)

  function apply(command: Command, stamp: Stamp): void {
    inputStamp = stamp
    if ('move' in command) options.navigate(command.move)
    else changeHandlers.get(command.key)?.(command.change)
  }

  channel.addEventListener('message', event => receive(event.data as Received))
  sayHello()

  return {
    id,
    hasPresenter: leadership.hasPresenter,
    isLeading: leadership.isLeading,
    playbacks: replica.playbacks,
    shownPlaybacks,
    handshake: handshake.promise,
    firstContact: firstContact.promise,
    isAudienceDevice,
    isFollowing: () => isAudienceDevice() || followedPosition !== null,
    hasSeenMove: () => hasSeenMove,
    touch,
    reportPosition,
    expectReturn: to => (expectedReturn = to),
    announceRole() {
      // A viewer that becomes a presenter keeps its position.
      if (isPresenter()) moveTalkHere()
      sayHello()
    },
    requestNavigation: move => askLeader({ move }),
    requestChange: (key, change) => askLeader({ key, change }),
    onChangeRequest(key, applyChange) {
      changeHandlers.set(key, applyChange)
      return () => {
        if (changeHandlers.get(key) === applyChange) changeHandlers.delete(key)
      }
    },
    publishPlayback(key, playback) {
      shownPlaybacks.value = { ...shownPlaybacks.value, [key]: playback }
      if (!isAudienceDevice()) replica.setPlayback(key, playback)
    },
    reset() {
      shownPlaybacks.value = {}
      moveTalkHere({})
    },
    close() {
      clearTimeout(handshakeTimer)
      requests.cancel()
      joining.end()
      leadership.record(id, null)
      post({ kind: 'claim' })
      isClosed = true
      channel.close()
    },
  }
}

/** `Promise.withResolvers` is missing from the oldest supported browsers. */
function createSignal() {
  let isResolved = false
  let resolvePromise = () => {}
  return {
    promise: new Promise<void>(resolve => (resolvePromise = resolve)),
    isResolved: () => isResolved,
    resolve(): void {
      isResolved = true
      resolvePromise()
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
