<script setup lang="ts">
/** Opens the share dialog for the simulation on screen, and provides its link, image, video and event trace. */
import { getCurrentInstance, onBeforeUnmount } from 'vue'
import { defaultClip, timingOf } from './clip.ts'
import { labUrl, toSharedRun, exportTrace, type RunSource } from './sharing.ts'
import { verdictAt } from '../player/card/past-losses.ts'
import type { PlaybackController } from '../player/playback/usePlaybackController.ts'
import { tickText } from '../../sim/ui/numbers.ts'
import { normalizeForSearch } from '../../core/article/normalize.ts'
import type { AnyRenderer } from '../scene/renderer.ts'
import type { Downloads, ImageContent, VideoSource } from './downloads.ts'
import { renderImageSvg } from './drawing.ts'
import SharePanel from './SharePanel.vue'

const { renderer, controller, source, image } = defineProps<{
  renderer: AnyRenderer
  controller: PlaybackController<unknown>
  /** Required when the run is not an unmodified catalogue scenario. */
  source?: RunSource
  /** Id of the variant being compared, and the image of that comparison. */
  variant?: string
  image?: ImageContent | null
}>()
const emit = defineEmits<{ close: [] }>()

// Mounted each time the dialog opens, so nothing below is reactive. Pausing keeps the scene behind it as it is shared.
const interrupted = controller.playing.value ? controller.playback.value : null
controller.pause()
onBeforeUnmount(() => {
  // The clicker closes the dialog too, and has then moved on to another cue.
  if (interrupted && controller.playback.value?.epoch === interrupted.epoch) controller.resume(interrupted.to)
})
const frame = controller.frame.value
const sharedRun = toSharedRun(controller, source)
const { title } = sharedRun.scenario
const renderOptions = {
  renderer,
  title,
  messages: controller.playback.value?.viewOptions.messages ?? 'all',
  app: getCurrentInstance()!.appContext,
}

/** File name parts, such as "un-follower-fige-puis-repris" and "3,5s". */
const titleSlug = normalizeForSearch(title)
  .replaceAll(/[^a-z0-9]+/g, '-')
  .replaceAll(/^-|-$/g, '')
const timeSlug = (at: number) => tickText(at).replaceAll(/\s/g, '')

function videoSource(): VideoSource {
  const run = controller.run()
  return {
    defaultClip: defaultClip(run, sharedRun.at, controller.speed.value),
    end: Math.max(sharedRun.at, run.recorder.kernel.now),
    durationMsOf: clip => timingOf(run, clip).durationMs,
    fileNameOf: ({ from, to }) => `${titleSlug}-de-${timeSlug(from)}-a-${timeSlug(to)}`,
    async createVideo(clip) {
      const { createRunVideo } = await import('./video-of-run.ts')
      return createRunVideo(run, clip, renderOptions)
    },
  }
}

const sides = frame ? [{ frame, verdict: verdictAt(renderer, controller.run(), frame) }] : []
const downloads: Downloads = {
  name: `${titleSlug}-a-${timeSlug(sharedRun.at)}`,
  picture: frame ? () => renderImageSvg(image ?? { sides }, renderOptions) : undefined,
  video: frame && frame.at > 0 ? videoSource() : undefined,
  trace: () => exportTrace(sharedRun),
}
</script>

<template>
  <SharePanel :url="labUrl(sharedRun, variant)" :downloads="downloads" @close="emit('close')" />
</template>
