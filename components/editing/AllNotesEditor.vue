<script setup lang="ts">
/** `/notes-edit` under the development server. */
import { slides } from '../../composables/slidev.ts'
import { useAllNotes } from './useAllNotes.ts'

const notes = useAllNotes(() => slides.value.length)
</script>

<template>
  <textarea v-model="notes" class="all-notes" aria-label="Les notes de toutes les diapositives" />
</template>

<style scoped>
.all-notes {
  display: block;
  width: 100%;
  height: 100%;
  padding: 20px;
  background: transparent;
  line-height: 1.75;
  outline: none;
  resize: none;
}
</style>
