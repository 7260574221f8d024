/** One window's copy of the talk's state, and the rules by which it changes. */
import { shallowReactive } from 'vue'
import type { Playback } from '../player/playback/playback.ts'
import { restorePlaybacks, savePlaybacks, type StorageOptions } from './saved-playbacks.ts'
import type { Stamp } from './stamps.ts'
import { mergeStates, type Playbacks, type Position, type TalkState } from './talk-state.ts'

/** @param publish sends a change made here to the other windows */
export function createReplica(options: StorageOptions, publish: (state: TalkState) => void) {
  const openedAt = Date.now()
  let state: TalkState = { stamp: 0, position: null, priority: 0, playbacks: restorePlaybacks(options) }
  const playbacks = shallowReactive({ ...state.playbacks })

  function merge(other: TalkState): void {
    state = mergeStates(state, other)
    if (JSON.stringify(state.playbacks) === JSON.stringify(playbacks)) return
    for (const key of Object.keys(playbacks)) if (!(key in state.playbacks)) delete playbacks[key]
    Object.assign(playbacks, state.playbacks)
    savePlaybacks(options, playbacks)
  }

  function change(fields: Partial<TalkState>): void {
    merge({ ...state, ...fields })
    publish(state)
  }

  return {
    state: () => state,
    playbacks,
    merge,
    /**
     * A move has the stamp of its input, not of the moment when it is applied. What a window does on waking therefore
     * loses to every press made while it was frozen.
     */
    move(inputStamp: Stamp, position: Position, keptPlaybacks: Playbacks = state.playbacks): void {
      change({ stamp: Math.max(inputStamp, state.stamp + 1), position, priority: 0, playbacks: keptPlaybacks })
    },
    /**
     * Gives a position to a talk that nobody has moved. Among windows that are being shown, the last one opened wins:
     * the others were forgotten. Among the rest, the first one does: the others are joining it.
     */
    offer(position: Position, { isShown }: { isShown: boolean }): void {
      if (!state.position) merge({ ...state, position, priority: isShown ? openedAt : -openedAt })
    },
    setPlayback: (key: string, playback: Playback) => change({ playbacks: { [key]: playback } }),
  }
}
