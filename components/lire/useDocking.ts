/**
 * Tracks where a simulation's player belongs as the reading page scrolls: inline, docked at the top of the window while
 * its slide's notes are in view, or off screen.
 */
import { onMounted, ref } from 'vue'
import type { Ref } from 'vue'
import { useDebounceFn, useEventListener } from '@vueuse/core'

/** The search bar sticks to the top of the window, above the docked player. */
export const SEARCH_BAR_HEIGHT_PX = 61
const MAX_PLAYER_WIDTH_PX = 800
const SIDE_MARGINS_PX = 32
const SCENE_HEIGHT_PER_WIDTH = 0.36
/** Two lines of text. */
const CAPTION_HEIGHT_PX = 58
const MIN_DOCKED_HEIGHT_PX = 150
const MAX_SHARE_OF_WINDOW = 0.34
/** The player undocks when less of its article than this is left below it. */
const MIN_VISIBLE_ARTICLE_PX = 40
const RESIZE_DELAY_MS = 250
export function dockedHeight(windowWidth = innerWidth, windowHeight = innerHeight): number {
  const sceneWidth = Math.min(windowWidth, MAX_PLAYER_WIDTH_PX) - SIDE_MARGINS_PX
  const contentHeight = sceneWidth * SCENE_HEIGHT_PER_WIDTH + CAPTION_HEIGHT_PX
  return Math.round(Math.max(MIN_DOCKED_HEIGHT_PX, Math.min(contentHeight, windowHeight * MAX_SHARE_OF_WINDOW)))
}

export type Placement = 'inline' | 'docked' | 'offscreen'

/** @param getInlineSlot the player's slot in the text; docking ends with the enclosing article */
export function useDocking(getInlineSlot: () => HTMLElement | null): Readonly<Ref<Placement>> {
  const placement = ref<Placement>('inline')
  function update(): void {
    const slotBox = getInlineSlot()?.getBoundingClientRect()
    const articleBox = getInlineSlot()?.closest('article')?.getBoundingClientRect()
    if (!slotBox || !articleBox) return
    const dockBottomY = SEARCH_BAR_HEIGHT_PX + dockedHeight()
    const isOffscreen = slotBox.top > innerHeight || articleBox.bottom < dockBottomY + MIN_VISIBLE_ARTICLE_PX
    placement.value = isOffscreen ? 'offscreen' : slotBox.bottom < dockBottomY ? 'docked' : 'inline'
  }
  useEventListener(window, 'scroll', update, { passive: true })
  // Debounced so that, after a rotation, the reading position is restored first.
  useEventListener(window, 'resize', useDebounceFn(update, RESIZE_DELAY_MS), { passive: true })
  onMounted(update)
  return placement
}
