<script setup lang="ts">
/**
 * Offers the replay player to a visitor who has reached the bare slides. Like Slidev's controls, it appears only when
 * the pointer moves, and never before an audience.
 */
import { requestReplay, useHasAudience } from './mode.ts'
import { useNav } from '../../composables/slidev.ts'
import { themeText } from '../../composables/theme-config.ts'

const { currentLayout, isPlaying } = useNav()
const hasAudience = useHasAudience()
const coverHasChoices = themeText('speakers') === ''
</script>

<template>
  <Teleport v-if="isPlaying && !hasAudience && !(currentLayout === 'cover' && coverHasChoices)" to="body">
    <aside class="replay-offer" aria-label="Conférence en ligne">
      <button type="button" @pointerdown.prevent @click="requestReplay(true)">Suivre avec le texte des orateurs</button>
    </aside>
  </Teleport>
</template>

<style scoped>
.replay-offer {
  position: fixed;
  z-index: 20;
  top: 0;
  left: 50%;
  translate: -50%;
}
:root:not(.pointer-active) .replay-offer:not(:focus-within) {
  display: none;
}
/* Low enough to stay above the slide's title. */
button {
  min-height: 28px;
  padding: 0 16px;
  border-radius: 0 0 10px 10px;
  background: var(--ink);
  color: var(--surface);
  font: 600 17px var(--font-text);
  white-space: nowrap;
}
@media (--touch) {
  button {
    min-height: 44px;
  }
}
button:hover,
button:focus-visible {
  outline: 3px solid var(--accent);
}
</style>
