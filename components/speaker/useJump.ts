/**
 * Jumps to a slide (G) and back through the jumps (Backspace). They are shared, so either window can undo the other's,
 * and stored, so they survive a reload. No origin is in the appendix: one press leaves it after several questions.
 */
import { computed, watch, type ComputedRef } from 'vue'
import { parseStored, safeStorage } from '../../composables/persisted.ts'
import { slideAlias } from '../../composables/place.ts'
import { deckId, slides, useNav } from '../../composables/slidev.ts'
import { figureOverrides, setFigureOverrides, type Overrides } from '../player/playback/overrides.ts'
import { isApplyingEdit } from '../windows/edit-state.ts'
import { MAX_STORED_AGE_MS } from '../windows/saved-playbacks.ts'
import { useSession } from '../windows/session.ts'
import { isSamePosition, type Position } from '../windows/talk-state.ts'
import { shareValue, type SharedValue } from '../windows/shared-value.ts'

interface Origin extends Position {
  /** As they were at the jump, since the slides that a question visits clear them. Absent if stored by release 3.0. */
  readonly figures?: Overrides
}

interface Jumps {
  /** Oldest first. */
  readonly origins: readonly Origin[]
  /** The slide to which the latest jump or return led. */
  readonly arrivalNo: number
}

const KEY = `${deckId} · jumps`
const NO_JUMPS: Jumps = { origins: [], arrivalNo: 0 }
/** Further than this from where a jump led, the speaker is going on with the talk rather than answering a question. */
const MAX_ANSWER_SLIDES = 3

let sharedJumps: SharedValue<Jumps> | undefined
const useJumps = () => (sharedJumps ??= shareValue(KEY, storedJumps()))

const isAppendix = (no: number) => slides.value[no - 1]?.meta.slide.frontmatter.appendix === true
const hasMovedOn = (no: number) =>
  !isAppendix(no) && Math.abs(no - useJumps().value.value.arrivalNo) > MAX_ANSWER_SLIDES

export function useJump() {
  const nav = useNav()
  const jumps = useJumps().value
  const placeInTalk = usePlaceInTalk()

  function jumpTo(no: number, clicks = 0): void {
    if (no === nav.currentSlideNo.value && clicks === nav.clicks.value) return
    addJump({ no: nav.currentSlideNo.value, clicks: nav.clicks.value }, no)
    void nav.go(no, clicks)
  }

  function jumpBack(): void {
    const { origins } = jumps.value
    const isLate = origins.length > 0 && hasMovedOn(nav.currentSlideNo.value)
    const origin = origins.at(isLate ? 0 : -1)
    const { no, clicks } = origin ?? placeInTalk.value
    if (origin) useSession().value?.expectReturn({ no, clicks })
    // This late, the press may be an accident. It counts as a jump, so that a second press undoes it.
    if (isLate) {
      jumpTo(no, clicks)
    } else {
      setJumps({ origins: origins.slice(0, -1), arrivalNo: no })
      void nav.go(no, clicks)
    }
    if (origin?.figures) setFigureOverrides(origin.figures)
  }

  return { jumpTo, jumpBack }
}

/** The current click or, from the appendix, the one at which the talk resumes. */
export function usePlaceInTalk(): ComputedRef<Position> {
  const { currentSlideNo, clicks } = useNav()
  const jumps = useJumps().value
  return computed(() => {
    if (!isAppendix(currentSlideNo.value)) return { no: currentSlideNo.value, clicks: clicks.value }
    return jumps.value.origins.at(-1) ?? { no: slides.value.findLast(({ no }) => !isAppendix(no))?.no ?? 1, clicks: 0 }
  })
}

/** Entering the appendix without G is a jump too: by the overview, a link or the clicker. */
export function rememberPlaceInTalk(): void {
  const nav = useNav()
  const jumps = useJumps().value
  watch([nav.currentSlideNo, nav.clicks], ([arrivalNo], [no, clicks]) => {
    if (!isAppendix(arrivalNo) || isAppendix(no) || useSession().value?.isFollowing()) return
    if (isApplyingEdit.value) return
    const { origins } = jumps.value
    const isKnown = isSamePosition({ no, clicks }, origins.at(-1) ?? null)
    // The figures may have changed since the talk last left from here.
    if (isKnown) setJumps({ ...jumps.value, origins: origins.with(-1, originAt({ no, clicks })) })
    else addJump({ no, clicks }, arrivalNo)
  })
}

export const clearJumps = (): void => setJumps(NO_JUMPS)

const originAt = (position: Position): Origin => ({ ...position, figures: figureOverrides() })

function addJump(origin: Position, arrivalNo: number): void {
  const earlier = hasMovedOn(origin.no) ? [] : useJumps().value.value.origins
  setJumps({ origins: isAppendix(origin.no) ? earlier : [...earlier, originAt(origin)], arrivalNo })
}

/** Stored with the jumps, whose slide numbers mean nothing in another version of the talk. */
const slideOrder = () => slides.value.map(slideAlias).join()

function setJumps(jumps: Jumps): void {
  useJumps().set(jumps)
  safeStorage.setItem(KEY, JSON.stringify({ ...jumps, order: slideOrder(), savedAt: Date.now() }))
}

function storedJumps(): Jumps {
  const shape = { origins: [{ no: 0, clicks: 0 }], arrivalNo: 0, order: '', savedAt: 0 }
  const stored = parseStored(shape, safeStorage.getItem(KEY))
  return stored?.order === slideOrder() && Math.abs(Date.now() - stored.savedAt) < MAX_STORED_AGE_MS ? stored : NO_JUMPS
}
