<script setup lang="ts">
/** A dialog with the files of `public/reglages` that give a real cluster the ticked remedies. */
import { withoutRegionMarks } from '../../../core/region-marks.ts'
import type { Architecture } from '../../../sim/ui/architecture.ts'
import SummaryCode from '../../article/summary/SummaryCode.vue'
import LabDialog from './LabDialog.vue'
import { adaptationsOf, hrefOfFile, purposesOf } from './settings-files.ts'

const { architecture } = defineProps<{ architecture: Architecture }>()
defineEmits<{ close: [] }>()

// Bundled rather than fetched, so that the single HTML file has them too.
const TEXTS = import.meta.glob<string>('../../../public/reglages/*', { query: '?raw', import: 'default', eager: true })

const allFiles = Object.entries(TEXTS).map(([path, text]) => {
  const name = path.split('/').at(-1)!
  return { name, text, labels: purposesOf(name, architecture), href: hrefOfFile(name) }
})
const files = allFiles.filter(({ labels }) => labels.length > 0)
const citedFiles = allFiles.filter(file => !files.includes(file) && files.some(({ text }) => text.includes(file.name)))
</script>

<template>
  <LabDialog title="Vos réglages" @close="$emit('close')">
    <p v-if="files.length === 0">Aucun réglage n’est coché. Cochez-en un pour voir ses fichiers.</p>
    <p v-else>Chaque fichier dit ce qu’il faut adapter, et ce qui a été essayé.</p>
    <details v-for="{ name, text, labels, href } in files" :key="name" class="lab-fold" :open="files.length === 1">
      <summary>
        <code>{{ name }}</code> <span>{{ labels.join(' · ') }}</span>
      </summary>
      <p v-for="each in adaptationsOf(name, architecture)" :key="each" class="adaptation">{{ each }}</p>
      <a :href="href" download>Télécharger {{ name }}</a>
      <SummaryCode :code="withoutRegionMarks(text)" copyable />
    </details>
    <p v-if="citedFiles.length > 0">
      Les commentaires citent aussi&nbsp;:
      <a v-for="{ name, href } in citedFiles" :key="name" :href="href" class="cited" download>{{ name }}</a>
    </p>
  </LabDialog>
</template>

<style scoped>
.adaptation {
  margin-top: 4px;
  padding: 4px 8px;
  border-left: 4px solid var(--notice);
  background: var(--notice-tint);
}
.cited {
  display: inline-block;
  margin-right: 12px;
}
span {
  font-weight: 400;
}
a {
  line-height: 44px;
}
</style>
