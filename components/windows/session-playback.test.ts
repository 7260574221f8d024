/**
 * Tests how browser windows share a playback, the state of a simulation's player: changes such as a pause are routed to
 * the presenter's window, and the result is persisted.
 */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { createBroadcastBus, type BroadcastBus } from '../../tests/support/fake-broadcast.ts'
import { DEFAULT_VIEW_OPTIONS, lastChoiceOf, type Playback } from '../player/playback/playback.ts'
import { REPLY_TIMEOUT_MS } from './requests.ts'
import { openSession, type Session } from './session.ts'
import type { Change } from '../player/playback/change.ts'
import { toStoredPlayback } from '../player/playback/stored-playback.ts'

/** Identifies a playback by slide and scenario. */
const KEY = '4/election'
let bus: BroadcastBus
beforeEach(() => {
  vi.useFakeTimers()
  bus = createBroadcastBus()
})
afterEach(() => {
  vi.useRealTimers()
})

function createFakeStorage() {
  const entries = new Map<string, string>()
  return {
    entries,
    getItem: (k: string) => entries.get(k) ?? null,
    setItem: (k: string, v: string) => void entries.set(k, v),
    removeItem: (k: string) => void entries.delete(k),
  }
}

function openWindow(
  role: 'presenter' | 'viewer',
  storage = createFakeStorage(),
  deck = 'deck',
): Session & { readonly appliedChanges: Change[] } {
  const appliedChanges: Change[] = []
  const session = openSession({
    deck,
    storage,
    isPresenter: () => role === 'presenter',
    position: () => ({ no: 4, clicks: 0 }),
    navigate: () => {},
    channel: bus.channel,
  })
  session.onChangeRequest(KEY, change => void appliedChanges.push(change))
  return { ...session, appliedChanges }
}

const pause = (at: number): Change => ({ kind: 'pause', baseVersion: 1, at })
const playbackAt = (version: number): Playback => ({
  cue: 1,
  epoch: 'e',
  branches: [],
  branch: '',
  tombstones: [],
  speed: 'tempo', // Slows down around important events.
  viewOptions: DEFAULT_VIEW_OPTIONS,
  from: version * 1_000,
  startedAt: null,
  to: null,
  version,
  author: 'x',
})

describe('a change', () => {
  it('from a viewer is applied by the presenter only, in order', () => {
    const [presenter, requester, other] = [openWindow('presenter'), openWindow('viewer'), openWindow('viewer')]
    bus.deliver()
    expect(requester.requestChange(KEY, pause(1))).toBe(true)
    expect(requester.requestChange(KEY, pause(2))).toBe(true)
    bus.deliver()
    vi.advanceTimersByTime(10 * REPLY_TIMEOUT_MS)
    expect([presenter.appliedChanges, requester.appliedChanges, other.appliedChanges]).toEqual([
      [pause(1), pause(2)],
      [],
      [],
    ])
  })

  it('is not forwarded by a presenter, or when there is none', () => {
    const [first, second] = [openWindow('viewer'), openWindow('viewer')]
    bus.deliver()
    expect(first.requestChange(KEY, pause(1))).toBe(false)
    const presenter = openWindow('presenter')
    bus.deliver()
    expect(presenter.requestChange(KEY, pause(1))).toBe(false)
    bus.deliver()
    expect([first.appliedChanges, second.appliedChanges]).toEqual([[], []])
  })

  it('is applied locally, at once, if the presenter does not display the run', () => {
    const presenter = openWindow('presenter')
    const viewer = openWindow('viewer')
    bus.deliver()
    viewer.onChangeRequest('9/other', change => void viewer.appliedChanges.push(change))
    viewer.requestChange('9/other', pause(3))
    bus.deliver()
    expect(viewer.appliedChanges).toEqual([pause(3)])
    vi.advanceTimersByTime(REPLY_TIMEOUT_MS)
    expect([presenter.appliedChanges, viewer.appliedChanges]).toEqual([[], [pause(3)]])
  })

  it('goes to the most recently registered handler', () => {
    const viewer = openWindow('viewer')
    const first: Change[] = []
    const unregister = viewer.onChangeRequest('9/other', change => void first.push(change))
    const second: Change[] = []
    viewer.onChangeRequest('9/other', change => void second.push(change))
    unregister()
    openWindow('presenter')
    bus.deliver()
    viewer.requestChange('9/other', pause(3))
    vi.advanceTimersByTime(REPLY_TIMEOUT_MS)
    expect([first, second]).toEqual([[], [pause(3)]])
  })
})

describe('stored playback state', () => {
  it('survives a reload of all windows', () => {
    const storage = createFakeStorage()
    const windows = [openWindow('presenter', storage), openWindow('viewer', storage)]
    bus.deliver()
    windows[1].publishPlayback(KEY, playbackAt(7))
    bus.deliver()
    for (const window of windows) window.close()
    expect(openWindow('viewer', storage).playbacks[KEY]).toEqual(playbackAt(7))
  })

  it('expires after a few hours and is not shared between decks', () => {
    const storage = createFakeStorage()
    openWindow('presenter', storage).publishPlayback(KEY, playbackAt(7))
    expect(openWindow('presenter', storage, 'another deck').playbacks).toEqual({})
    vi.setSystemTime(Date.now() + 4 * 3_600_000)
    bus = createBroadcastBus()
    expect(openWindow('presenter', storage).playbacks).toEqual({})
  })

  it('survives setting the clock back an hour, but not a year', () => {
    const storage = createFakeStorage()
    openWindow('presenter', storage).publishPlayback(KEY, playbackAt(7))
    bus = createBroadcastBus()
    vi.setSystemTime(Date.now() - 3_600_000)
    expect(openWindow('presenter', storage).playbacks).toEqual({ [KEY]: playbackAt(7) })
    bus = createBroadcastBus()
    vi.setSystemTime(Date.now() - 365 * 24 * 3_600_000)
    expect(openWindow('presenter', storage).playbacks).toEqual({})
  })

  it.each([
    '',
    'no JSON',
    '{}',
    '[]',
    'null',
    '7',
    '"a string"',
    '{"savedAt":"now","runs":{}}',
    '{"savedAt":NOW}',
    '{"savedAt":NOW,"runs":7}',
    '{"savedAt":NOW,"runs":[]}',
  ])('is empty when storage holds %j', text => {
    const storage = createFakeStorage()
    storage.entries.set('deck · séance', text.replace('NOW', String(Date.now())))
    expect(openWindow('viewer', storage).playbacks).toEqual({})
  })

  it('skips malformed playbacks and keeps the rest', () => {
    const storage = createFakeStorage()
    const malformed = {
      a: null,
      b: [],
      c: 'x',
      d: { version: 3, log: [] },
      e: { ...toStoredPlayback(playbackAt(1)), branches: [null] },
      f: { ...toStoredPlayback(playbackAt(1)), look: undefined },
    }
    storage.entries.set(
      'deck · séance',
      JSON.stringify({ savedAt: Date.now(), runs: { ...malformed, [KEY]: toStoredPlayback(playbackAt(7)) } }),
    )
    expect(openWindow('viewer', storage).playbacks).toEqual({ [KEY]: playbackAt(7) })
  })

  it('is cleared by a reset, in every window and in storage', () => {
    const storage = createFakeStorage()
    const windows = [openWindow('presenter', storage), openWindow('viewer', storage)]
    bus.deliver()
    windows[1].publishPlayback(KEY, playbackAt(7))
    bus.deliver()
    windows[0].reset()
    bus.deliver()
    expect(windows.map(w => w.playbacks)).toEqual([{}, {}])
    expect(storage.entries.size).toBe(0)
  })
})

describe('entering a slide', () => {
  function openPresenter(storage = createFakeStorage()) {
    let no = 1
    function enter(slideNo: number): void {
      no = slideNo
      session.reportPosition(String(no))
    }
    const session = openSession({
      deck: 'deck',
      storage,
      isPresenter: () => true,
      position: () => ({ no, clicks: 0 }),
      navigate: to => enter((to as { no: number }).no),
      channel: bus.channel,
    })
    return { ...session, enter }
  }

  it('discards its playback in every window and in storage, and keeps those of other slides', () => {
    const storage = createFakeStorage()
    const [presenter, viewer] = [openPresenter(storage), openWindow('viewer', storage)]
    for (const key of [KEY, '40/election']) presenter.publishPlayback(key, playbackAt(3))
    bus.deliver()
    presenter.enter(4)
    bus.deliver()
    for (const { playbacks } of [presenter, viewer, openWindow('viewer', storage)])
      expect(Object.keys(playbacks)).toEqual(['40/election'])
  })

  it('keeps its playback on a return from a question, once', () => {
    const presenter = openPresenter()
    presenter.publishPlayback(KEY, playbackAt(3))
    presenter.expectReturn({ no: 4, clicks: 0 })
    presenter.enter(4)
    expect(presenter.playbacks[KEY]).toEqual(playbackAt(3))
    for (const no of [5, 4]) presenter.enter(no)
    expect(presenter.playbacks).toEqual({})
  })

  it('keeps the room’s choice after one slide too many, but not when the talk starts over', () => {
    const presenter = openPresenter()
    presenter.enter(4)
    presenter.publishPlayback(KEY, { ...playbackAt(3), choice: 'cut' })
    for (const no of [3, 4]) presenter.enter(no)
    expect(lastChoiceOf(presenter.playbacks[KEY])).toBe('cut')
    for (const no of [1, 2, 3, 4]) presenter.enter(no)
    expect(presenter.playbacks).toEqual({})
  })

  it('discards its playback in a visitor’s tab', () => {
    let no = 3
    const tab = openSession({
      deck: 'deck',
      isPresenter: () => false,
      position: () => ({ no, clicks: 0 }),
      navigate: () => {},
      channel: bus.channel,
    })
    for (const key of [KEY, '40/election']) tab.publishPlayback(key, playbackAt(3))
    tab.reportPosition(String(++no))
    expect(Object.keys(tab.shownPlaybacks.value)).toEqual(['40/election'])
  })

  it('keeps the playback when a new presenter window joins the audience’s slide', () => {
    openWindow('viewer').publishPlayback(KEY, playbackAt(3))
    const presenter = openPresenter()
    bus.deliver()
    expect([presenter.isFollowing(), Object.keys(presenter.playbacks)]).toEqual([true, [KEY]])
    for (const no of [5, 4]) presenter.enter(no)
    expect(presenter.playbacks).toEqual({})
  })
})
