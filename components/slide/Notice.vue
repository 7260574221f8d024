<script setup lang="ts">
/** A dismissible banner that lists the warnings for the speakers. The presenter's slide shrinks to make room. */
import { notices } from '../../composables/notices.ts'
</script>

<template>
  <Teleport defer to=".slidev-presenter .grid-section.main">
    <div class="notice" role="status">
      <div>
        <p v-for="sentence in notices" :key="sentence">{{ sentence }}</p>
      </div>
      <button type="button" @pointerdown.prevent @click="notices = []">Compris</button>
    </div>
  </Teleport>
</template>

<style scoped>
.notice {
  display: flex;
  gap: 16px;
  align-items: center;
  justify-content: space-between;
  margin: 0 8px 8px;
  padding: 4px 12px;
  border: 2px solid var(--ink);
  border-radius: 8px;
  background: var(--surface);
  color: var(--ink);
  font: 16px / 1.35 var(--font-text);
}

button {
  padding: 3px 12px;
  border: 2px solid var(--ink);
  border-radius: 8px;
}
</style>
