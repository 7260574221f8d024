<script setup lang="ts">
/** Progress bar and cancel button shown while a long simulation is recomputed. */
import OutlinedButton from '../scene/panels/OutlinedButton.vue'

defineProps<{ progress: number }>()
const emit = defineEmits<{ cancel: [] }>()
</script>

<template>
  <span class="recording-progress">
    <progress max="1" :value="progress" aria-label="Avancement" />
    <OutlinedButton @click="emit('cancel')">Annuler</OutlinedButton>
  </span>
</template>

<style scoped>
.recording-progress {
  display: inline-flex;
  align-items: center;
  gap: 10px;
}
button {
  min-height: 32px;
  padding: 0 12px;
  font-size: 16px;
}
</style>
