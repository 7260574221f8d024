<script setup lang="ts">
/** What the speakers say at the current click, then what the visitor can do: resume, bet or return to the talk. */
import { computed, shallowRef, useTemplateRef, watch } from 'vue'
import { useEventListener, useResizeObserver } from '@vueuse/core'
import { plural } from '../../composables/plural.ts'
import { usePreferences } from '../../composables/replay/preferences.ts'
import { currentRun, isPortrait } from '../../composables/replay/state.ts'
import { useNav } from '../../composables/slidev.ts'
import { withVoices } from '../../composables/voices.ts'
import { chapterLabel } from '../frame/chapters.ts'
import VoicesLegend from '../frame/VoicesLegend.vue'
import ReplayBets from './ReplayBets.vue'
import ReplayOffScript from './ReplayOffScript.vue'
import ReplayOptions from './ReplayOptions.vue'
import type { Autoplay } from './useAutoplay.ts'
import type { Position } from './usePosition.ts'

/** The last paragraph's margin and the padding, which hold no text. */
const MAX_HIDDEN_PX = 16

const { position, autoplay } = defineProps<{
  position: Position
  autoplay: Autoplay
  /** Whether the slide is scaled down to the width of an upright phone. */
  isSmall: boolean
}>()
const { go, hasNext, clicksTotal, currentLayout } = useNav()
const preferences = usePreferences()
const isFirst = computed(() => position.slide.no === 1)

const text = useTemplateRef('text')
/** On an upright phone, the speech scrolls with the slide. */
const scroller = computed(() => (isPortrait.value ? document.documentElement : text.value))
const hiddenHeight = (box: HTMLElement) => box.scrollHeight - box.clientHeight

// Unattended, a long speech scrolls during the middle half of its step, unless the visitor scrolls it.
let isScrolledByVisitor = false
const stopScrolling = () => (isScrolledByVisitor = true)
useEventListener(scroller, ['wheel', 'touchmove'], stopScrolling, { passive: true })
watch(
  () => position.key,
  () => {
    isScrolledByVisitor = false
    scroller.value?.scrollTo({ top: 0, behavior: 'instant' })
  },
)
watch(
  () => autoplay.progress,
  progress => {
    const wouldHideAnimation = isPortrait.value && currentRun.value?.playing.value
    if (!scroller.value || isScrolledByVisitor || wouldHideAnimation) return
    scroller.value.scrollTo(0, hiddenHeight(scroller.value) * (2 * progress - 0.5))
  },
)

// A cut between two lines, or under the slide, looks like the end.
const hasMoreText = shallowRef(false)
function measureText(): void {
  const box = scroller.value
  hasMoreText.value = box !== null && hiddenHeight(box) - box.scrollTop > MAX_HIDDEN_PX
}
useResizeObserver([text, document.body], measureText)
useEventListener(window, 'scroll', measureText, { capture: true, passive: true })
watch(() => position.key, measureText, { flush: 'post' })
function scrollOnePage(): void {
  stopScrolling()
  scroller.value!.scrollBy({ top: 0.7 * scroller.value!.clientHeight })
}
</script>

<!-- eslint-disable vue/no-v-html -- the deck's own notes, rendered when it is built -->
<template>
  <aside class="replay-speech">
    <div
      ref="text"
      class="speech"
      role="region"
      aria-label="Ce qui se dit"
      tabindex="0"
      @keydown.up.down.stop="stopScrolling"
    >
      <VoicesLegend v-if="isFirst && position.hasNotes" class="hint" />
      <p v-else-if="clicksTotal > 0" class="hint counter">Étape {{ position.click + 1 }} sur {{ clicksTotal + 1 }}</p>
      <p v-if="position.click === 0 && position.skippedCount > 0" class="hint">
        Version courte&nbsp;: {{ plural(position.skippedCount, 'diapositive sautée', 'diapositives sautées') }}.
      </p>
      <div class="spoken" aria-live="polite" v-html="withVoices(position.step.html)" />
      <p v-if="!position.hasNotes" class="hint">Cette version est publiée sans le texte des orateurs.</p>
      <p v-if="isSmall && position.click === 0 && currentLayout !== 'chapter' && !isFirst" class="hint">
        Tournez le téléphone pour agrandir l’image.
      </p>
      <p v-else-if="position.click === 0 && currentRun?.live.value" class="hint">
        Dans l’image, touchez ce que vous voulez casser.
      </p>
    </div>
    <div class="cards">
      <button
        v-if="hasMoreText && !autoplay.isOffScript"
        type="button"
        class="replay-button more"
        @click="scrollOnePage"
      >
        Lire<span class="sr-only"> la suite</span> ↓
      </button>
      <div v-if="isFirst && !autoplay.isPlaying" class="replay-card">
        <button
          v-if="position.savedSlide"
          type="button"
          class="replay-button primary"
          @click="go(position.savedSlide.no, preferences.position.click)"
        >
          Continuer où vous en étiez&nbsp;: {{ chapterLabel(position.savedSlide.chapter) }}
        </button>
        <p v-else><b>Suivant</b> avance à votre rythme. <b>Lecture</b> déroule toute la conférence.</p>
        <ReplayOptions :has-short-version="position.hasShortVersion" :can-read-aloud="autoplay.canReadAloud" />
      </div>
      <ReplayOffScript v-if="autoplay.isOffScript && currentRun" :key="position.slide.no" :controller="currentRun" />
      <ReplayBets v-else />
      <p v-if="position.isAtEnd && hasNext" class="replay-card" role="status">
        <span>Fin de la conférence. <b>Suivant</b> ouvre les annexes.</span>
      </p>
    </div>
  </aside>
</template>

<style scoped>
.replay-speech {
  position: fixed;
  inset: 0 0 var(--replay-bar) var(--replay-slide-width);
  display: flex;
  flex-direction: column;
  overflow-y: auto;
  border-left: 1px solid var(--rule);
  background: var(--surface);
}
.speech {
  flex: 0 1 auto;
  min-height: 48px;
  padding: 56px 20px 4px;
  overflow-y: auto;
  outline-offset: -3px;
  font-size: clamp(17px, 1.35vw, 26px);
  overflow-wrap: anywhere;
}
.speech :deep(p) {
  margin: 0 0 0.6em;
}
.cards {
  position: relative;
  flex: none;
}
.more {
  position: absolute;
  right: 8px;
  bottom: calc(100% + 4px);
  font-size: 15px;
}
.hint {
  color: var(--ink-quiet);
  font-size: 15px;
}
@media (--upright) {
  .replay-speech {
    inset: var(--replay-slide-height) 0 var(--replay-bar);
    border-top: 1px solid var(--rule);
    border-left: 0;
  }
}
@media (--upright), (--phone-height) {
  .speech {
    padding: 10px 12px 0;
    line-height: 1.3;
  }
  .counter {
    display: none;
  }
}
/* The cards stay above the bar while the page scrolls, so their containing block must be the page. */
[data-replay='portrait'] .replay-speech {
  display: contents;
}
[data-replay='portrait'] .cards {
  position: sticky;
  z-index: 6;
  bottom: var(--replay-bar);
  display: flow-root;
  background: var(--surface);
}
@media (prefers-reduced-motion: no-preference) {
  :global(:root[data-replay]),
  .speech {
    scroll-behavior: smooth;
  }
}
</style>
