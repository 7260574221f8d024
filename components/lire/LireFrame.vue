<script setup lang="ts">
/**
 * A frame in the talk's text, with its caption. Its box has its size before scripts run, so that no text moves. The
 * frame of a run gives way to the player on request.
 */
import { computed, defineAsyncComponent, onMounted, ref, useTemplateRef } from 'vue'
import { useElementSize, useIntersectionObserver } from '@vueuse/core'
import type { FrameBlock, Section } from 'virtual:deck-reading'
import { loadPlayback } from '../../composables/run/persisted-runs.ts'
import { SLIDE_CONTENT_SELECTOR } from '../handout/slide-content.ts'
import { drawnUpTo } from './usePrinting.ts'

const { frame, section, storageKey } = defineProps<{ frame: FrameBlock; section: Section; storageKey: string }>()

const Still = defineAsyncComponent(() => import('./Still.vue'))
const InlineRun = defineAsyncComponent(() => import('./InlineRun.vue'))

const root = useTemplateRef('root')
const { width } = useElementSize(useTemplateRef('still'))
const wasNearViewport = ref(false)
useIntersectionObserver(root, entries => (wasNearViewport.value ||= entries.some(entry => entry.isIntersecting)), {
  rootMargin: '100% 0px',
})
const isDrawn = computed(() => wasNearViewport.value || section.no <= drawnUpTo.value)

/** 'resumed' if the reader had started this player before a reload. */
const player = ref<'closed' | 'started' | 'resumed'>('closed')
onMounted(() => {
  if (section.runs === 'single' && loadPlayback(storageKey)) player.value = 'resumed'
})
</script>

<!-- eslint-disable vue/no-v-html -- the deck's own text, rendered when it is built -->
<template>
  <figure ref="root" class="lire-frame" :class="{ playing: player !== 'closed' }">
    <div
      v-if="player !== 'closed'"
      class="player screen-only"
      role="group"
      :aria-label="`Simulation : ${section.title}`"
    >
      <InlineRun
        v-if="wasNearViewport"
        :slide-no="section.no"
        :storage-key="storageKey"
        :first-cue="player === 'started' ? Math.max(1, frame.click) : undefined"
      />
    </div>
    <div
      ref="still"
      class="still"
      :class="`crop-${frame.crop}`"
      role="img"
      :aria-label="frame.alt"
      :style="width ? { '--screen-width': width } : undefined"
      :data-waitfor="isDrawn ? SLIDE_CONTENT_SELECTOR : undefined"
    >
      <Still v-if="isDrawn" :slide-no="section.no" :click="frame.click" />
    </div>
    <figcaption>
      <span v-html="frame.captionHtml" />
      <button
        v-if="section.runs === 'single'"
        type="button"
        class="screen-only"
        :aria-label="`Jouer : ${section.title}`"
        @click="player = 'started'"
      >
        Jouer
      </button>
    </figcaption>
  </figure>
</template>

<style scoped>
.lire-frame {
  margin: 0.8em 0;
  break-inside: avoid;
  overflow-anchor: none;
}
/* Sizes are in pixels of the slide. Without containment, Chromium shrinks every page to fit a slide's hidden overflow. */
.still {
  --width: 920;
  --height: 399;
  --scale: calc(var(--shown-width, var(--screen-width, 0)) / var(--width));

  aspect-ratio: var(--width) / var(--height);
  contain: strict;
}
.crop-drawing {
  --height: 434;
}
.crop-slide {
  --width: 980;
  --height: 552;

  outline: 1px solid var(--edge);
}
figcaption {
  display: flex;
  gap: 12px;
  align-items: center;
  justify-content: space-between;
  color: var(--ink-quiet);
  font-size: 0.92em;
  line-height: 1.3;
}
button {
  flex: none;
  min-height: 44px;
  padding: 0 16px;
  border-radius: 22px;
  background: var(--ink);
  color: var(--surface);
  font-weight: 600;
}
button::before {
  content: '▶\FE0E\A0';
  font-size: 0.85em;
}
/* A height independent of the content, so the text below never shifts. */
.player {
  height: clamp(280px, 100svh - 104px, 450px);
}
@media screen {
  .playing :is(.still, figcaption) {
    display: none;
  }
}
@media screen and (--portrait) {
  .player {
    height: clamp(420px, 100svh - 104px, 660px);
  }
  .still {
    margin: 0 -16px 4px;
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
    justify-content: center;
    text-align: center;
  }
}
</style>
