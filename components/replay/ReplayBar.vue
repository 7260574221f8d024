<script setup lang="ts">
/** The bar of the player with which visitors go through the talk on their own: progress, links and controls. */
import { computed } from 'vue'
import { SPEEDS, usePreferences } from '../site/preferences.ts'
import { replaySpeed } from '../../composables/replay-state.ts'
import { isClickUnfinished } from '../player/playback/current-run.ts'
import { useNav } from '../../composables/slidev.ts'
import { chapterLabel } from '../../core/chapters.ts'
import ReplayChapters from './ReplayChapters.vue'
import ReplayIcon from './ReplayIcon.vue'
import ReplayLinks from './ReplayLinks.vue'
import type { Autoplay } from './useAutoplay.ts'
import type { Position } from './usePosition.ts'
import type { SpeechPages } from './useSpeechPages.ts'

const { position, autoplay, pages, awaitsBet } = defineProps<{
  position: Position
  autoplay: Autoplay
  pages: SpeechPages
  awaitsBet: boolean
}>()
const emit = defineEmits<{ open: [dialog: 'menu' | 'keys'] }>()
const { next, prev, hasNext, hasPrev } = useNav()
const preferences = usePreferences()

const minutesLeft = computed(() => Math.max(1, Math.round(position.secondsLeft / replaySpeed.value / 60)))
const playLabel = computed(() => {
  if (autoplay.isPlaying) return 'Pause'
  if (autoplay.isInterrupted) return 'Reprendre'
  return position.isAtEnd ? 'Revoir' : 'Lecture'
})
/** The bet is in view and unanswered: its answers are then the main buttons. */
const skipsBet = computed(() => awaitsBet && !pages.hasMore)

function cycleSpeed(): void {
  preferences.value.speed = SPEEDS[(SPEEDS.indexOf(replaySpeed.value) + 1) % SPEEDS.length]
}
</script>

<template>
  <div class="replay-bar" role="navigation" aria-label="Lecture de la conférence">
    <ReplayChapters :chapters="position.chapters" />
    <div class="links">
      <button type="button" class="menu" aria-haspopup="dialog" @click="emit('open', 'menu')">
        <ReplayIcon name="menu" /><span class="sr-only">Sommaire et réglages&nbsp;: </span>
        <span class="chapter">{{ chapterLabel(position.slide.chapter) }}</span>
      </button>
      <span class="time-left">{{ position.isAtEnd ? 'Fin' : `encore ${minutesLeft}\u00A0min` }}</span>
      <ReplayLinks :alias="position.slide.alias" />
      <button type="button" class="replay-link wide-only" aria-haspopup="dialog" @click="emit('open', 'keys')">
        Touches
      </button>
    </div>
    <div class="controls">
      <button type="button" class="replay-button wide-only" @click="cycleSpeed">
        Vitesse ×{{ replaySpeed.toLocaleString('fr') }}
      </button>
      <button
        type="button"
        class="replay-button play"
        :class="{ primary: autoplay.isInterrupted }"
        :style="{ '--done': `${autoplay.isPlaying ? 100 * autoplay.progress : 0}%` }"
        @click="autoplay.toggle"
      >
        <ReplayIcon :name="autoplay.isPlaying ? 'pause' : 'play'" /><span>{{ playLabel }}</span>
      </button>
      <button type="button" class="replay-button" aria-label="Rejouer cette étape" @click="autoplay.repeatStep">
        <ReplayIcon name="repeat" /><span class="wide-only">Rejouer</span>
      </button>
      <button type="button" class="replay-button" aria-label="Précédent" :aria-disabled="!hasPrev" @click="prev()">
        <ReplayIcon name="previous" /><span class="wide-only">Précédent</span>
      </button>
      <button
        type="button"
        class="replay-button next"
        :class="{ primary: !autoplay.isInterrupted && !skipsBet && (pages.hasMore || !position.isAtEnd) }"
        :aria-disabled="!hasNext && !pages.hasMore && !isClickUnfinished"
        @click="pages.hasMore && !isClickUnfinished ? pages.turn() : next()"
      >
        <span>{{ skipsBet ? 'Sans parier' : 'Suivant' }}</span><ReplayIcon name="next" />
      </button>
    </div>
  </div>
</template>

<style scoped>
.replay-bar {
  position: fixed;
  z-index: 7;
  inset: auto 0 0;
  display: flex;
  flex-wrap: wrap;
  align-content: space-between;
  gap: 0 20px;
  height: var(--replay-bar);
  padding: 0 8px 5px;
  background: var(--surface);
  white-space: nowrap;
}
.links,
.controls,
.menu {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 0;
}
.links {
  flex: 1 1 0;
  gap: 14px;
}
.chapter {
  overflow: hidden;
  font-weight: 700;
  text-overflow: ellipsis;
}
.time-left {
  margin-right: auto;
  color: var(--ink-quiet);
}
.menu {
  min-width: 44px;
  min-height: 44px;
}
.controls .play {
  min-width: 128px;
  background-image: linear-gradient(to right, var(--mark) var(--done), transparent var(--done));
}
.next {
  flex: 1;
}
@media (--medium) {
  .replay-bar .wide-only {
    display: none !important;
  }
}
/* One row, to leave the height to the slide. The menu has the links too. */
@media (--portrait) {
  .replay-bar {
    column-gap: 6px;
  }
  .links {
    flex: none;
  }
  .links > :deep(:not(.menu)),
  .chapter {
    display: none !important;
  }
  .menu {
    justify-content: center;
    border: 2px solid var(--ink);
    border-radius: 8px;
  }
  .controls {
    flex: 1 1 0;
    gap: 4px;
    font-size: 15px;
  }
  .controls .play,
  .controls .next {
    flex: auto;
    gap: 3px;
    min-width: 0;
    padding: 0;
  }
}
@media (--small-phone) {
  .controls :is(.play, .next) {
    font-size: 14px;
  }
  .controls :is(.play, .next) > [aria-hidden] {
    display: none;
  }
}
</style>
