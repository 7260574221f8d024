<script setup lang="ts">
/**
 * The title slide's cluster, on the front door and the booklet's cover. It runs only while in view. Once the reader
 * acts on it, its verdict replaces the legend.
 */
import { ref, useTemplateRef } from 'vue'
import { useElementVisibility } from '@vueuse/core'
import CoverPicture from '../slide/cover/CoverPicture.vue'
import CoverVerdict from '../slide/cover/CoverVerdict.vue'
import type { Verdict } from '../scene/renderer.ts'
import { hasPaperFigures } from './usePrinting.ts'
import { useScrolling } from './viewport.ts'

const isInView = useElementVisibility(useTemplateRef('root'))
const { isScrolling } = useScrolling()
const verdict = ref<Verdict | null>(null)
</script>

<template>
  <div ref="root" class="lire-cover">
    <CoverPicture :live="isInView && !hasPaperFigures" :still="isScrolling" alone narrow @verdict="verdict = $event" />
    <div class="legend screen-only">
      <p v-if="!verdict"><b>3 voix sur 3.</b> Chaque rond est un control plane, et la couronne marque leur leader.</p>
      <CoverVerdict :verdict="verdict" />
    </div>
  </div>
</template>

<style scoped>
.picture {
  width: 100%;
  max-width: 620px;
  height: auto;
  margin: 0 auto;
  touch-action: manipulation;
}
.legend {
  /* Two lines, so that a verdict does not move the choices. */
  min-height: 2.6em;
  margin-top: 0.4em;
  color: var(--ink-soft);
  font-size: 0.9em;
  line-height: 1.3;
  text-align: center;
}
.legend b {
  color: var(--good);
}
.legend :deep(.verdict) {
  font-weight: 700;
}
@media screen and (--phone-width) {
  .lire-cover {
    margin-inline: -12px;
  }
}
@media print {
  .picture {
    width: 150mm;
    max-width: none;
  }
  .picture :deep(.asks) {
    display: none;
  }
}
</style>
