<script setup lang="ts">
/** A picture of a slide at one click, as in Slidev's overview, without what the text around it already says. */
import { computed, defineAsyncComponent, useTemplateRef } from 'vue'
import { useElementSize } from '@vueuse/core'
import { useSteadyFlows } from '../../player/useSteadyFlows.ts'
import { providePortrait } from '../../../composables/replay-state.ts'
import { createFixedClicks, loadSlide, useNav } from '../../../composables/slidev.ts'
import '../../replay/portrait-figures.css'

const {
  slideNo,
  click,
  upright,
  alive,
  maxHeight = Infinity,
} = defineProps<{
  slideNo: number
  click: number
  /** Lays a drawing out for an upright phone, instead of scaling it down. */
  upright?: boolean
  /** A taller upright drawing is scaled down to this, px. */
  maxHeight?: number
  /** Whether its steady flows move. */
  alive?: boolean
}>()
providePortrait(() => upright)
const Slide = defineAsyncComponent(loadSlide)
const route = useNav().slides.value[slideNo - 1]
const clicks = createFixedClicks(route, () => click)

const root = useTemplateRef('root')
useSteadyFlows(() => alive, root)
const { height } = useElementSize(root)
const scale = computed(() => (upright && height.value > maxHeight ? maxHeight / height.value : undefined))
</script>

<template>
  <div ref="root" :class="upright ? 'upright-figure' : 'scaled'" :style="{ scale }" aria-hidden="true" inert>
    <Slide :clicks-context="clicks" render-context="overview" :route="route" />
  </div>
</template>

<style>
/* `figure.css` sets the sizes. */
.still .scaled {
  --slidev-slide-container-scale: var(--scale);

  position: relative;
  width: calc(var(--width) * 1px);
  height: calc(var(--height) * 1px);
  transform: scale(var(--scale));
  transform-origin: 0 0;
}
/* Slidev gives a slide a fixed size and takes it out of the flow. */
.still .upright-figure :is(.slidev-page, .slidev-layout) {
  position: static;
  width: 100%;
  height: auto;
  padding: 0;
  overflow: visible;
  font-size: 16px;
  overflow-wrap: normal;
}
.still .upright-figure .slidev-layout > * {
  flex: none;
  margin: 0 !important;
}
.still .upright-figure .slidev-layout > :is(h2, p) {
  font-size: 16px;
}
.still .upright-figure .slidev-layout > table :is(th, td) {
  padding: 5px 8px 5px 0;
  font-size: 14px;
  white-space: normal;
}
/* A figure that is cropped from its slide leaves out the conference's template. */
.still:not(.crop-slide) .slidev-page,
.still .upright-figure .slidev-page {
  --margin-fit: 1 !important;
  --margin-top: 0 !important;
  --margin-right: 0 !important;
  --margin-bottom: 0 !important;
  --margin-left: 0 !important;

  background: none;
}
.still.crop-run .slidev-layout {
  padding: 8px 10px 4px;
}
.still.crop-drawing .scaled .slidev-layout {
  justify-content: center;
  padding: 4px 10px;
}
.still.crop-drawing .scaled .slidev-layout > :is(.picture, .board) {
  margin: 0;
}
.still.crop-drawing .slidev-layout::after,
.still.crop-run .run-caption,
.still:not(.crop-slide) :is(h1, .frame-logos, .frame-background),
.still h1:first-of-type,
.still :is(.frame-mark, .frame-source, .hypervisors figcaption) {
  display: none !important;
}
</style>
