/**
 * Keeps the current click's notes in view in the presenter window. Slidev scrolls to click markers, but not at click 0,
 * which has none, nor after a resize.
 */
import { nextTick, watch } from 'vue'
import { useResizeObserver } from '@vueuse/core'
import { currentRun } from '../player/playback/current-run.ts'
import { useNav } from '../../composables/slidev.ts'
import { useVisitLog } from './visits.ts'

/** Its title, because what is scrolled to is centred on the first line, and a whole passage would lose its top. */
const PLAYED_CHOICE = '.choice-passage[aria-current="true"] .choice-title'

const findNotes = () => document.querySelector<HTMLElement>('.slidev-presenter .slidev-note')

function scrollToCurrentClick(note: HTMLElement): void {
  const mark = note.querySelector(PLAYED_CHOICE) ?? note.querySelector('.slidev-note-click-mark-active')
  if (mark) mark.scrollIntoView({ block: 'center', behavior: 'instant' })
  else note.scrollTo({ top: 0, behavior: 'instant' })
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
      if (click === 0) scrollToCurrentClick(note)
      // After Slidev has scrolled to the click's mark.
      else if (note.querySelector(PLAYED_CHOICE)) requestAnimationFrame(() => scrollToCurrentClick(note))
    },
    { flush: 'post', immediate: true },
  )
  const section = document.querySelector<HTMLElement>('.slidev-presenter .grid-section.note')
  useResizeObserver(
    section,
    () =>
      void nextTick(() => {
        const note = findNotes()
        if (note) scrollToCurrentClick(note)
      }),
  )
}
