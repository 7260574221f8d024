/** Slidev draws a `v-mark` when its slide mounts, before the fonts have come and the slide has been fitted. */

export const FITTED_EVENT = 'deck:fitted'

/** What the deck uses of Rough Notation's annotation. */
interface Mark {
  isShowing: () => boolean
  haveRectsChanged: () => boolean
  show: () => unknown
}

/** Draws a mark again whenever a fit has moved its text. Slidev's directive calls this, through a patch. */
export function followFit(element: HTMLElement, mark: Mark): void {
  element.closest('.slidev-page')?.addEventListener(FITTED_EVENT, () => {
    if (element.isConnected && mark.isShowing() && mark.haveRectsChanged()) mark.show()
  })
}
