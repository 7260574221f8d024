<script setup lang="ts">
/** Buttons that download a run's current image or its trace. */
import { computed, ref } from 'vue'
import { availableFormats, createFile, type Downloads, type FileFormat } from './downloads.ts'
import { saveFile } from './save.ts'

const props = defineProps<{ downloads: Downloads }>()
const LABELS: Readonly<Record<FileFormat, string>> = {
  svg: 'Télécharger l’image (SVG)',
  png: 'Télécharger l’image (PNG)',
  trace: 'Télécharger la trace (JSON)',
}
const formats = computed(() => availableFormats(props.downloads))
const isGenerating = ref(false)
const status = ref('')

async function download(format: FileFormat): Promise<void> {
  if (isGenerating.value) return
  isGenerating.value = true
  status.value = 'Préparation du fichier…'
  try {
    const { name, content } = await createFile(props.downloads, format)
    saveFile(name, content)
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
      v-for="format in formats"
      :key="format"
      type="button"
      :aria-disabled="isGenerating"
      @pointerdown.prevent
      @click="download(format)"
    >
      {{ LABELS[format] }}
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
  margin: 0;
  overflow-wrap: anywhere;
}
</style>
