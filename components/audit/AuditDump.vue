<script setup lang="ts">
/** Takes kubectl's output, pasted or as files. The text is kept if it is unreadable, and erased once it is read. */
import { ref, useTemplateRef } from 'vue'
import { LIMITS } from '../../composables/audit/presentation.ts'

const { load } = defineProps<{ load: (files: readonly Blob[]) => Promise<boolean> }>()

const DUMP_COMMAND = 'kubectl get nodes,pods,deploy,sts,ds,pv,pvc -A -o json'
const TABLE_COMMAND = 'kubectl get nodes -L topology.kubernetes.io/zone'
/** Laying out a longer text in a text area freezes the page. */
const MAX_DISPLAYED_CHARACTERS = 1_000_000

const text = ref('')
const fileInput = useTemplateRef('fileInput')

async function submit(): Promise<void> {
  if (await load([new Blob([text.value])])) text.value = ''
}

function loadLargePaste(event: ClipboardEvent): void {
  const pasted = event.clipboardData?.getData('text') ?? ''
  if (pasted.length <= MAX_DISPLAYED_CHARACTERS) return
  event.preventDefault()
  void load([new Blob([pasted])])
}

function openFiles(): void {
  const input = fileInput.value!
  if (input.files?.length) void load(Array.from(input.files))
  input.value = ''
}
</script>

<template>
  <form class="audit-stack" @submit.prevent="submit">
    <code class="audit-command">{{ DUMP_COMMAND }}</code>
    <!-- Spell checkers may send the text to a server, and autocomplete saves it with the session. -->
    <textarea
      v-model="text"
      rows="2"
      aria-label="Sortie de kubectl"
      placeholder="Collez le résultat, ou déposez le fichier."
      spellcheck="false"
      autocomplete="off"
      wrap="off"
      @paste="loadLargePaste"
    />
    <div class="audit-row">
      <button type="submit" class="audit-primary">Analyser</button>
      <button type="button" @click="fileInput?.click()">Ouvrir un fichier</button>
      <input ref="fileInput" type="file" multiple hidden @change="openFiles" />
      <small>JSON ou YAML, {{ LIMITS.bytes / 1e6 }} Mo au plus.</small>
    </div>
    <small
      >Pour le control plane seul : <code>{{ TABLE_COMMAND }}</code></small
    >
  </form>
</template>
