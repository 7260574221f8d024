<script setup lang="ts">
/** Checkboxes for playing the shortened talk and for text-to-speech. Each appears only if it is available. */
import durations from 'virtual:deck-durations'
import { usePreferences } from '../site/preferences.ts'

defineProps<{ hasShortVersion: boolean; canReadAloud: boolean }>()
const preferences = usePreferences()
</script>

<template>
  <div v-if="hasShortVersion || canReadAloud">
    <label v-if="hasShortVersion" class="check-option">
      <input v-model="preferences.isShort" type="checkbox" />Version courte, en
      {{ durations.talkMinutes[0] }}&nbsp;minutes
    </label>
    <label v-if="canReadAloud" class="check-option">
      <input v-model="preferences.readsAloud" type="checkbox" />Lire à voix haute
    </label>
  </div>
</template>

<style scoped src="../player/check-option.css"></style>
<style scoped>
label {
  font-weight: 600;
}
</style>
