/**
 * Keeps a run alive at its start, while its figure waits for the reader to break it. The story would go on to its own
 * failure, so the run plays a choice that has no step, over and over.
 */
import { computed, watch, type Ref } from 'vue'
import { SECOND, type Micros } from '../../../sim/ui/numbers.ts'
import { cueInstant, frameAt, recordAhead, WAITING, type Run } from '../../../sim/ui/run.ts'
import type { Speed } from '../../player/playback/playback.ts'
import type { PlaybackController } from '../../player/playback/usePlaybackController.ts'

export const WAITING_SPAN = 10 * SECOND
/** Room for a round trip between two sites, then a rest. */
const HEARTBEAT_SPAN: Micros = 18_000
const SEARCH_STEP: Micros = 2_000
/** More than etcd's interval between two heartbeats. */
const SEARCH_SPAN: Micros = 130_000

interface Loop {
  readonly from: Micros
  readonly to: Micros
  readonly speed: Speed
}

export function useWaitingRun(controller: PlaybackController<unknown>, isWatched: Readonly<Ref<boolean>>) {
  const { playback, branch, playing, reducedMotion } = controller
  const isWaiting = computed(() => playback.value?.choice === WAITING && branch.value === '')

  let loop: Loop | undefined
  function playLoop(): void {
    loop ??= loopOf(controller.run())
    if (loop.to === loop.from) return
    controller.setSpeed(loop.speed)
    controller.seek(loop.from)
    controller.resume(loop.to)
  }

  watch([isWaiting, isWatched, playing], () => {
    if (!isWaiting.value) return
    if (!isWatched.value || reducedMotion.value) controller.pause()
    else if (!playing.value) controller.captureErrors(playLoop)
  })
  // What the reader starts plays at the usual pace.
  watch(isWaiting, waits => !waits && playback.value?.speed !== 'tempo' && controller.setSpeed('tempo'))

  /** At real speed, a healthy run may change nothing in its picture. */
  const showsTraffic = computed(() => isWaiting.value && playing.value && playback.value?.speed === 1)

  return { isWaiting, showsTraffic }
}

/** A heartbeat in slow motion if the world shows some, since it lasts less than a frame. Otherwise, real time. */
function loopOf(run: Run): Loop {
  const start = cueInstant(run, 0)
  const end = recordAhead(run, start + WAITING_SPAN)
  for (let at = start + SEARCH_STEP; at + HEARTBEAT_SPAN <= Math.min(end, start + SEARCH_SPAN); at += SEARCH_STEP) {
    const { messages } = frameAt<{ messages?: readonly unknown[] }>(run, at).view
    if (!messages) break
    if (messages.length > 0) return { from: at - SEARCH_STEP, to: at + HEARTBEAT_SPAN, speed: 0.01 }
  }
  return { from: start, to: end, speed: 1 }
}
