/** Cuts a slide's speech into the steps of the replay player, one per click, each with its duration. */
import type { Frontmatter } from '../frontmatter.ts'
import { htmlByClick } from './by-click.ts'
import { countWords, WORDS_PER_MINUTE } from './click-durations.ts'

/** The player's short version has the slides of `--cut 20`. It is over sooner, since it waits for no room. */
export const SHORT_MINUTES = 20
const MIN_STEP_SECONDS = 4

export interface Step {
  /** The speech, without private notes. */
  readonly html: string
  readonly seconds: number
}

/** A click without speech lasts long enough to read the slide. */
export const SILENT_STEP: Step = { html: '', seconds: 8 }

/** A visitor reads and watches in turn, so a step lasts as long as it does on stage. */
export function splitSteps(notes: string, frontmatter: Frontmatter): Step[] {
  const parts = htmlByClick(notes, frontmatter.clicks)
  const silentMinutes = (frontmatter.watch ?? 0) / parts.length
  return parts.map(html => {
    const seconds = 60 * (countWords(html) / WORDS_PER_MINUTE + silentMinutes)
    return html === '' ? SILENT_STEP : { html, seconds: Math.max(MIN_STEP_SECONDS, seconds) }
  })
}
