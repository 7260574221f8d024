/** The plan of the talk, read from its slides: title, minutes, chapter, what is optional. */
import { computed, type ComputedRef } from 'vue'
import type { PlannedSlide } from '../../composables/speaker/pacing.ts'
import { slideAlias, type SlideInfo } from '../../composables/place.ts'
import { useNav } from '../../composables/slidev.ts'
import { assignChapters } from '../frame/chapters.ts'

/** Every slide, in order. Appendix slides take no time. */
export function planOf(slides: readonly SlideInfo[]): PlannedSlide[] {
  const chapters = assignChapters(slides.map(({ meta }) => meta.slide))
  return slides.map(({ no, meta: { slide } }, index) => {
    const { minutes, reserve, optional, appendix } = slide.frontmatter
    const isTimed = appendix !== true && typeof minutes === 'number' && minutes > 0
    const reserveSeconds = isTimed && typeof reserve === 'number' ? reserve : 0
    return {
      no,
      chapter: chapters[index],
      alias: slideAlias({ no, meta: { slide } }),
      title: slide.title ?? '',
      seconds: isTimed ? Math.round(minutes * 60) + reserveSeconds : 0,
      reserveSeconds,
      optional: isTimed && optional === true,
    }
  })
}

export function usePlan(): ComputedRef<PlannedSlide[]> {
  const { slides } = useNav()
  return computed(() => planOf(slides.value))
}
