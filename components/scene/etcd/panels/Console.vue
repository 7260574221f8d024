<script setup lang="ts">
/**
 * A client's etcdctl terminal, with history (↑ ↓), completion (Tab) and interrupt (Ctrl-C). Pasted lines wait for
 * Enter, as with bracketed paste. When not interactive, it shows only the latest output.
 */
import { computed, ref, watch } from 'vue'
import { isPageKey } from '../../../../composables/focus.ts'
import type { ConsoleView } from '../../../../sim/ui/etcd.ts'
import type { Completion } from '../../../../sim/ui/run.ts'
import ConsoleHistory from './ConsoleHistory.vue'
import ConsoleShortcuts from './ConsoleShortcuts.vue'
import { applyCompletion, encodeLineBreaks, lineCount, recallFromHistory, decodeLineBreaks } from './prompt.ts'
import Panel from '../../panels/Panel.vue'

const { client, consoles, complete, interactive } = defineProps<{
  client: string
  consoles: readonly ConsoleView[]
  complete: (line: string) => Completion
  interactive: boolean
  /** Why the last command was rejected; '' if it was accepted. */
  refusal?: string
}>()
const emit = defineEmits<{
  act: [action: { type: 'etcdctl'; client: string; line: string } | { type: 'interrupt'; client: string }]
  /** The user does not want to wait for the end of the command. */
  skip: []
}>()

const line = ref('')
const choices = ref<readonly string[]>([])
const commands = computed(() => consoles.find(c => c.name === client)?.commands ?? [])
const isRunning = computed(() => commands.value.some(c => c.running))
const history = computed(() =>
  commands.value.map(c => c.line).filter((commandLine, i, all) => commandLine !== all[i - 1]),
)
const pasteHint = computed(() =>
  lineCount(line.value) < 2 ? '' : `${lineCount(line.value)} lignes collées : Entrée les tape l’une après l’autre.`,
)
/** Position in `history`. Equal to its length while the user edits a new line. */
let historyIndex = 0
/** The unsent line, kept while the user browses the history. */
let draft = ''
watch(
  () => history.value.length,
  length => {
    historyIndex = length
  },
  { immediate: true },
)

const type = (input: string) => emit('act', { type: 'etcdctl', client, line: input })

function send(): void {
  if (isRunning.value || line.value.trim() === '') return
  type(decodeLineBreaks(line.value))
  line.value = draft = ''
  choices.value = []
  historyIndex = history.value.length
}

/** Preserves line breaks, which a single-line input would drop. */
function paste(event: ClipboardEvent): void {
  const text = encodeLineBreaks(event.clipboardData?.getData('text') ?? '')
  if (lineCount(text) < 2 || isRunning.value) return
  event.preventDefault()
  const field = event.target as HTMLInputElement
  field.setRangeText(text, field.selectionStart!, field.selectionEnd!, 'end')
  line.value = field.value
}

function interrupt(): void {
  if (isRunning.value) emit('act', { type: 'interrupt', client })
  else line.value = draft = ''
  choices.value = []
}

function browseHistory(step: -1 | 1): void {
  if (historyIndex === history.value.length) draft = line.value
  ;({ historyIndex, line: line.value } = recallFromHistory(history.value, historyIndex, step, draft))
}

/** With nothing to complete, Tab moves focus as usual. */
function onTab(event: KeyboardEvent): void {
  if (line.value === '' || event.shiftKey) return
  const next = applyCompletion(line.value, complete(line.value))
  if (next.line === line.value && next.choices.length === 0) return
  event.preventDefault()
  line.value = next.line
  choices.value = next.choices
}

function onKey(event: KeyboardEvent): void {
  if (isPageKey(event)) return
  event.stopPropagation()
  const hasSelection =
    event.target instanceof HTMLInputElement && event.target.selectionStart !== event.target.selectionEnd
  if (event.ctrlKey && event.key === 'c' && !hasSelection) interrupt()
  else if (event.key === 'ArrowUp') browseHistory(-1)
  else if (event.key === 'ArrowDown') browseHistory(1)
  else if (event.key === 'Tab') return onTab(event)
  else if (event.key === 'Escape') return (event.target as HTMLElement).blur()
  else return
  event.preventDefault()
}
</script>

<template>
  <Panel :title="`Console de ${client}`">
    <div class="screen on-dark">
      <p v-if="!interactive && !isRunning" class="prompt">{{ client }} $</p>
      <form v-if="interactive" @submit.prevent="send">
        <label :for="`console-${client}`">{{ client }} $</label>
        <input
          :id="`console-${client}`"
          v-model="line"
          type="text"
          maxlength="4000"
          spellcheck="false"
          autocomplete="off"
          autocapitalize="off"
          :aria-label="`Commande de ${client}`"
          :aria-describedby="`console-${client}-state`"
          :readonly="isRunning"
          @keydown="onKey"
          @paste="paste"
        />
        <button v-if="isRunning" type="button" @pointerdown.prevent @click="interrupt">Ctrl-C</button>
      </form>
      <p v-if="interactive" :id="`console-${client}-state`" class="state" :class="{ refusal }" role="status">
        {{
          refusal ||
          (isRunning
            ? 'La commande tourne : Ctrl-C l’interrompt.'
            : choices.join('  ') || pasteHint || (commands.length ? '' : 'Tab complète, ↑ rappelle, Échap sort.'))
        }}
      </p>
      <ConsoleShortcuts v-if="interactive" :commands="commands" @type="type" @skip="emit('skip')" />
      <ConsoleHistory v-bind="{ client, commands, interactive }" />
    </div>
  </Panel>
</template>

<style scoped>
/* The prompt is first in the DOM but displayed below the scrolling output. */
.screen {
  flex: 1;
  min-height: 0;
  display: flex;
  flex-direction: column-reverse;
  padding: 6px 8px;
  background: var(--terminal);
  color: var(--ink);
  border-radius: 8px;
  font-family: var(--font-code);
}
.prompt {
  order: -1;
  font-weight: 700;
}
form {
  order: -1;
  display: flex;
  align-items: center;
  gap: 6px;
  flex: none;
}
label {
  font-weight: 700;
  white-space: nowrap;
}
input {
  flex: 1;
  min-width: 0;
  height: 32px;
  padding: 0 6px;
  color: var(--ink);
  background: var(--surface);
  border: 1.5px solid var(--link);
  border-radius: 6px;
}
input:focus-visible {
  outline: 2px solid var(--gold);
}
button {
  flex: none;
  padding: 0 8px;
}
/* The shortcuts and the history share these looks. */
:deep(button) {
  height: 32px;
  color: var(--black);
  background: var(--white);
  border-radius: 6px;
}
:deep(button:focus-visible) {
  outline: 3px solid var(--gold);
}
:deep(p) {
  line-height: 1.3;
}
:deep(.state) {
  color: var(--ink-soft);
}
.refusal {
  color: var(--bad-text);
}
</style>
