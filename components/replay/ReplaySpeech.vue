<script setup lang="ts">
/** What the speakers say at the current click, then what the visitor can do: resume, bet or return to the talk. */
import { computed, useTemplateRef, watchEffect } from 'vue'
import { plural } from '../../sim/ui/numbers.ts'
import { usePreferences } from '../site/preferences.ts'
import { currentRun, isClickUnfinished } from '../player/playback/current-run.ts'
import { useNav } from '../../composables/slidev.ts'
import { withVoices } from '../../composables/voices.ts'
import { chapterLabel } from '../../core/chapters.ts'
import VoicesLegend from '../slide/VoicesLegend.vue'
import ReplayBets from './ReplayBets.vue'
import ReplayOffScript from './ReplayOffScript.vue'
import ReplayOptions from './ReplayOptions.vue'
import type { Autoplay } from './useAutoplay.ts'
import type { Position } from './usePosition.ts'

const { position } = defineProps<{
  position: Position
  autoplay: Autoplay
  /** Whether the text goes on below its box. */
  hasMore: boolean
  /** Whether the slide is scaled down to the width of an upright phone. */
  isSmall: boolean
}>()
const emit = defineEmits<{ box: [element: HTMLElement | null]; awaitsBet: [question: string] }>()
const { go, hasNext, clicksTotal, currentLayout } = useNav()
const preferences = usePreferences()
const isFirst = computed(() => position.slide.no === 1)

const box = useTemplateRef('box')
watchEffect(() => emit('box', box.value))
</script>

<!-- eslint-disable vue/no-v-html -- the deck's own notes, rendered when it is built -->
<template>
  <div
    ref="box"
    class="replay-speech"
    :class="{ 'has-more': hasMore, 'off-script': autoplay.isOffScript }"
    role="region"
    aria-label="Ce qui se dit"
    tabindex="0"
    @keydown.up.down.stop
  >
    <div class="speech">
      <VoicesLegend v-if="isFirst && position.hasNotes" class="hint" />
      <p v-else-if="clicksTotal > 0" class="hint counter">Étape {{ position.click + 1 }} sur {{ clicksTotal + 1 }}</p>
      <p v-if="position.click === 0 && position.skippedCount > 0" class="hint">
        Version courte&nbsp;: {{ plural(position.skippedCount, 'diapositive sautée', 'diapositives sautées') }}.
      </p>
      <div class="spoken" v-html="withVoices(position.shownSpeech)" />
      <p v-if="isClickUnfinished" class="hint">Regardez l’image… <b>Suivant</b> termine l’animation.</p>
      <p v-if="!position.hasNotes" class="hint">Cette version est publiée sans le texte des orateurs.</p>
      <p v-if="isSmall && position.click === 0 && currentLayout !== 'chapter' && !isFirst" class="hint">
        Tournez le téléphone pour agrandir l’image.
      </p>
      <p v-else-if="position.click === 0 && currentRun?.live.value" class="hint needs-scripts">
        Dans l’image, touchez ce que vous voulez casser.
      </p>
    </div>
    <div class="cards">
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
      <ReplayBets v-else @awaits="emit('awaitsBet', $event)" />
      <p v-if="position.isAtEnd && hasNext && !isClickUnfinished" class="replay-card" role="status">
        <span>Fin de la conférence. <b>Suivant</b> ouvre les annexes.</span>
      </p>
    </div>
  </div>
</template>

<style scoped>
.replay-speech {
  position: fixed;
  inset: 0 0 var(--replay-bar) var(--replay-slide-width);
  display: flex;
  flex-direction: column;
  overflow-y: auto;
  overscroll-behavior: contain;
  border-left: 1px solid var(--rule);
  outline-offset: -3px;
  background: var(--surface);
}
/* The last line fades out, to show that the text goes on. */
.has-more {
  mask-image: linear-gradient(to top, transparent, #000 16px);
}
.speech {
  flex: none;
  padding: 56px 20px 4px;
  font-size: clamp(17px, 1.35vw, 26px);
  overflow-wrap: anywhere;
}
.speech :deep(p) {
  margin: 0 0 0.6em;
}
/* The speakers' key words. Only their names are in full bold. */
.spoken :deep(strong) {
  font-weight: 600;
}
.cards {
  flex: none;
}
/* The banner grows upwards, so that the buttons under it stay in place. */
.off-script .cards {
  position: sticky;
  bottom: 0;
  margin-top: auto;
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
  .off-script .cards {
    margin-top: 0;
  }
}
@media (--phone-width) and (--short) {
  .off-script .cards {
    margin-top: auto;
  }
}
@media (--upright), (--phone-height) {
  .speech {
    padding: 5px 12px 0;
    font-size: 16px;
    line-height: 1.25;
  }
  .speech :deep(p) {
    margin-bottom: 3px;
  }
  /* After a visitor's action the speech no longer describes the picture, and its card needs the room. */
  .counter,
  .off-script .speech {
    display: none;
  }
}
[data-replay='portrait'] .replay-speech {
  position: static;
  flex: 1 0 0;
  min-height: var(--replay-speech-height);
}
/* The card must be read whole before its button is tapped, so on a small phone the picture gives up some height. */
[data-replay='portrait'] .replay-speech.off-script {
  flex-basis: auto;
}
</style>
