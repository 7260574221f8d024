/** The plan of the talk, read from its slides: title, minutes, chapter, what can be dropped. */
import { computed, type ComputedRef } from 'vue'
import { parseTimeString } from '@slidev/parser/utils'
import { secondsOf, type PlannedSlide } from '../../core/speaker/pacing.ts'
import { slideAlias, type SlideInfo } from '../../composables/place.ts'
import { configs, useNav } from '../../composables/slidev.ts'
import { assignChapters } from '../../core/chapters.ts'
import { mentionedAliases } from '../../core/notes/conditions.ts'
import { timingOf } from '../../core/speaker/cut.ts'
import { marginOf } from '../../core/speaker/margin.ts'

/** Every slide, in order. */
export function planOf(slides: readonly SlideInfo[]): PlannedSlide[] {
  const chapters = assignChapters(slides.map(({ meta }) => meta.slide))
  return slides.map(({ no, meta: { slide } }, index) => ({
    no,
    chapter: chapters[index],
    alias: slideAlias({ no, meta: { slide } }),
    title: slide.title ?? '',
    mentions: slide.noteHTML ? mentionedAliases(slide.noteHTML) : undefined,
    ...timingOf(slide.frontmatter),
  }))
}

/** The seconds that the deck's `duration:` leaves on top of this plan. */
export const marginOfPlan = (plan: readonly PlannedSlide[]): number =>
  marginOf(secondsOf(plan), parseTimeString(configs.duration).seconds)

export function usePlan(): ComputedRef<PlannedSlide[]> {
  const { slides } = useNav()
  return computed(() => planOf(slides.value))
}
