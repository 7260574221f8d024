<script setup lang="ts">
/**
 * The reading page's sticky bar: progress and search. `/` focuses the field and Escape clears it. The number of matches
 * is announced to screen readers.
 */
import { ref } from 'vue'
import { onSlashKey } from '../../composables/focus.ts'
import { plural } from '../../composables/plural.ts'

const query = defineModel<string>({ required: true })
defineProps<{ matchCount: number; isSearching: boolean; progressText: string }>()
const field = ref<HTMLInputElement>()

onSlashKey(() => {
  field.value?.focus()
  field.value?.select()
})
</script>

<template>
  <div class="lire-search">
    <form role="search" aria-label="Dans le texte" @submit.prevent>
      <label for="lire-recherche">Chercher</label>
      <input
        id="lire-recherche"
        ref="field"
        v-model="query"
        type="search"
        autocomplete="off"
        spellcheck="false"
        aria-keyshortcuts="/"
        @keydown.esc="query = ''"
      />
      <output class="found" for="lire-recherche" role="status">{{
        !isSearching ? '' : matchCount === 0 ? 'aucune section' : plural(matchCount, 'section', 'sections')
      }}</output>
    </form>
    <p v-if="progressText && !isSearching" class="where">{{ progressText }}</p>
  </div>
</template>

<style scoped>
.lire-search {
  position: sticky;
  top: 0;
  z-index: 1;
  margin: 0 -16px;
  padding: 8px 16px;
  background: var(--paper);
  border-bottom: 1px solid var(--rule);
}
form {
  display: flex;
  flex-wrap: wrap;
  gap: 4px 12px;
  align-items: center;
}
label {
  font-weight: 600;
}
input {
  flex: 1;
  min-width: 0;
  height: 44px;
  padding: 0 12px;
  border: 2px solid var(--link);
  border-radius: 8px;
  background: var(--surface);
  font: inherit;
}
.found {
  min-width: 8.5em;
  color: var(--ink-soft);
}
.found:empty {
  display: none;
}
/* Out of the flow, so that showing it does not shift the text. */
.where {
  position: absolute;
  left: 0;
  right: 0;
  top: 100%;
  padding: 2px 16px 4px;
  overflow: hidden;
  background: var(--paper);
  border-bottom: 1px solid var(--rule);
  color: var(--ink-soft);
  font-size: 0.9rem;
  white-space: nowrap;
  text-overflow: ellipsis;
}
@media (--narrow) {
  .found {
    flex-basis: 100%;
  }
}
</style>
