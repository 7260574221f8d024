/** Follows which slides the room sees during the talk, and words the notes accordingly. */
import { computed, type ComputedRef } from 'vue'
import { escapeHtml } from '../../core/html.ts'
import { slideAlias } from '../../composables/place.ts'
import { currentRun } from '../player/playback/current-run.ts'
import { slides } from '../../composables/slidev.ts'
import { withVoices } from '../../composables/voices.ts'
import { mapTextNodes } from '../../core/article/markup.ts'
import { choiceTitle, replaceChoicePassages } from '../../core/notes/choices.ts'
import { noteForSlides } from '../../core/notes/conditions.ts'
import { parseNote } from '../../core/notes/parse.ts'
import { useVisitLog, type VisitLog } from './visits.ts'

/**
 * The slides that were shown or will be: all but those that are skipped, and those that a jump passed over. The log
 * begins with the timer, so earlier slides count as shown.
 *
 * @param aliases every slide, in order
 */
export function shownAliases(aliases: readonly string[], { visits, skipped = [] }: VisitLog): Set<string> {
  const [first, current] = [visits.at(0), visits.at(-1)].map(visit => aliases.indexOf(visit?.slide ?? ''))
  const isMissed = (alias: string, index: number) => skipped.includes(alias) || (index > first && index < current)
  return new Set(aliases.filter((alias, i) => !isMissed(alias, i) || visits.some(({ slide }) => slide === alias)))
}

/** A slide's notes as the speakers should say them now. Slidev's notes component calls this, through a patch. */
export function useSpokenNote(noteHtml: () => string | undefined): ComputedRef<string> {
  const visitLog = useVisitLog()
  return computed(() => {
    const note = noteForSlides(noteHtml() ?? '', shownAliases(slides.value.map(slideAlias), visitLog.value))
    return markPrivateCues(withVoices(markChoices(note)))
  })
}

/** So that nobody reads them aloud. A cue may span several elements, so each run of text is marked by itself. */
function markPrivateCues(html: string): string {
  const cue = (text: string) => text && `<span class="private-cue">${text}</span>`
  let isOpen = false
  return mapTextNodes(html, text => {
    if (text.trim() === '') return text
    const pieces = parseNote(text).map(({ mark, text: words }) => {
      const source = mark?.source ?? ''
      const endsCue = isOpen && mark?.kind === 'private' && !mark.opens
      if (mark?.kind === 'private') isOpen = mark.opens
      return endsCue ? cue(source) + words : isOpen ? cue(source + words) : source + words
    })
    return pieces.join('').replaceAll('</span><span class="private-cue">', '')
  })
}

/** Every choice keeps its passage, since the room may ask for another. Styled in `styles/presenter.css`. */
function markChoices(html: string): string {
  return replaceChoicePassages(html, ({ name, speaker, text }) => {
    const { choices, choice } = currentRun.value ?? {}
    const title = `<b class="choice-title">${escapeHtml(choiceTitle(name, choices?.value))}</b>`
    return `<span class="choice-passage" aria-current="${name === choice?.value}">${title} ${speaker}${text}</span>`
  })
}
