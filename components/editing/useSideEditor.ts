/** The model of Slidev's side editor. It replaces Slidev's own (see `scripts/build/patches/editors.ts`). */
import { computed, type Ref } from 'vue'
import { draftOf, useDraft } from './drafts.ts'

export function useSideEditor(no: Ref<number>) {
  return {
    content: useDraft(() => no.value, 'text'),
    note: useDraft(() => no.value, 'note'),
    ready: computed(() => draftOf(no.value).saved !== null),
    /** For Ctrl+S. A draft saves itself after each change. */
    save() {},
  }
}
