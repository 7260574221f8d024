<script setup lang="ts">
/* @slidev-injection */
/** Says which edits the development server has not saved, and why. It is mounted outside Slidev's application. */
defineProps<{ errors: ReadonlyMap<string, string>; isReloadPending: boolean }>()

/** In the presenter's window, the banner goes under the slide, where it hides no notes. */
const findPlace = () => document.querySelector('.slidev-presenter .grid-section.main') ?? document.body
</script>

<template>
  <Teleport v-if="errors.size > 0 || isReloadPending" :to="findPlace()">
    <div class="save-errors" role="alert">
      <p v-for="[name, reason] in errors" :key="name">
        <strong>{{ name }} non enregistrée&nbsp;:</strong> {{ reason }}
      </p>
      <p v-if="errors.size === 0">La page se mettra à jour quand vous cliquerez hors du texte.</p>
    </div>
  </Teleport>
</template>

<style scoped>
body > .save-errors {
  position: fixed;
  z-index: 9999;
  bottom: 56px;
  left: 4px;
  max-width: min(640px, 92vw);
}

.save-errors {
  margin: 0 8px 8px;
  padding: 8px 16px;
  border-radius: 8px;
  background: var(--ink);
  color: var(--surface);
  font: 18px / 1.35 var(--font-text);
  pointer-events: none;
}
</style>
