/** Every note in one text, each under a line such as `--- #12`. */
import { computed, ref, watch, type Ref } from 'vue'
import { draftOf, saveErrors } from './drafts.ts'

const HEADER = /^---[ \t]*#(\d+)[ \t]*$/m
const ALL_NOTES = 'Page des notes'

export function useAllNotes(slideCount: () => number): Ref<string> {
  const drafts = computed(() => Array.from({ length: slideCount() }, (_, i) => draftOf(i + 1)))
  const text = ref('')
  // Only a note that was typed in is saved: the others may have changed on disk.
  let shownNotes: string[] = []

  /** Null if a header is missing or mistyped, which would give a note to another slide. */
  function typedNotes(): string[] | null {
    const [preamble, ...parts] = text.value.split(HEADER)
    const numbers = parts.filter((_, i) => i % 2 === 0)
    const isComplete = numbers.length === slideCount() && numbers.every((no, i) => Number(no) === i + 1)
    return isComplete && !preamble.trim() ? parts.filter((_, i) => i % 2 === 1).map(note => note.trim()) : null
  }

  watch(
    () => (drafts.value.every(({ saved }) => saved) ? drafts.value.map(({ note }) => note.trim()) : null),
    notes => {
      if (!notes || JSON.stringify(notes) === JSON.stringify(shownNotes) || saveErrors.has(ALL_NOTES)) return
      shownNotes = notes
      text.value = notes.map((note, i) => `--- #${i + 1}\n\n${note}\n`).join('\n')
    },
    { immediate: true },
  )

  return computed({
    get: () => text.value,
    set(value) {
      if (!drafts.value.every(({ saved }) => saved)) return
      text.value = value
      const notes = typedNotes()
      if (!notes)
        return void saveErrors.set(ALL_NOTES, `gardez les lignes « --- #1 » à « --- #${slideCount()} », dans l’ordre.`)
      saveErrors.delete(ALL_NOTES)
      for (const [i, note] of notes.entries()) if (note !== shownNotes[i]) drafts.value[i].edit({ note })
      shownNotes = notes
    },
  })
}
