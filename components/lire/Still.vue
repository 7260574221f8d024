<script setup lang="ts">
/**
 * A static picture of a slide at one click, as in Slidev's overview. It is scaled to the column and only mounted near
 * the viewport.
 */
import { computed, defineAsyncComponent, ref } from 'vue'
import { useElementSize, useIntersectionObserver } from '@vueuse/core'
import { createFixedClicks, loadSlide } from '../../composables/slidev.ts'
import type { SlideRoute } from '../../composables/slidev.ts'

const props = defineProps<{ route: SlideRoute; click: number; label: string }>()
/** Slidev's default canvas width. */
const SLIDE_WIDTH_PX = 980

const Slide = defineAsyncComponent(loadSlide)
const clicks = createFixedClicks(props.route, props.click)

const frame = ref<HTMLElement>()
const isNearViewport = ref(false)
useIntersectionObserver(
  frame,
  entries => {
    isNearViewport.value = entries.at(-1)?.isIntersecting ?? false
  },
  { rootMargin: '100% 0px' },
)
const { width } = useElementSize(frame)
const scale = computed(() => width.value / SLIDE_WIDTH_PX)
</script>

<template>
  <div ref="frame" class="still" role="img" :aria-label="label">
    <div
      v-if="isNearViewport && scale > 0"
      class="scaled"
      aria-hidden="true"
      inert
      :style="{ 'transform': `scale(${scale})`, '--slidev-slide-container-scale': scale }"
    >
      <Slide :clicks-context="clicks" render-context="overview" :route="route" />
    </div>
  </div>
</template>

<style scoped>
.still {
  position: relative;
  width: 100%;
  aspect-ratio: 980 / 552;
  overflow: hidden;
  box-sizing: border-box;
  border: 1px solid var(--edge);
  border-radius: 8px;
  background: var(--paper);
  contain: strict;
}
.scaled {
  position: relative;
  width: 980px;
  height: 552px;
  transform-origin: 0 0;
}
</style>
