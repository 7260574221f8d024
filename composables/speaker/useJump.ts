/** Jumps to a slide (G) and back (Backspace). The origin is shared, so either window can undo the other's jump. */
import { deckId, useNav } from '../slidev.ts'
import { shareValue, type SharedValue } from '../windows/shared-value.ts'

type Origin = { readonly no: number; readonly clicks: number } | null

let sharedOrigin: SharedValue<Origin> | undefined

export function useJump() {
  const nav = useNav()
  const origin = (sharedOrigin ??= shareValue<Origin>(`${deckId} · jump origin`, null))

  function jumpTo(no: number, clicks = 0): void {
    if (no === nav.currentSlideNo.value && clicks === nav.clicks.value) return
    origin.set({ no: nav.currentSlideNo.value, clicks: nav.clicks.value })
    void nav.go(no, clicks)
  }

  /** Going back is a jump too, so a second press undoes an accidental one. */
  function jumpBack(): void {
    const position = origin.value.value
    if (position) jumpTo(position.no, position.clicks)
  }

  return { jumpTo, jumpBack }
}
