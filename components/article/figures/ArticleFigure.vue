<script setup lang="ts">
/** A figure of the article: a run that plays, or else a still picture of the slide, drawn once it is near. */
import { defineAsyncComponent, ref, useTemplateRef } from 'vue'
import { useElementSize, whenever } from '@vueuse/core'
import type { FrameBlock, Section } from 'virtual:deck-reading'
import { SLIDE_CONTENT_SELECTOR } from '../../../core/paper/slide-content.ts'
import RemediesFigure from '../remedies/RemediesFigure.vue'
import BoardFigure from './BoardFigure.vue'
import FigureSteps from './FigureSteps.vue'
import RunFigure from './RunFigure.vue'
import { useSteps } from './useSteps.ts'
import { useIsNearViewport, useIsUpright, useScrolling } from '../viewport.ts'
import './figure.css'

const { frame, section } = defineProps<{ frame: FrameBlock; section: Section; storageKey: string }>()

const Still = defineAsyncComponent(() => import('./Still.vue'))

const isOnlyPrinted = section.runs === 'single' || Boolean(frame.board || frame.hasRemedies)
const still = useTemplateRef('still')
const isUpright = useIsUpright()
const { isScrolling } = useScrolling()
const wasNearViewport = ref(false)
const isNearViewport = useIsNearViewport(() => (isOnlyPrinted || wasNearViewport.value ? null : still.value))
whenever(isNearViewport, () => (wasNearViewport.value = true))
// Measuring lays the page out, even inside a closed fold.
const { width, height } = useElementSize(() => (wasNearViewport.value ? still.value : null))
const keyClick = Math.min(frame.click, frame.lastClick ?? Infinity)
const click = frame.lastClick ? useSteps(still, keyClick, wasNearViewport) : ref(frame.click)
</script>

<!-- eslint-disable vue/no-v-html -- the deck's own text, rendered when it is built -->
<template>
  <RemediesFigure v-if="frame.hasRemedies" />
  <RunFigure v-else-if="section.runs === 'single'" v-bind="{ frame, section, storageKey }" />
  <BoardFigure v-else-if="frame.board" :settings="frame.board" :alt="frame.alt" />
  <figure class="lire-frame" :class="{ 'print-only': isOnlyPrinted }">
    <div
      ref="still"
      class="still"
      :class="[`crop-${frame.crop}`, { 'has-ratio': frame.uprightRatio, 'undrawn': !wasNearViewport }]"
      role="img"
      :aria-label="frame.alt"
      :style="{ '--screen-width': width || undefined, '--upright-ratio': frame.uprightRatio }"
      :data-waitfor="wasNearViewport ? SLIDE_CONTENT_SELECTOR : undefined"
    >
      <Still
        v-if="wasNearViewport"
        :slide-no="section.no"
        :click="click"
        :upright="isUpright && frame.crop === 'drawing'"
        :alive="section.runs === 'pair' && !isScrolling"
        :max-height="height"
      />
    </div>
    <FigureSteps v-if="frame.lastClick" v-model="click" class="screen-only" :last="frame.lastClick" />
    <figcaption v-if="frame.captionHtml" :class="{ 'of-other-step': click !== keyClick }" v-html="frame.captionHtml" />
  </figure>
</template>

<style scoped>
.lire-frame {
  break-inside: avoid;
}
.still {
  --scale: calc(var(--shown-width, var(--screen-width, 0)) / var(--width));
}
.crop-run {
  --height: 429;
}
figcaption {
  color: var(--ink-quiet);
  font-size: 0.92em;
  line-height: 1.3;
}
.of-other-step {
  visibility: hidden;
}
/* A drawing takes its upright layout. The build knows the shape of an illustration, and a chart is fitted to one height. */
@media screen and (--portrait) {
  .still {
    margin: 0 -4px 4px;
  }
  .crop-drawing {
    --row-padding: 7px;

    display: grid;
    align-content: center;
    grid-template-columns: minmax(0, 1fr);
    aspect-ratio: var(--upright-ratio, auto);
    contain: size layout;
  }
  .crop-drawing:not(.has-ratio) {
    height: 520px;
  }
}
@media print {
  /* At least 126 mm, for the smallest labels to print at 7 pt. */
  .still {
    --shown-width: calc(140 / 25.4 * 96);

    width: 140mm;
    margin: 0 auto 1mm;
  }
  .still:empty::before {
    content: 'Image absente : utilisez le bouton « Imprimer » de la page. ' attr(aria-label);
  }
  figcaption {
    text-align: center;
  }
}
</style>
