/**
 * Keeps the current click's notes in view in the presenter window. Slidev scrolls to click markers, but not at click 0,
 * which has none, nor after a resize. Also highlights private reminders so that nobody reads them aloud.
 */
import { nextTick, watch } from 'vue'
import { useMutationObserver, useResizeObserver } from '@vueuse/core'
import { currentRun } from '../player/playback/current-run.ts'
import { useNav } from '../../composables/slidev.ts'
import { parseNote } from '../../core/notes/parse.ts'
import { useVisitLog } from './visits.ts'

/** Its title, because what is scrolled to is centred on the first line, and a whole passage would lose its top. */
const PLAYED_CHOICE = '.choice-passage[aria-current="true"] .choice-title'

const findNotes = () => document.querySelector<HTMLElement>('.slidev-presenter .slidev-note')

function scrollToCurrentClick(note: HTMLElement): void {
  const mark = note.querySelector(PLAYED_CHOICE) ?? note.querySelector('.slidev-note-click-mark-active')
  if (mark) mark.scrollIntoView({ block: 'center', behavior: 'instant' })
  else note.scrollTo({ top: 0, behavior: 'instant' })
}

function markPrivateReminders(note: HTMLElement): void {
  // The mark of a cue that an earlier block left open.
  let openMark = ''
  for (const { classList, textContent } of note.querySelectorAll(':scope > :not(ul, ol), :scope > * > li')) {
    const passages = parseNote(openMark + textContent)
    const cue = passages.find(({ isPrivate }) => isPrivate)
    classList.toggle('private-cue', cue !== undefined)
    openMark = passages.at(-1)!.isPrivate ? cue!.mark!.source : ''
  }
}

/** Runs until the current scope is disposed. */
export function keepNotesInView(): void {
  const { clicks, currentSlideNo } = useNav()
  watch(
    // Shortening the talk, or playing a choice, may reword the notes.
    [currentSlideNo, clicks, useVisitLog(), () => currentRun.value?.choice.value],
    ([, click]) => {
      const note = findNotes()
      if (!note) return
      markPrivateReminders(note)
      if (click === 0) scrollToCurrentClick(note)
      // After Slidev has scrolled to the click's mark.
      else if (note.querySelector(PLAYED_CHOICE)) requestAnimationFrame(() => scrollToCurrentClick(note))
    },
    { flush: 'post', immediate: true },
  )
  const section = document.querySelector<HTMLElement>('.slidev-presenter .grid-section.note')
  // Editing the notes replaces their elements.
  useMutationObserver(
    section,
    () => section!.querySelectorAll<HTMLElement>('.slidev-note').forEach(markPrivateReminders),
    { childList: true, subtree: true },
  )
  useResizeObserver(
    section,
    () =>
      void nextTick(() => {
        const note = findNotes()
        if (note) scrollToCurrentClick(note)
      }),
  )
}
