<script setup lang="ts">
/** The picture of the visitor's architecture, and its clock. */
import { computed, provide } from 'vue'
import { useMediaQuery } from '@vueuse/core'
import { BREAKPOINTS } from '../../../core/breakpoints.ts'
import { SECOND, spanText } from '../../../sim/ui/numbers.ts'
import FigureButton from '../../article/figures/FigureButton.vue'
import SceneDescription from '../../player/narration/SceneDescription.vue'
import RunScene from '../../player/RunScene.vue'
import type { Playing } from './usePlayedTrial.ts'
import type { DrawnPart } from '../../../sim/ui/architecture.ts'
import { STOPS_ON_TOUCH } from '../../scene/stops-on-touch.ts'
import { partOf, type PartTarget } from './drawn-parts.ts'

const { playing } = defineProps<{
  playing: Playing
  /** A failure is chosen, and has not been played yet. */
  isWaiting: boolean
}>()
defineEmits<{ start: []; repair: []; touch: [part: DrawnPart] }>()
const { frame, renderer, error, span, elapsed, position, isPlaying, isPaused, isByHand } = playing

const isPortrait = useMediaQuery(BREAKPOINTS.portrait)
const elapsedLabel = computed(() => spanText(Math.floor(elapsed.value / SECOND) * SECOND))

provide(STOPS_ON_TOUCH, true)
</script>

<template>
  <div>
    <div class="drawing">
      <p v-if="error" role="alert">{{ error }}</p>
      <template v-else-if="frame && renderer">
        <!-- A scene follows the fields that its first view had, and stretched storage adds one. -->
        <RunScene
          :key="Object.keys(frame.view as object).join()"
          v-bind="{ renderer, frame }"
          interactive
          acts-at-once
          shows-control-plane
          messages="protocol"
          :alive="!isPaused"
          :narrow="isPortrait"
          @open="$emit('touch', partOf($event as PartTarget))"
        />
        <SceneDescription :key="frame.world" :renderer="renderer" :frame="frame" :still="!isPlaying" />
      </template>
      <p v-else role="status">Chargement de la simulation…</p>
    </div>
    <div v-if="span > 0 || isWaiting" class="clock">
      <!-- One button for both roles, so that it keeps the keyboard's focus. -->
      <FigureButton
        :class="{ start: isWaiting }"
        :icon="isWaiting ? undefined : isPlaying ? 'pause' : 'play'"
        :label="isWaiting ? 'Jouer la panne' : isPlaying ? 'Pause' : 'Jouer'"
        @click="isWaiting ? $emit('start') : playing.toggle()"
      />
      <span v-if="isWaiting" class="hint">Pour l’instant, tout fonctionne.</span>
      <template v-else>
        <input
          v-model.number="position"
          type="range"
          max="1"
          step="0.005"
          :aria-label="isByHand ? 'Temps depuis le dernier geste' : 'Temps depuis la panne'"
          :aria-valuetext="elapsedLabel"
        />
        <b>+&nbsp;{{ elapsedLabel }}</b>
        <FigureButton :label="isByHand ? 'Tout annuler' : 'Annuler la panne'" @click="$emit('repair')" />
      </template>
    </div>
    <p v-else class="clock hint needs-scripts">
      Choisissez une panne, ou appuyez sur un élément du dessin pour l’arrêter.
    </p>
    <slot />
  </div>
</template>

<style scoped>
.drawing {
  position: relative;
  height: clamp(240px, 100svh - 420px, 460px);
  margin-top: 8px;
}
.drawing > p {
  padding-top: 4em;
  text-align: center;
}
.drawing :deep(.scene) {
  width: 100%;
  height: 100%;
}
.clock {
  display: flex;
  align-items: center;
  gap: 10px;
  height: 44px;
}
.clock button {
  height: 36px;
}
.clock .start {
  background: var(--ink);
  color: var(--surface);
}
.hint {
  color: var(--ink-soft);
  line-height: 1.2;
}
input {
  flex: 1;
  min-width: 0;
  height: 44px;
  accent-color: var(--accent-text);
}
b {
  min-width: 6.2em;
  font-variant-numeric: tabular-nums;
  white-space: nowrap;
}
@media (--phone-height) {
  .drawing {
    height: max(210px, 100svh - 156px);
  }
}
@media (--portrait) {
  .drawing {
    height: clamp(240px, 100svh - 400px, 100vw);
    margin-top: 4px;
  }
  .clock {
    gap: 6px;
    font-size: 15px;
  }
}
</style>
