<script setup lang="ts">
/** The banner of a page that is missing a script. */
import { loadProblem } from './recovery.ts'

const MESSAGES = {
  waiting: 'Chargement interrompu : il reprendra tout seul au retour de la connexion.',
  stuck: 'Chargement interrompu : rechargez la page pour voir ce qui manque.',
  replaced: 'Le site a été mis à jour : rechargez la page pour voir ce qui manque.',
}
</script>

<template>
  <p v-if="loadProblem" class="load-status" role="alert">{{ MESSAGES[loadProblem] }}</p>
</template>

<style scoped>
.load-status {
  position: fixed;
  z-index: 9999;
  inset: 6px 6px auto;
  width: fit-content;
  margin: 0 auto;
  padding: 4px 14px;
  border-radius: 8px;
  background: var(--ink);
  color: var(--surface);
  font: 600 1rem / 1.35 var(--font-text);
  pointer-events: none;
}
</style>
