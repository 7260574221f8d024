/**
 * Gets the reading page ready for paper. Its figures are drawn only on request, and a browser does not wait for scripts
 * before it prints, so `print` draws them all and waits for them.
 */
import { nextTick, onMounted, ref } from 'vue'
import { promiseTimeout, useEventListener, useMediaQuery, whenever } from '@vueuse/core'
import { markUnusedAcronyms } from '../../core/paper/glossary.ts'

const POLL_INTERVAL_MS = 100
/** After this, the page is printed without the figures that are still missing. */
const MAX_WAIT_MS = 60_000

/** Whether the figures for paper are drawn. */
export const hasPaperFigures = ref(false)

const isDrawing = (): boolean =>
  [...document.querySelectorAll<HTMLElement>('.paper-figure [data-waitfor]')].some(
    part => !part.querySelector(part.dataset.waitfor || '*'),
  )

/** @param showEverything undoes what hides or highlights a part of the text */
export function usePrinting(drawsAllFrames: boolean, showEverything: () => void) {
  onMounted(() => (hasPaperFigures.value = drawsAllFrames))
  whenever(useMediaQuery('print'), markUnusedAcronyms, { flush: 'sync' })

  const isPreparing = ref(false)
  async function print(): Promise<void> {
    if (isPreparing.value) return
    isPreparing.value = true
    showEverything()
    hasPaperFigures.value = true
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
