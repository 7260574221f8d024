<script setup lang="ts">
/** The dialog of the G key. It replaces Slidev's (see `patches/navigation.ts`), which searches titles only. */
import { computed, defineAsyncComponent, nextTick, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { showGotoDialog, useNav, type SlideRoute } from '../../composables/slidev.ts'
import { searchSlides } from './slide-search.ts'
import { plainTitle } from '../../composables/place.ts'
import type { TalkSearch } from './talk-search.ts'
import { useJump } from './useJump.ts'

const GotoAnswers = defineAsyncComponent(() => import('./GotoAnswers.vue'))

const { slides, isPresenter } = useNav()
const { jumpTo } = useJump()
const input = useTemplateRef('input')
const query = ref('')
const selectedIndex = ref(0)
/** Until it has loaded, or if it cannot, only titles are searched. */
const talkSearch = shallowRef<TalkSearch<SlideRoute>>()
const found = computed(() => talkSearch.value?.(query.value))
const matches = computed(() => found.value?.slides ?? searchSlides(slides.value, query.value))
const answers = computed(() => found.value?.answers ?? [])

watch(showGotoDialog, isOpen => {
  query.value = ''
  // The window may have changed its role since the last search.
  talkSearch.value = undefined
  if (isOpen) void nextTick(() => input.value?.focus())
  if (isOpen) loadTalkSearch().catch(console.warn)
})
watch(query, () => (selectedIndex.value = 0))

async function loadTalkSearch(): Promise<void> {
  const [{ createTalkSearch }, data] = await Promise.all([import('./talk-search.ts'), import('virtual:deck-search')])
  talkSearch.value = createTalkSearch(slides.value, data.default, { isPresenter: isPresenter.value })
}

function close(): void {
  input.value?.blur()
  showGotoDialog.value = false
}

function choose(index: number): void {
  const match = matches.value.at(index)
  if (match) jumpTo(match.no)
  close()
}

function moveSelection(offset: number): void {
  selectedIndex.value = Math.max(0, Math.min(selectedIndex.value + offset, matches.value.length - 1))
  document.getElementById(`goto-match-${selectedIndex.value}`)?.scrollIntoView({ block: 'nearest' })
}
</script>

<template>
  <div v-if="showGotoDialog" id="slidev-goto-dialog" role="search" :class="{ answering: answers.length > 0 }">
    <input
      id="slidev-goto-input"
      ref="input"
      v-model="query"
      type="text"
      role="combobox"
      autocomplete="off"
      placeholder="Un numéro ou un mot"
      aria-label="Aller à une diapositive"
      aria-controls="goto-matches"
      :aria-expanded="matches.length > 0"
      :aria-activedescendant="matches.length > 0 ? `goto-match-${selectedIndex}` : undefined"
      @keydown.enter="choose(selectedIndex)"
      @keydown.escape="close"
      @keydown.down.prevent.stop="moveSelection(1)"
      @keydown.up.prevent.stop="moveSelection(-1)"
      @keydown.delete.stop
      @blur="close"
    />
    <ul v-show="matches.length > 0" id="goto-matches" role="listbox" aria-label="Diapositives" @mousedown.prevent>
      <li
        v-for="(slide, index) in matches"
        :id="`goto-match-${index}`"
        :key="slide.no"
        role="option"
        :aria-selected="index === selectedIndex"
        @click="choose(index)"
      >
        <b>{{ slide.no }}</b> {{ plainTitle(slide) }}
      </li>
    </ul>
    <p v-if="query.trim() && matches.length === 0" role="status">Aucune diapositive</p>
    <GotoAnswers v-if="answers.length > 0" :answers="answers" />
  </div>
</template>

<style scoped>
#slidev-goto-dialog {
  position: fixed;
  z-index: 100;
  top: 20px;
  right: 20px;
  width: min(460px, 100vw - 40px);
  overflow: hidden;
  border: 2px solid var(--ink);
  border-radius: 10px;
  background: var(--surface);
  color: var(--ink);
  font-size: 18px;
}

input,
li,
p {
  width: 100%;
  padding: 8px 14px;
  outline: none;
}

input::placeholder,
p {
  color: var(--ink-quiet);
}

ul {
  max-height: 70vh;
  overflow-y: auto;
}

.answering ul {
  max-height: 28vh;
}

li {
  display: grid;
  grid-template-columns: 2em 1fr;
  cursor: pointer;
}

li[aria-selected='true'] {
  background: var(--ink);
  color: var(--surface);
}
</style>
