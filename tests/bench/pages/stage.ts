/**
 * Browser script that times the whole simulation UI: drawing, timeline, one panel and the event log. The real render
 * loop runs on a fake clock, so that every measurement renders the same frames.
 */
import { createApp, defineComponent, h, nextTick, ref, shallowRef } from 'vue'
import '../../../styles/base.css'
import '../../../styles/colours.css'
import SidePanel from '../../../components/player/panels/SidePanel.vue'
import Player from '../../../components/player/Player.vue'
import type { AnyRenderer } from '../../../components/scene/renderer.ts'
import { loadRenderer } from '../../../components/player/worlds.ts'
import { pausedAtCue } from '../../../components/player/playback/playhead.ts'
import type { Speed } from '../../../components/player/playback/playback.ts'
import { loadWorldOf } from '../../../components/player/playback/runs.ts'
import {
  usePlaybackController,
  type PlaybackController,
} from '../../../components/player/playback/usePlaybackController.ts'
import { stages, type StageWorkload, type StageName } from '../stages.ts'

/** Frames excluded from the results, to skip loading, compilation and the first layout. */
const WARM_UP_FRAMES = 60
const FRAME_INTERVAL_MS = 1000 / 60
const FAKE_CLOCK_START_MS = 1_767_225_600_000

/**
 * Returns the script time of each frame in ms, Vue's DOM update included.
 *
 * @param shouldRender false to compute frames without rendering them
 */
export async function measure(
  name: StageName,
  shouldRender: boolean,
  speed: Speed,
  frameCount: number,
): Promise<number[]> {
  const workload: StageWorkload = stages[name]
  const { scenario } = workload
  await loadWorldOf(scenario)
  const renderer = await loadRenderer(scenario.world)
  const {
    Date: { now },
    requestAnimationFrame,
    cancelAnimationFrame,
  } = globalThis
  const nextFrame = () => new Promise(done => requestAnimationFrame(done))
  const frameTimesMs: number[] = []
  let fakeNowMs = FAKE_CLOCK_START_MS
  /** By request id. These ids are negative, to tell them from those that the browser has already given. */
  const pendingCallbacks = new Map<number, FrameRequestCallback>()
  let lastRequestId = 0
  const controller = usePlaybackController<unknown>({
    scenario: shallowRef(scenario),
    ready: ref(true),
    // The simulation is on screen, so it animates.
    live: ref(true),
    windowId: () => 'bench',
  })
  const app = createApp(
    shouldRender ? createStageComponent(renderer, controller, workload.panel) : { render: () => null },
  )
  try {
    // Mounts paused at the scenario's first caption (cue 0), as version 1 of the player's state.
    controller.setPlayback({ ...pausedAtCue(controller.run(), 0, 1, 'bench'), speed })
    app.mount('#app')
    await nextFrame()
    // From here on, the frames that the player and the scene's flows request are held for the loop below to time.
    Date.now = () => fakeNowMs
    globalThis.requestAnimationFrame = callback => {
      pendingCallbacks.set(--lastRequestId, callback)
      return lastRequestId
    }
    globalThis.cancelAnimationFrame = id => (id < 0 ? pendingCallbacks.delete(id) : cancelAnimationFrame(id))
    // Setting `startedAt`, the wall-clock start time, starts playback.
    controller.setPlayback({ ...controller.playback.value!, startedAt: fakeNowMs })
    for (let i = 1 - WARM_UP_FRAMES; i <= frameCount; i++) {
      await nextFrame()
      const start = performance.now()
      fakeNowMs += FRAME_INTERVAL_MS
      const callbacks = [...pendingCallbacks.values()]
      pendingCallbacks.clear()
      for (const callback of callbacks) callback(fakeNowMs)
      await nextTick()
      if (i > 0) frameTimesMs.push(performance.now() - start)
      for (const selector of Object.keys(workload.minElementCounts))
        maxElementCounts[selector] = Math.max(
          maxElementCounts[selector] ?? 0,
          document.querySelectorAll(selector).length,
        )
    }
  } finally {
    Date.now = now
    Object.assign(globalThis, { requestAnimationFrame, cancelAnimationFrame })
    controller.stop()
    app.unmount()
  }
  if (controller.error.value !== '') throw new Error(controller.error.value)
  return frameTimesMs
}

function createStageComponent(renderer: AnyRenderer, controller: PlaybackController<unknown>, panel: string) {
  return defineComponent({
    render: () =>
      h(
        'div',
        { style: 'position: relative; display: flex; flex-direction: column; width: 980px; height: 480px; gap: 6px' },
        [
          h(
            Player,
            {
              renderer,
              controller,
              frame: controller.frame.value!,
              caption: 'Le trafic est établi.',
              cue: 0,
              live: true,
              panel,
              layout: 'page',
            },
            {
              beside: () =>
                h(SidePanel, {
                  class: 'stage-panel',
                  renderer,
                  controller,
                  frame: controller.frame.value!,
                  panel: 'journal',
                  interactive: true,
                }),
            },
          ),
        ],
      ),
  })
}

/** Highest number of simultaneous matches for each selector. */
export const maxElementCounts: Record<string, number> = {}
