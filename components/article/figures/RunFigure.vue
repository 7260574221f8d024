<script setup lang="ts">
/**
 * A run in the article: its scene, a line with the result, and the scenario's choices. All three have their size before
 * scripts run and keep it. The simulation exists only while the figure is near the viewport.
 */
import { computed, defineAsyncComponent, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { useIntersectionObserver } from '@vueuse/core'
import type { FrameBlock, Section } from 'virtual:deck-reading'
import { publicUrl } from '../../../composables/place.ts'
import FigureButton from './FigureButton.vue'
import type InlineRunComponent from './InlineRun.vue'
import { KEY_FRAMES_FILE, keyFrameId } from '../../../core/article/key-frames.ts'
import { MAX_LENGTH } from './status-line.ts'
import { useSingleTabStop } from './useSingleTabStop.ts'
import { useHasStoppedOn, useIsNearViewport, useIsUpright } from '../viewport.ts'
import './figure.css'

const { frame, section } = defineProps<{ frame: FrameBlock; section: Section; storageKey: string }>()

type Run = InstanceType<typeof InlineRunComponent>
const InlineRun = defineAsyncComponent(() => import('./InlineRun.vue'))
/** The share of the scene that must be in view for it to start, and the share under which it stops. */
const [START_RATIO, STOP_RATIO] = [0.8, 0.2]

/** A section's second figure goes on from where the first one stopped. */
const firstCue = Math.max(
  0,
  ...section.blocks.map(block => (block.kind === 'frame' && block.click < frame.click ? block.click : 0)),
)
/** With the same buttons, it would look like a copy of the first. */
const choices = firstCue === 0 ? frame.choices : []

/** Only in the prerendered page of a published site. */
const keyFrameUrl =
  import.meta.env.SSR && publicUrl()
    ? `${import.meta.env.BASE_URL}${KEY_FRAMES_FILE}#${keyFrameId(section.no, frame.click)}`
    : ''

useSingleTabStop(useTemplateRef('figure'))
const box = useTemplateRef('box')
const isNearViewport = useIsNearViewport(box)
const isUpright = useIsUpright()
const isInView = ref(false)
useIntersectionObserver(
  () => (isNearViewport.value ? box.value : null),
  entries => {
    const { intersectionRatio } = entries.at(-1)!
    isInView.value = intersectionRatio >= (isInView.value ? STOP_RATIO : START_RATIO)
  },
  { threshold: [STOP_RATIO, START_RATIO] },
)
// A jump takes the figure out of view and far away at once, which ends the observation before it reports.
watch(isNearViewport, () => (isInView.value &&= isNearViewport.value))
const isLookedAt = useHasStoppedOn(isInView)

const run = useTemplateRef<Run>('run')
const hasPlayed = ref(false)
const isDrawn = computed(() => run.value?.isDrawn ?? false)
/** The text may give the key frame a caption of its own. */
const showsKeyCaption = computed(() => run.value?.isAtKeyFrame && frame.captionHtml !== '')
const isPrerendered = import.meta.env.SSR

/** A button may be pressed before the simulation has loaded. */
const command = shallowRef<((run: Run) => void) | null>(null)
watch([command, isDrawn], () => {
  if (!command.value || !isDrawn.value) return
  if (!isInView.value) box.value!.scrollIntoView({ block: 'nearest' })
  command.value(run.value!)
  command.value = null
})
</script>

<!-- eslint-disable vue/no-v-html -- the deck's own text, rendered when it is built -->
<template>
  <figure
    ref="figure"
    class="lire-frame run-figure screen-only"
    :class="{ playing: run?.isActive }"
    :aria-label="`Simulation\u00A0: ${section.title}`"
    :data-slidev-no="section.no"
  >
    <div ref="box" class="drawing" :class="{ undrawn: !isDrawn }">
      <InlineRun
        v-if="isNearViewport"
        ref="run"
        v-model:has-played="hasPlayed"
        v-bind="{ slideNo: section.no, firstCue, storageKey, isInView: isLookedAt, narrow: isUpright }"
        :key-cue="frame.click"
        :start="frame.start"
      />
      <noscript v-if="keyFrameUrl"><img :src="keyFrameUrl" :alt="frame.alt" /></noscript>
    </div>
    <p v-if="!isDrawn" class="result"><noscript v-if="isPrerendered" v-html="frame.captionHtml" /></p>
    <p v-else-if="showsKeyCaption" class="result" :class="{ bad: run?.isBad }" v-html="frame.captionHtml" />
    <p v-else class="result" :class="{ bad: run!.isBad, long: run!.resultText.length > MAX_LENGTH }">
      {{ run!.resultText }}
    </p>
    <div class="buttons">
      <FigureButton
        v-for="{ name, label } in choices"
        :key="name"
        class="choice"
        :label="label"
        :pressed="run?.choice === name"
        @click="command = loaded => loaded.choose(name)"
      />
      <div class="buttons">
        <FigureButton icon="reset" label="Revenir au départ" @click="command = loaded => loaded.reset()" />
        <FigureButton
          class="play"
          :icon="run?.isActive ? 'pause' : 'play'"
          :label="run?.isActive ? 'Pause' : 'Jouer'"
          @click="command = loaded => loaded.playOrPause()"
        />
      </div>
    </div>
  </figure>
</template>

<style scoped>
/* The shapes of `CANVAS` and `NARROW_CANVAS`. The limit keeps the buttons in view on a short screen. */
.drawing {
  position: relative;
  width: 100%;
  max-height: max(180px, 100svh - 170px);
  aspect-ratio: 1168 / 540;
  scroll-margin-top: 56px;
  contain: size layout;
  z-index: 1;
  touch-action: manipulation;
}
img {
  width: 100%;
  height: 100%;
}
.drawing :deep(.action-menu button) {
  flex: none;
  min-height: 44px;
}
@media (--portrait) {
  .drawing {
    width: calc(100% + 24px);
    margin-inline: -12px;
    aspect-ratio: 760 / 800;
  }
  .drawing :deep(.action-menu) {
    inset: auto 4px -52px !important;
    max-height: 100%;
  }
  .drawing :deep(.action-menu button) {
    white-space: normal;
  }
  /* A label takes two lines before the buttons take two rows. */
  .buttons > .choice {
    flex: 1 1 min-content;
    max-width: max-content;
  }
}
</style>
