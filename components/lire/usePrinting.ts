/**
 * Gets the reading page ready for paper. A frame is normally drawn when it nears the viewport, but a browser does not
 * wait for scripts before it prints. So a computer draws the others in the background, and `print` waits for them all.
 */
import { nextTick, onMounted, ref } from 'vue'
import { promiseTimeout, useEventListener, useIntervalFn } from '@vueuse/core'
import { BREAKPOINTS } from '../../composables/breakpoints.ts'
import { sections } from './reading.ts'

const POLL_INTERVAL_MS = 100
/** After this, a frame that is still missing is printed as its description. */
const MAX_WAIT_MS = 60_000

/** The frames of the slides up to this number are drawn, wherever the reader is. */
export const drawnUpTo = ref(0)

const isDrawing = (): boolean =>
  [...document.querySelectorAll<HTMLElement>('.lire [data-waitfor]')].some(
    part => !part.querySelector(part.dataset.waitfor || '*'),
  )

/** @param showEverything undoes what hides a part of the text */
export function usePrinting(drawsAllFrames: boolean, showEverything: () => void) {
  const background = useIntervalFn(
    () => {
      if (drawnUpTo.value >= sections.length) background.pause()
      else if (!isDrawing()) drawnUpTo.value++
    },
    POLL_INTERVAL_MS,
    { immediate: false },
  )
  onMounted(() => {
    drawnUpTo.value = drawsAllFrames ? Infinity : 0
    if (!matchMedia(BREAKPOINTS.touch).matches) background.resume()
  })

  const isPreparing = ref(false)
  async function print(): Promise<void> {
    if (isPreparing.value) return
    isPreparing.value = true
    showEverything()
    drawnUpTo.value = Infinity
    await nextTick()
    for (const end = Date.now() + MAX_WAIT_MS; isDrawing() && Date.now() < end;) await promiseTimeout(POLL_INTERVAL_MS)
    isPreparing.value = false
    window.print()
  }
  useEventListener('keydown', event => {
    if (event.key !== 'p' || !(event.ctrlKey || event.metaKey)) return
    event.preventDefault()
    void print()
  })
  return { print, isPreparing }
}
