<script setup lang="ts">
/** Buttons that download a run's current image or its trace. */
import { ref } from 'vue'
import { filesOf, type Downloads, type OfferedFile } from './downloads.ts'
import { saveFile } from './save.ts'

defineProps<{ downloads: Downloads }>()
const isGenerating = ref(false)
const status = ref('')

async function download({ name, create }: OfferedFile): Promise<void> {
  if (isGenerating.value) return
  isGenerating.value = true
  status.value = 'Préparation du fichier…'
  try {
    saveFile(name, await create())
    status.value = `Téléchargé : ${name}`
  } catch (error) {
    status.value = `Le téléchargement a échoué : ${(error as Error).message}`
  } finally {
    isGenerating.value = false
  }
}
</script>

<template>
  <div class="downloads" role="group" aria-label="Télécharger">
    <button
      v-for="file in filesOf(downloads)"
      :key="file.name"
      type="button"
      :aria-disabled="isGenerating"
      @pointerdown.prevent
      @click="download(file)"
    >
      {{ file.label }}
    </button>
    <p role="status">{{ status }}</p>
  </div>
</template>

<style scoped>
.downloads {
  display: flex;
  flex-wrap: wrap;
  gap: 8px;
}
.downloads p {
  flex-basis: 100%;
  overflow-wrap: anywhere;
}
</style>
