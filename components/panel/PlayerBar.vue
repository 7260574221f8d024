<script setup lang="ts">
/** Mobile playback bar: the timeline, then back, undo, play, more and forward. The buttons never move or disappear. */
import type { TimelineData } from '../../composables/run/useTimeline.ts'
import Timeline from './Timeline.vue'

defineProps<{
  /** The playhead, in simulated µs. */
  at: number
  interactive: boolean
  playing: boolean
  timeline: TimelineData | null
  noLeaderLabel?: string
  /** Whether there is an action to undo. */
  undoable: boolean
  backLabel: string
  forwardLabel: string
  /** Whether the « … » popup is open. */
  moreOpen: boolean
}>()
const emit = defineEmits<{ toggle: []; seek: [at: number]; undo: []; back: []; forward: []; more: [] }>()
</script>

<template>
  <div class="player-bar" role="group" aria-label="Commandes">
    <div class="time">
      <Timeline
        v-if="timeline"
        :data="timeline"
        :at="at"
        :interactive="interactive"
        :no-leader-label="noLeaderLabel"
        slim
        @seek="emit('seek', $event)"
      />
    </div>
    <div class="buttons">
      <button type="button" :aria-label="backLabel" @pointerdown.prevent @click="emit('back')">
        <svg viewBox="0 0 32 32" aria-hidden="true"><path d="M15 6 4 16l11 10M28 6 17 16l11 10" /></svg>
      </button>
      <button
        type="button"
        aria-label="Annuler"
        :aria-disabled="!undoable"
        @pointerdown.prevent
        @click="undoable && emit('undo')"
      >
        <svg viewBox="0 0 32 32" aria-hidden="true"><path d="M11 5 4 12l7 7M5 12h14a7 7 0 0 1 0 14h-7" /></svg>
      </button>
      <button
        type="button"
        class="play"
        :aria-label="playing ? 'Mettre en pause' : 'Lire la suite'"
        @pointerdown.prevent
        @click="emit('toggle')"
      >
        <svg viewBox="0 0 32 32" aria-hidden="true">
          <path :d="playing ? 'M8 6h6v20H8zM18 6h6v20h-6z' : 'M9 5l19 11L9 27z'" />
        </svg>
      </button>
      <button
        type="button"
        aria-label="Plus de commandes"
        aria-haspopup="dialog"
        :aria-expanded="moreOpen"
        @pointerdown.prevent
        @click="emit('more')"
      >
        <svg class="dots" viewBox="0 0 32 32" aria-hidden="true">
          <circle cx="6" cy="16" r="3.2" />
          <circle cx="16" cy="16" r="3.2" />
          <circle cx="26" cy="16" r="3.2" />
        </svg>
      </button>
      <button type="button" :aria-label="forwardLabel" @pointerdown.prevent @click="emit('forward')">
        <svg viewBox="0 0 32 32" aria-hidden="true"><path d="M4 6l11 10L4 26M17 6l11 10-11 10" /></svg>
      </button>
    </div>
  </div>
</template>

<style scoped>
.player-bar {
  box-sizing: border-box;
  display: flex;
  flex-direction: column;
  justify-content: center;
  padding: 0 16px;
  background: var(--surface);
  border-top: 2px solid var(--edge);
  touch-action: manipulation;
  user-select: none;
}
.time {
  height: 44px;
  display: flex;
}
.buttons {
  display: flex;
  justify-content: space-between;
  align-items: center;
  height: 60px;
}
button {
  box-sizing: border-box;
  display: grid;
  place-items: center;
  width: 56px;
  height: 56px;
  padding: 0;
  border: 0;
  border-radius: 50%;
  background: none;
  color: var(--ink);
  cursor: pointer;
}
button:focus-visible {
  outline: 3px solid var(--accent);
  outline-offset: -3px;
}
button:active,
[aria-expanded='true'] {
  background: var(--accent-tint);
}
button[aria-disabled='true'] {
  color: var(--link);
  cursor: default;
  background: none;
}
svg {
  width: 28px;
  height: 28px;
  fill: none;
  stroke: currentColor;
  stroke-width: 3.5;
  stroke-linecap: round;
  stroke-linejoin: round;
}
.dots,
.play svg {
  fill: currentColor;
  stroke: none;
}
.play,
.play:active {
  background: var(--ink);
  color: var(--surface);
}
@media (max-height: 700px) {
  .buttons {
    height: 52px;
  }
  button {
    width: 48px;
    height: 48px;
  }
}
@media (min-width: 640px) {
  .player-bar {
    flex-direction: row-reverse;
    align-items: center;
    gap: 20px;
  }
  .time {
    flex: 1;
    min-width: 0;
  }
  .buttons {
    flex: none;
    gap: 8px;
  }
}
</style>
