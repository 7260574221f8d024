/** What the script says about each slide: its place in the talk, the time left, and the words of each click. */
import { assignChapters, chapterLabel } from '../../../../core/chapters.ts'
import { withChoiceTitles } from '../../../../core/notes/choices.ts'
import { noteForCut, noteForSlides, noteForSpeakers } from '../../../../core/notes/conditions.ts'
import { keyClickOf } from '../../../../core/paper/slide-content.ts'
import { slidesToDrop, timingOf } from '../../../../core/speaker/cut.ts'
import { speakerLabels, speakersOf } from '../../../../core/speaker-names.ts'
import { runningOrder, secondsOf } from '../../../editorial/running-order.ts'
import type { SourceDeck } from '../../../deck/deck.ts'
import { plainText, plainTitle } from '../../../deck/plain-text.ts'
import type { Sheet } from '../sheets.ts'
import { passagesOf, type Passage } from './passages.ts'
import { variantsOf, type Variant } from './variants.ts'

export interface Script {
  title: string
  /** The length given to `--cut`, in minutes; undefined for the full talk. */
  cut?: number
  speakers: string[]
  /** The labels of `[A]` and `[B]`; none for one speaker. */
  voices: string[]
  slides: ScriptSlide[]
  /** These slides are only listed. */
  appendix: ScriptSlide[]
}

export interface ScriptSlide {
  no: number
  title: string
  chapter: string
  /** What the timer should show when the slide appears. */
  secondsLeft: number
  /** « Raccourcir » may skip it. */
  isSkippable: boolean
  /** The page of its key click in the PDF of one page per click, from 0. */
  picture: number
  /** The planned speech, by click. */
  clicks: Passage[][]
  variants: Variant[]
}

const UNNAMED_VOICES = ['Voix 1', 'Voix 2']

/** @param sheets one per click, as rendered: only Slidev knows how many clicks a slide has */
export function scriptOf({ slides, headmatter }: SourceDeck, sheets: readonly Sheet[], cut?: number): Script {
  const title = plainText(String(headmatter.title ?? ''))
  const speakers = speakersOf(headmatter)
  const isSolo = speakers.length === 1
  const chapters = assignChapters(slides)
  const { rows: timings, marginSeconds } = runningOrder(slides, [], { duration: headmatter.duration, cut })
  const plan = slides.map(({ frontmatter }, i) => ({ no: i + 1, alias: timings[i].address, ...timingOf(frontmatter) }))
  const skippable = slidesToDrop(plan, Infinity)
  const shown = plan.map(slide => ({ ...slide, isSkippable: skippable.includes(slide) }))
  const shownAliases = new Set(plan.map(({ alias }) => alias))

  const all = slides.map(({ title: slideTitle, frontmatter, uncutNote = '', scenarios }, index): ScriptSlide => {
    const { no, isSkippable } = shown[index]
    const note = withChoiceTitles(noteForSpeakers(noteForCut(uncutNote, cut), isSolo), scenarios?.scenario?.choices)
    const planned = passagesOf(noteForSlides(note, shownAliases))
    const pages = sheets.flatMap((sheet, page) => (sheet.slide === no ? page : []))
    // Words after more click marks than the slide has clicks are said on its last one.
    const clamped = (click: number) => Math.min(click, pages.length - 1)
    return {
      no,
      // The cover shows the deck's own title.
      title: slideTitle?.includes('configs.title') ? title : plainTitle(slideTitle, no),
      chapter: plainText(chapterLabel(chapters[index])),
      secondsLeft: secondsOf(timings.slice(index)) + marginSeconds,
      isSkippable,
      picture: pages[clamped(keyClickOf(frontmatter))],
      clicks: pages.map((_, click) => planned.filter(passage => clamped(passage.click) === click)),
      variants: variantsOf(note, shown[index], shown).map(each => ({ ...each, click: clamped(each.click) })),
    }
  })
  return {
    title,
    cut,
    speakers,
    voices: isSolo ? [] : (speakerLabels(speakers) ?? UNNAMED_VOICES),
    slides: all.filter((_, index) => !chapters[index].appendix),
    appendix: all.filter((_, index) => chapters[index].appendix),
  }
}
