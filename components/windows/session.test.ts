/**
 * Tests synchronization between the presenter's window and viewer windows. An intent is a navigation request forwarded
 * to the presenter, and a playback is the state of a simulation's player.
 */
import * as fc from 'fast-check'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { isReactive, reactive } from 'vue'
import { createBroadcastBus, type BroadcastBus } from '../../tests/support/fake-broadcast.ts'
import { DEFAULT_VIEW_OPTIONS, isNewer, type Playback } from '../player/playback/playback.ts'
import { REPLY_TIMEOUT_MS } from './requests.ts'
import { openSession, type NavigationIntent, type Session } from './session.ts'
import type { Position } from './talk-state.ts'

interface FakeWindow extends Session {
  role: 'presenter' | 'viewer'
  position: Position
  /** Calls received by the window's `navigate` callback. */
  readonly moves: NavigationIntent[]
}

let bus: BroadcastBus
beforeEach(() => {
  vi.useFakeTimers()
  bus = createBroadcastBus()
})
afterEach(() => {
  vi.useRealTimers()
})

function openWindow(
  role: 'presenter' | 'viewer',
  initialPosition: Position = { no: 1, clicks: 0 },
  deck = 'deck',
): FakeWindow {
  const moves: NavigationIntent[] = []
  // Created first, because `openSession` reads the role immediately.
  const window = { role, position: initialPosition, moves } as FakeWindow
  const session = openSession({
    deck,
    isPresenter: () => window.role === 'presenter',
    position: () => window.position,
    navigate(to) {
      moves.push(to)
      if (typeof to === 'object') window.position = to
    },
    channel: bus.channel,
  })
  return Object.assign(window, session)
}

const positionAt = (no: number, clicks = 0): Position => ({ no, clicks })

function jump(window: FakeWindow, position: Position): void {
  window.touch()
  window.position = position
  window.reportPosition(String(position.no))
  bus.deliver()
}

function playbackAt(version: number, author: string): Playback {
  return {
    cue: 1,
    epoch: `${version}/${author}`,
    branches: [],
    branch: '',
    tombstones: [],
    speed: 'tempo', // Slows down around important events.
    viewOptions: DEFAULT_VIEW_OPTIONS,
    from: version * 1_000,
    startedAt: null,
    to: null,
    version,
    author,
  }
}

const toPlain = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T

describe('a new window', () => {
  it('sends hello without its position', () => {
    for (const role of ['viewer', 'presenter'] as const) openWindow(role, positionAt(7, 3))
    expect(bus.posted).toHaveLength(2)
    expect(bus.posted.map(m => Object.keys(m as object).sort())).toEqual(Array(2).fill(['claim', 'from', 'kind']))
  })

  it.each(['viewer', 'presenter'] as const)('as a %s moves no other window', role => {
    const others = [openWindow('presenter', positionAt(5, 2)), openWindow('viewer', positionAt(5, 2))]
    bus.deliver()
    for (const other of others) other.moves.length = 0
    openWindow(role, positionAt(1))
    bus.deliver()
    expect(others.map(o => o.moves)).toEqual([[], []])
    expect(others.map(o => o.position)).toEqual([positionAt(5, 2), positionAt(5, 2)])
  })

  it('as a viewer takes the presenter’s position, whoever answers first', () => {
    const viewer = openWindow('viewer', positionAt(2))
    const presenter = openWindow('presenter', positionAt(2))
    bus.deliver()
    jump(viewer, positionAt(3))
    jump(presenter, positionAt(5, 2))
    const late = openWindow('viewer', positionAt(1))
    bus.deliver()
    expect(late.moves).toEqual([positionAt(5, 2)])
  })

  it('as a reloaded presenter takes the viewer’s position', () => {
    const before = openWindow('presenter', positionAt(5, 2))
    const viewer = openWindow('viewer', positionAt(5, 2))
    bus.deliver()
    before.close()
    const after = openWindow('presenter', positionAt(1))
    bus.deliver()
    expect(after.moves).toEqual([positionAt(5, 2)])
    expect(viewer.moves, 'the viewer stays').toEqual([])
  })

  it('as a second presenter takes the position to which the first one has moved', () => {
    const viewer = openWindow('viewer', positionAt(4))
    const first = openWindow('presenter', positionAt(1))
    bus.deliver()
    jump(first, positionAt(6, 1))
    const second = openWindow('presenter', positionAt(1))
    bus.deliver()
    expect(second.position).toEqual(positionAt(6, 1))
    expect(viewer.position).toEqual(positionAt(6, 1))
  })

  it('as a viewer among viewers keeps its own position', () => {
    openWindow('viewer', positionAt(4))
    const late = openWindow('viewer', positionAt(1))
    bus.deliver()
    expect(late.moves).toEqual([])
  })
})

it('a follower whose slide has fewer clicks does not move the others', () => {
  const [presenter, viewer] = [openWindow('presenter'), openWindow('viewer')]
  bus.deliver()
  jump(presenter, positionAt(5, 3))
  viewer.position = positionAt(5, 1)
  viewer.reportPosition('5')
  bus.deliver()
  expect(presenter.position).toEqual(positionAt(5, 3))
})

describe('session.firstContact', () => {
  it('waits beyond the timeout for a late reply', async () => {
    openWindow('viewer')
    bus.deliver()
    const onContact = vi.fn()
    void openWindow('presenter').firstContact.then(onContact)
    await vi.advanceTimersByTimeAsync(10 * REPLY_TIMEOUT_MS)
    expect(onContact).not.toHaveBeenCalled()
    bus.deliver()
    await Promise.resolve()
    expect(onContact).toHaveBeenCalled()
  })

  it('resolves when another window opens', async () => {
    const onContact = vi.fn()
    void openWindow('presenter').firstContact.then(onContact)
    bus.deliver()
    openWindow('viewer')
    bus.deliver()
    await Promise.resolve()
    expect(onContact).toHaveBeenCalled()
  })
})

describe('session.handshake', () => {
  async function isSettled(window: Session): Promise<boolean> {
    let settled = false
    void window.handshake.then(() => {
      settled = true
    })
    await Promise.resolve()
    return settled
  }

  it('resolves on the first reply', async () => {
    openWindow('presenter')
    const late = openWindow('viewer')
    expect(await isSettled(late)).toBe(false)
    bus.deliver()
    expect(await isSettled(late)).toBe(true)
  })

  it('resolves on timeout', async () => {
    const alone = openWindow('viewer')
    await vi.advanceTimersByTimeAsync(REPLY_TIMEOUT_MS - 1)
    expect(await isSettled(alone)).toBe(false)
    await vi.advanceTimersByTimeAsync(1)
    expect(await isSettled(alone)).toBe(true)
  })

  it('ignores replies addressed to another window', async () => {
    const first = openWindow('viewer')
    openWindow('viewer')
    bus.deliver()
    expect(await isSettled(first)).toBe(false)
  })
})

describe('a navigation intent', () => {
  it.each(['next', 'prev'] as const)('of a viewer (%j) reaches the presenter only', intent => {
    const presenter = openWindow('presenter')
    const [requester, other] = [openWindow('viewer'), openWindow('viewer')]
    bus.deliver()
    for (const window of [presenter, requester, other]) window.moves.length = 0
    expect(requester.requestNavigation(intent)).toBe(true)
    bus.deliver()
    expect([presenter, requester, other].map(w => w.moves)).toEqual([[intent], [], []])
  })

  it('is not forwarded without a presenter', () => {
    const [requester, other] = [openWindow('viewer'), openWindow('viewer')]
    bus.deliver()
    expect(requester.requestNavigation('next')).toBe(false)
    bus.deliver()
    expect(other.moves).toEqual([])
  })

  it('is forwarded to a presenter that opened later', () => {
    const viewer = openWindow('viewer')
    expect(viewer.hasPresenter.value).toBe(false)
    openWindow('presenter')
    bus.deliver()
    expect(viewer.hasPresenter.value).toBe(true)
    expect(viewer.requestNavigation('next')).toBe(true)
  })

  it('is not forwarded after the presenter closes', () => {
    const presenter = openWindow('presenter')
    const viewer = openWindow('viewer')
    bus.deliver()
    expect(viewer.requestNavigation('next')).toBe(true)
    presenter.close()
    bus.deliver()
    expect(viewer.hasPresenter.value).toBe(false)
    expect(viewer.requestNavigation('next')).toBe(false)
  })

  it('is still forwarded after another viewer closes', () => {
    openWindow('presenter')
    const [leaving, staying] = [openWindow('viewer'), openWindow('viewer')]
    bus.deliver()
    leaving.close()
    bus.deliver()
    expect(staying.requestNavigation('next')).toBe(true)
  })

  it('is never forwarded by a presenter', () => {
    const [presenter, other] = [openWindow('presenter'), openWindow('presenter')]
    bus.deliver()
    other.moves.length = 0
    expect(presenter.requestNavigation('next')).toBe(false)
    bus.deliver()
    expect(other.moves).toEqual([])
  })
})

describe('the acknowledgement timeout', () => {
  it('makes the viewer apply each pending intent once, in order', () => {
    openWindow('presenter')
    const viewer = openWindow('viewer')
    bus.deliver()
    viewer.moves.length = 0
    viewer.requestNavigation('next')
    viewer.requestNavigation('nextSlide')
    vi.advanceTimersByTime(REPLY_TIMEOUT_MS - 1)
    expect(viewer.moves).toEqual([])
    vi.advanceTimersByTime(1)
    expect(viewer.moves).toEqual(['next'])
    vi.advanceTimersByTime(1)
    expect(viewer.moves).toEqual(['next', 'nextSlide'])
    expect(viewer.requestNavigation('next'), 'later intents are not forwarded').toBe(false)
    vi.advanceTimersByTime(10 * REPLY_TIMEOUT_MS)
    expect(viewer.moves).toHaveLength(2)
  })

  it('does not fire when the presenter answers in time', () => {
    const presenter = openWindow('presenter')
    const viewer = openWindow('viewer')
    bus.deliver()
    for (const window of [presenter, viewer]) window.moves.length = 0
    for (const intent of ['next', 'next', 'prev'] as const) viewer.requestNavigation(intent)
    bus.deliver()
    vi.advanceTimersByTime(10 * REPLY_TIMEOUT_MS)
    expect([presenter.moves, viewer.moves]).toEqual([['next', 'next', 'prev'], []])
    expect(viewer.requestNavigation('next')).toBe(true)
  })

  it('applies only the unacknowledged intents', () => {
    openWindow('presenter')
    const viewer = openWindow('viewer')
    bus.deliver()
    viewer.moves.length = 0
    viewer.requestNavigation('next')
    bus.deliver()
    viewer.requestNavigation('prev')
    vi.advanceTimersByTime(REPLY_TIMEOUT_MS)
    expect(viewer.moves).toEqual(['prev'])
  })

  it('restarts after each acknowledgement', () => {
    const presenter = openWindow('presenter')
    const viewer = openWindow('viewer')
    bus.deliver()
    for (const window of [presenter, viewer]) window.moves.length = 0
    viewer.requestNavigation('next')
    bus.deliver(1)
    expect(presenter.moves).toEqual(['next'])
    // The second intent is sent while the first acknowledgement is in flight. Then the presenter freezes.
    vi.advanceTimersByTime(REPLY_TIMEOUT_MS / 2)
    viewer.requestNavigation('prev')
    bus.deliver(1)
    vi.advanceTimersByTime(REPLY_TIMEOUT_MS - 1)
    expect(viewer.moves).toEqual([])
    vi.advanceTimersByTime(1)
    expect(viewer.moves).toEqual(['prev'])
  })

  it('ignores an acknowledgement addressed to another viewer', () => {
    openWindow('presenter')
    const [first, second] = [openWindow('viewer'), openWindow('viewer')]
    bus.deliver()
    second.moves.length = 0
    first.requestNavigation('next')
    // The presenter acknowledges the first viewer, but never receives the second viewer's intent.
    bus.deliver(1)
    second.requestNavigation('prev')
    bus.deliver(3)
    vi.advanceTimersByTime(REPLY_TIMEOUT_MS)
    expect(second.moves).toEqual(['prev'])
  })

  it('is cancelled when the window closes', () => {
    openWindow('presenter')
    const viewer = openWindow('viewer')
    bus.deliver()
    viewer.moves.length = 0
    viewer.requestNavigation('next')
    viewer.close()
    vi.advanceTimersByTime(10 * REPLY_TIMEOUT_MS)
    expect(viewer.moves).toEqual([])
  })
})

describe('a window that changes its role', () => {
  it('to presenter keeps its position and starts receiving intents', () => {
    const [promoted, other] = [openWindow('viewer', positionAt(5, 2)), openWindow('viewer', positionAt(3))]
    bus.deliver()
    promoted.role = 'presenter'
    promoted.announceRole()
    bus.deliver()
    expect(promoted.moves).toEqual([])
    expect(promoted.requestNavigation('next')).toBe(false)
    expect(other.requestNavigation('next')).toBe(true)
    bus.deliver()
    expect(promoted.moves).toEqual(['next'])
    expect(other.moves).toEqual([positionAt(5, 2)])
  })

  it('to viewer stops receiving intents', () => {
    const demoted = openWindow('presenter')
    const other = openWindow('viewer')
    bus.deliver()
    demoted.role = 'viewer'
    demoted.announceRole()
    bus.deliver()
    expect(other.requestNavigation('next')).toBe(false)
    expect(demoted.requestNavigation('next')).toBe(false)
    bus.deliver()
    expect(demoted.moves).toEqual([])
  })
})

describe('playbacks', () => {
  it('reach every window, keyed by slide', () => {
    const windows = [openWindow('presenter'), openWindow('viewer'), openWindow('viewer')]
    bus.deliver()
    windows[1].publishPlayback('4/election', playbackAt(1, 'b'))
    windows[0].publishPlayback('5/replication', playbackAt(1, 'a'))
    bus.deliver()
    for (const { playbacks } of windows)
      expect(toPlain(playbacks)).toEqual({ '4/election': playbackAt(1, 'b'), '5/replication': playbackAt(1, 'a') })
  })

  it('are sent to a window that opens late', () => {
    openWindow('presenter').publishPlayback('4/election', playbackAt(3, 'a'))
    const late = openWindow('viewer')
    bus.deliver()
    expect(toPlain(late.playbacks)).toEqual({ '4/election': playbackAt(3, 'a') })
  })

  it('survive a reload of the window that published them', () => {
    const presenter = openWindow('presenter')
    openWindow('viewer')
    bus.deliver()
    presenter.publishPlayback('4/election', playbackAt(3, 'a'))
    bus.deliver()
    presenter.close()
    const reloaded = openWindow('presenter')
    bus.deliver()
    expect(toPlain(reloaded.playbacks)).toEqual({ '4/election': playbackAt(3, 'a') })
  })

  it('converge on the newest version in any delivery order', () => {
    const update = fc.record({ window: fc.nat(2), version: fc.nat(4), delivered: fc.boolean() })
    fc.assert(
      fc.property(fc.array(update, { minLength: 1, maxLength: 12 }), updates => {
        bus = createBroadcastBus()
        const windows = [openWindow('presenter'), openWindow('viewer'), openWindow('viewer')]
        bus.deliver()
        const published = updates.map(({ window, version, delivered }) => {
          const playback = playbackAt(version, 'abc'[window])
          windows[window].publishPlayback('4/election', playback)
          if (delivered) bus.deliver()
          return playback
        })
        const late = openWindow('viewer')
        bus.deliver()
        const newest = published.reduce((a, b) => (isNewer(a, b) ? a : b))
        for (const { playbacks } of [...windows, late]) expect(toPlain(playbacks)).toEqual({ '4/election': newest })
      }),
    )
  })

  it('are sent as plain copies of reactive objects', () => {
    const [sender, receiver] = [openWindow('presenter'), openWindow('viewer')]
    bus.deliver()
    const log = reactive([{ at: 5_000, id: 'one', action: { type: 'crash', member: 'm1' } }])
    const playback = reactive({ ...playbackAt(1, 'a'), branches: [{ id: 'f', createdVersion: 1, log }] })
    expect(isReactive(playback.branches[0].log[0].action)).toBe(true)
    sender.publishPlayback('4/election', playback)
    bus.deliver()
    expect(toPlain(receiver.playbacks)['4/election']).toEqual({
      ...playbackAt(1, 'a'),
      branches: [
        { id: 'f', createdVersion: 1, log: [{ at: 5_000, id: 'one', action: { type: 'crash', member: 'm1' } }] },
      ],
    })
    // The session's own copy is reactive too, and is sent to new windows.
    const late = openWindow('viewer')
    bus.deliver()
    expect(toPlain(late.playbacks)).toEqual(toPlain(receiver.playbacks))
  })
})

describe('decks', () => {
  it('with different names on one origin are isolated', () => {
    const deckA = openWindow('presenter', positionAt(5, 2), 'deck /a/')
    const deckB = openWindow('viewer', positionAt(1), 'deck /b/')
    bus.deliver()
    deckA.publishPlayback('4/election', playbackAt(1, 'a'))
    expect(deckB.requestNavigation('next')).toBe(false)
    bus.deliver()
    expect(deckB.moves).toEqual([])
    expect(toPlain(deckB.playbacks)).toEqual({})
    expect(deckA.moves).toEqual([])
  })
})

describe('a closed window', () => {
  it('stops receiving messages', () => {
    const [closing, staying] = [openWindow('viewer'), openWindow('presenter')]
    bus.deliver()
    closing.close()
    staying.publishPlayback('4/election', playbackAt(1, 'a'))
    bus.deliver()
    expect(toPlain(closing.playbacks)).toEqual({})
  })
})
