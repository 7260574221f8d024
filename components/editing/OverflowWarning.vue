<script setup lang="ts">
/** In the presenter's window of the development server, tells the author that the slide is cut or illegible. */
import { ref, useTemplateRef } from 'vue'
import { useIntervalFn } from '@vueuse/core'
import { useIsDisplayed } from '../../composables/slidev.ts'
import { describeFaults, measureSlides } from '../../core/paper/overflow.ts'

/** An edit, a click, a font or an image may each change the layout. */
const CHECK_INTERVAL_MS = 1000

const warning = useTemplateRef('warning')
const isDisplayed = useIsDisplayed()
const faults = ref<string | null>(null)

useIntervalFn(() => {
  const slide = warning.value?.closest('.slidev-page')
  faults.value = slide && isDisplayed.value ? describeFaults(measureSlides([slide])[0]) : null
}, CHECK_INTERVAL_MS)
</script>

<template>
  <div v-show="faults" ref="warning" class="frame-overflow">
    <template v-if="faults">Cette diapositive {{ faults }}.</template>
  </div>
</template>

<style scoped>
.frame-overflow {
  position: absolute;
  inset: 0 0 auto;
  padding: 8px 16px;
  background: var(--ink);
  color: var(--surface);
  font: 18px / 1.35 var(--font-text);
  pointer-events: none;
}
</style>
