/** The two lists of the PDF of the slides: the chapters, and the slides of the appendix. */
import exportedClicks from 'virtual:deck-exported-clicks'
import { plainTitle } from '../../../composables/place.ts'
import type { SlideRoute } from '../../../composables/slidev.ts'
import { assignChapters, chapterLabel } from '../../../core/chapters.ts'

export interface ContentsEntry {
  title: string
  /** Of its first slide. */
  no: number
  anchor: string
}

interface Contents {
  /** Of the slide that the contents follow; undefined if none is exported. */
  firstNo?: number
  chapters: ContentsEntry[]
  appendix: ContentsEntry[]
}

/** @param printRange the numbers of the slides to print */
export function contentsOf(slides: readonly SlideRoute[], printRange: readonly number[]): Contents {
  const chapterBySlide = assignChapters(slides.map(({ meta }) => meta.slide))
  const exported = slides.filter(({ no }) => printRange.includes(no) && exportedClicks[no - 1]?.length !== 0)
  const listed = exported.slice(1).map(slide => ({ slide, chapter: chapterBySlide[slide.no - 1] }))
  return {
    firstNo: exported.at(0)?.no,
    chapters: listed
      .filter(({ chapter }, i) => chapter !== listed[i - 1]?.chapter)
      .map(({ slide: { no }, chapter }) => ({
        title: chapterLabel(chapter),
        no,
        anchor: chapter.appendix ? 'annexes' : String(no),
      })),
    appendix: listed
      .filter(({ chapter }) => chapter.appendix)
      .map(({ slide }) => ({ title: plainTitle(slide), no: slide.no, anchor: String(slide.no) })),
  }
}
