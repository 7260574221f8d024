/**
 * Tells Slidev which slide is next or previous (see `patches/navigation.ts`), so that the clicker, swipes,
 * buttons and the presenter's preview all pass over the same slides. G and links still open any slide.
 */
import { onScopeDispose, shallowReactive } from 'vue'

type SkipRule = (no: number) => boolean

const rules = shallowReactive(new Set<SkipRule>())

/** Applies until the current scope is disposed. */
export function skipSlides(rule: SkipRule): void {
  rules.add(rule)
  onScopeDispose(() => rules.delete(rule))
}

/** The closest slide after (1) or before (-1) slide `no` that is not skipped; undefined if there is none. */
export function adjacentSlideNo(no: number, direction: 1 | -1, slideCount: number): number | undefined {
  for (let next = no + direction; next >= 1 && next <= slideCount; next += direction)
    if (![...rules].some(isSkipped => isSkipped(next))) return next
}
