<script setup lang="ts">
/** A static picture of a slide at one click, as in Slidev's overview, without what the text around it already says. */
import { defineAsyncComponent } from 'vue'
import { createFixedClicks, loadSlide, useNav } from '../../composables/slidev.ts'

const { slideNo, click } = defineProps<{ slideNo: number; click: number }>()
const Slide = defineAsyncComponent(loadSlide)
const route = useNav().slides.value[slideNo - 1]
const clicks = createFixedClicks(route, click)
</script>

<template>
  <div class="scaled" aria-hidden="true" inert>
    <Slide :clicks-context="clicks" render-context="overview" :route="route" />
  </div>
</template>

<style>
/* `LireFrame.vue` sets the sizes. */
.still .scaled {
  --caption-room: 0px;
  --print-link-room: 0;
  --slidev-slide-container-scale: var(--scale);

  position: relative;
  width: calc(var(--width) * 1px);
  height: calc(var(--height) * 1px);
  transform: scale(var(--scale));
  transform-origin: 0 0;
}
.still:not(.crop-slide) .slidev-page {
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
.still:not(.crop-slide) :is(h1, .frame-logos),
.still :is(.frame-mark, .frame-source, .print-link) {
  display: none !important;
}
</style>
