<script setup lang="ts">
/** Takes kubectl's output, pasted or as files. The text is kept if it is unreadable, and erased once it is read. */
import { ref, useTemplateRef } from 'vue'
import { chosenFiles } from './dump-files.ts'
import { DUMP_COMMANDS, LIMITS, TABLE_COMMAND, type DumpFile } from '../../sim/ui/audit.ts'
import AuditCommand from './AuditCommand.vue'

const { load } = defineProps<{ load: (files: readonly DumpFile[]) => Promise<boolean> }>()

/** Laying out a longer text in a text area freezes the page. */
const MAX_DISPLAYED_CHARACTERS = 1_000_000

const text = ref('')
const dumpCommand = ref(DUMP_COMMANDS['bash, zsh'])
const fileInput = useTemplateRef('fileInput')

const loadText = (content: string) => load([{ name: '', content: new Blob([content]) }])

async function submit(): Promise<void> {
  if (await loadText(text.value)) text.value = ''
}

function loadLargePaste(event: ClipboardEvent): void {
  const pasted = event.clipboardData?.getData('text') ?? ''
  if (pasted.length <= MAX_DISPLAYED_CHARACTERS) return
  event.preventDefault()
  void loadText(pasted)
}

function choose(isFolder: boolean): void {
  fileInput.value!.webkitdirectory = isFolder
  fileInput.value!.click()
}

function openFiles(): void {
  const input = fileInput.value!
  if (input.files?.length) void load(chosenFiles(input.files))
  input.value = ''
}
</script>

<template>
  <form class="audit-card screen-only" aria-label="Votre cluster" @submit.prevent="submit">
    <p>Lancez cette commande, puis collez sa sortie. <strong>Rien n’est envoyé ni enregistré.</strong></p>
    <div class="audit-columns steps">
      <AuditCommand :command="TABLE_COMMAND" />
      <div class="field">
        <!-- Spell checkers may send the text to a server, and autocomplete saves it with the session. -->
        <textarea
          v-model="text"
          rows="2"
          aria-label="Sortie de kubectl"
          placeholder="Collez la sortie ici"
          spellcheck="false"
          autocomplete="off"
          wrap="off"
          required
          @paste="loadLargePaste"
        />
        <button type="submit" class="audit-primary">Analyser</button>
      </div>
    </div>
    <details>
      <summary>Avec vos applications&nbsp;: l’export complet</summary>
      <div class="audit-stack">
        <label class="audit-row">
          Votre shell
          <select v-model="dumpCommand">
            <option v-for="(command, shell) in DUMP_COMMANDS" :key="shell" :value="command">{{ shell }}</option>
          </select>
        </label>
        <p>
          <strong>Le fichier exporté peut contenir des mots de passe</strong>, écrits dans des variables ou des
          ConfigMaps. Ne le partagez pas, et supprimez-le ensuite. Les Secrets ne sont pas exportés.
        </p>
        <AuditCommand :command="`${dumpCommand} > cluster.json`" />
        <div class="audit-row">
          <button type="button" @click="choose(false)">Ouvrir des fichiers</button>
          <button type="button" @click="choose(true)">Ouvrir un dossier</button>
          <input ref="fileInput" type="file" multiple hidden @change="openFiles" />
          <small
            >Ou déposez-les sur la page. JSON, YAML, gzip ou cluster-info dump, {{ LIMITS.bytes / 1e6 }} Mo au
            plus.</small
          >
        </div>
      </div>
    </details>
  </form>
</template>

<style scoped>
form.audit-card {
  gap: 6px;
  padding: 10px 12px 6px;
}
form .steps {
  gap: 8px 14px;
}
.field {
  display: grid;
  grid-template-columns: minmax(0, 1fr) max-content;
  gap: 8px;
}
textarea {
  line-height: 1.2;
}
</style>
