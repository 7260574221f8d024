<script setup lang="ts">
/**
 * A slide's notes under the development server: rendered, or in a field while they are edited. It replaces Slidev's
 * `NoteEditable.vue` (see `scripts/build/patches/editors.ts`).
 */
import { defineAsyncComponent, toRef, useTemplateRef, watch } from 'vue'
import { onClickOutside, onKeyStroke, whenever } from '@vueuse/core'
import { loadNoteDisplay, useDynamicSlideInfo } from '../../composables/slidev.ts'
import { useDraft } from './drafts.ts'

const NoteDisplay = defineAsyncComponent(loadNoteDisplay)

const props = defineProps<{
  no: number
  mode?: 'rendered' | 'source'
  /** The field grows with its text, instead of scrolling. */
  autoHeight?: boolean
}>()
const isEditing = defineModel<boolean>('editing')

const note = useDraft(() => props.no, 'note')
const { info } = useDynamicSlideInfo(toRef(props, 'no'))
const field = useTemplateRef('field')

whenever(field, element => element.focus())
onClickOutside(field, () => (isEditing.value = false))

// A draft saves itself, so the browser must not offer to save the page.
onKeyStroke('s', event => (event.metaKey || event.ctrlKey) && event.preventDefault(), { target: field })

watch(
  [note, field],
  ([, element]) => {
    if (props.autoHeight && element && element.scrollHeight > element.clientHeight)
      element.style.height = `${element.scrollHeight}px`
  },
  { flush: 'post' },
)
</script>

<template>
  <textarea
    v-if="isEditing"
    ref="field"
    v-model="note"
    class="slidev-note note-field prose dark:prose-invert"
    placeholder="Vos notes…"
    @keydown.esc="isEditing = false"
  />
  <!-- Given the source, Slidev would show it when nothing is left of the note in this version of the talk. -->
  <NoteDisplay
    v-else
    :note="mode === 'source' ? note : ''"
    :note-html="info?.noteHTML"
    :mode
    :auto-scroll="!autoHeight"
    placeholder="Pas de notes."
  />
</template>

<style scoped>
.note-field {
  display: block;
  border: 2px solid var(--accent);
  background: transparent;
  outline: none;
  resize: none;
}
</style>
