/**
 * Windows that run real sessions without a browser. Each has its own clock and timers, and can be frozen. A message
 * waits in its sender's outbox, then in each receiver's inbox, as it does on its way through a browser or the server.
 */
import { vi } from 'vitest'
import { applyChange, type Change } from '../../components/player/playback/change.ts'
import { DEFAULT_VIEW_OPTIONS, type Playback } from '../../components/player/playback/playback.ts'
import type { RelativeMove } from '../../components/windows/requests.ts'
import { openSession, type Session } from '../../components/windows/session.ts'
import type { Position } from '../../components/windows/talk-state.ts'

export interface WindowSettings {
  readonly isPresenter: boolean
  readonly isVisible: boolean
  readonly clockOffsetMs: number
  /** With the names of the presses that led to it. */
  position: Position & { readonly presses: readonly string[] }
}

export interface SimulatedWindow extends WindowSettings {
  session: Session
  isFrozen: boolean
  receive: (event: MessageEvent) => void
  stopHandling: () => void
  readonly inbox: unknown[]
  readonly outbox: unknown[]
}

interface Timer {
  readonly owner: SimulatedWindow
  readonly callback: () => void
  readonly periodMs?: number
  dueAt: number
}

const TICK_MS = 250
const SCRIPTED: Playback = {
  cue: 0,
  epoch: '',
  branches: [],
  branch: '',
  tombstones: [],
  speed: 'tempo',
  viewOptions: DEFAULT_VIEW_OPTIONS,
  from: 0,
  startedAt: null,
  to: null,
  version: 0,
  author: '',
}

const keyOf = ({ position }: SimulatedWindow) => `${position.no}/scenario`
export const playbackOf = (window: SimulatedWindow) => window.session.playbacks[keyOf(window)] ?? SCRIPTED

/** Replaces the clock, the timers and the source of ids, until `vi.unstubAllGlobals`. */
export function simulateWindows() {
  const windows: SimulatedWindow[] = []
  const timers = new Set<Timer>()
  let [now, serial] = [1_800_000_000_000, 0]
  /** The window whose code is running. */
  let running: SimulatedWindow

  function addTimer(callback: () => void, delayMs: number, periodMs?: number): Timer {
    const timer = { owner: running, callback, dueAt: now + delayMs, periodMs }
    timers.add(timer)
    return timer
  }
  vi.stubGlobal('setTimeout', addTimer)
  vi.stubGlobal('setInterval', (callback: () => void, ms: number) => addTimer(callback, ms, ms))
  for (const name of ['clearTimeout', 'clearInterval']) vi.stubGlobal(name, (timer: Timer) => timers.delete(timer))
  vi.stubGlobal('Date', { now: () => now + (running?.clockOffsetMs ?? 0) })
  vi.stubGlobal('crypto', { getRandomValues: () => [(++serial * 7919) % 10_007] })

  function commit(window: SimulatedWindow, change: Change): void {
    window.session.publishPlayback(keyOf(window), applyChange(playbackOf(window), change, 0, window.session.id))
  }

  function showSimulation(window: SimulatedWindow): void {
    window.stopHandling?.()
    if (window.isVisible)
      window.stopHandling = window.session.onChangeRequest(keyOf(window), change => commit(window, change))
  }

  /** Any string is a press, which leads to the next slide. */
  function navigate(window: SimulatedWindow, to: string | Position): void {
    const { no, presses } = window.position
    window.position = typeof to === 'string' ? { no: no + 1, clicks: 0, presses: [...presses, to] } : { presses, ...to }
    window.session.reportPosition(String(window.position.no))
    showSimulation(window)
  }

  function open({ isPresenter, isVisible, clockOffsetMs, position }: WindowSettings): SimulatedWindow {
    const window = {
      isPresenter,
      isVisible,
      clockOffsetMs,
      position,
      inbox: [],
      outbox: [],
    } as unknown as SimulatedWindow
    running = window
    window.session = openSession({
      deck: 'deck',
      isPresenter: () => isPresenter,
      isVisible: () => isVisible,
      position: () => window.position,
      navigate: to => navigate(window, to),
      channel: () => ({
        postMessage: data => void window.outbox.push(data),
        addEventListener: (_, listener) => void (window.receive = listener),
        close() {},
      }),
    })
    showSimulation(window)
    windows.push(window)
    return window
  }

  function send(window: SimulatedWindow, count = Infinity): void {
    const messages = window.outbox.splice(0, count)
    for (const other of windows) if (other !== window) other.inbox.push(...messages)
  }

  function read(window: SimulatedWindow, count = Infinity): void {
    running = window
    if (!window.isFrozen) for (const data of window.inbox.splice(0, count)) window.receive({ data } as MessageEvent)
  }

  function tick(): void {
    now += TICK_MS
    for (const timer of timers) {
      if (timer.dueAt > now || timer.owner.isFrozen) continue
      if (timer.periodMs) timer.dueAt = now + timer.periodMs
      else timers.delete(timer)
      running = timer.owner
      timer.callback()
    }
  }

  function deliverAll(): void {
    for (let round = 0; windows.some(each => each.outbox.length || (!each.isFrozen && each.inbox.length)); round++) {
      if (round > 100) throw new Error('The windows never stop sending messages.')
      for (const window of windows) send(window)
      for (const window of windows) read(window)
    }
  }

  function touch(window: SimulatedWindow): void {
    running = window
    window.session.touch()
  }

  return {
    windows,
    open,
    send,
    read,
    tick,
    touch,
    /** A frozen window is discarded without a word. */
    close(window: SimulatedWindow): void {
      running = window
      if (!window.isFrozen) window.session.close()
      send(window)
      windows.splice(windows.indexOf(window), 1)
    },
    press(window: SimulatedWindow): void {
      const name = `press ${++serial}`
      touch(window)
      if (!window.session.requestNavigation(name as RelativeMove)) navigate(window, name)
    },
    breakSimulation(window: SimulatedWindow): void {
      const { version, branch } = playbackOf(window)
      const action = { id: `fault ${++serial}`, at: serial, action: { type: 'crash' } }
      const change: Change = { kind: 'act', baseVersion: version, branch, forkId: null, action, autoplay: false }
      touch(window)
      if (!window.session.requestChange(keyOf(window), change)) commit(window, change)
    },
    /** Delivers every message at once, for this long. */
    settle(durationMs = 1000): void {
      deliverAll()
      for (let elapsedMs = 0; elapsedMs < durationMs; elapsedMs += TICK_MS) {
        tick()
        deliverAll()
      }
    },
  }
}
