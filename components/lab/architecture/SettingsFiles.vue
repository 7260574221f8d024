<script setup lang="ts">
/** A dialog with the files of `public/reglages` that give a real cluster the ticked remedies. */
import { onMounted, useTemplateRef } from 'vue'
import { withoutRegionMarks } from '../../../core/region-marks.ts'
import type { Architecture } from '../../../sim/ui/architecture.ts'
import SummaryCode from '../../article/summary/SummaryCode.vue'
import { adaptationsOf, remediesIn } from './settings-files.ts'
import TwoClustersChecklist from './TwoClustersChecklist.vue'
import { REMEDY_LABELS } from './wording.ts'

const { architecture } = defineProps<{ architecture: Architecture }>()
defineEmits<{ close: [] }>()

// Bundled rather than fetched, so that the single HTML file has them too.
const TEXTS = import.meta.glob<string>('../../../public/reglages/*', { query: '?raw', import: 'default', eager: true })

const allFiles = Object.entries(TEXTS).map(([path, text]) => {
  const name = path.split('/').at(-1)!
  const labels = remediesIn(name, architecture).map(each => REMEDY_LABELS[each])
  return { name, text, labels, href: `${import.meta.env.BASE_URL}reglages/${name}` }
})
const files = allFiles.filter(({ labels }) => labels.length > 0)
const citedFiles = allFiles.filter(file => !files.includes(file) && files.some(({ text }) => text.includes(file.name)))
const dialog = useTemplateRef('dialog')
onMounted(() => dialog.value?.showModal())

/** A click on the backdrop has the dialog as its target, like one on its padding. */
function closeFromBackdrop({ clientX, clientY }: MouseEvent): void {
  const { left, right, top, bottom } = dialog.value!.getBoundingClientRect()
  if (clientX < left || clientX > right || clientY < top || clientY > bottom) dialog.value!.close()
}
</script>

<template>
  <dialog ref="dialog" aria-labelledby="settings-files-title" @close="$emit('close')" @click.self="closeFromBackdrop">
    <form method="dialog" class="lab-buttons">
      <h2 id="settings-files-title">Vos réglages</h2>
      <button type="submit">Fermer</button>
    </form>
    <TwoClustersChecklist v-if="architecture.clusters === 2" />
    <p v-else-if="files.length === 0">Aucun réglage n’est coché. Cochez-en un pour voir ses fichiers.</p>
    <p v-else>L’en-tête de chaque fichier dit ce qui a été essayé, et ce qu’il faut adapter.</p>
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
  </dialog>
</template>

<style scoped>
dialog {
  width: min(920px, 100vw - 16px);
  max-width: none;
  margin: 4svh auto auto;
  padding: 0 16px 12px;
  border: 2px solid var(--ink);
  border-radius: 12px;
  background: var(--surface);
  color: var(--ink);
}
dialog::backdrop {
  background: rgb(0 0 0 / 50%);
}
/* « Fermer » stays in view above a long file. */
form {
  position: sticky;
  z-index: 2;
  top: 0;
  justify-content: space-between;
  padding-block: 12px 8px;
  background: var(--surface);
}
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
code {
  font-family: var(--font-code);
}
span {
  font-weight: 400;
}
a {
  color: var(--accent-text);
  line-height: 44px;
  text-decoration: underline;
}
</style>
