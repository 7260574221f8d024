/**
 * The browser renders the article again when its scripts start. In one task, that would block a phone for a second, so
 * what is below the reader is added a few parts at a time.
 */
import { onMounted, onScopeDispose, ref, type Ref } from 'vue'
import { promiseTimeout } from '@vueuse/core'
import { sections } from './reading.ts'

const MAX_FONT_WAIT_MS = 300
/** Enough to fill a tall screen. */
const FIRST_SECTIONS = 3
const SECTIONS_PER_STEP = 2
/** The sources, the summary and the glossary follow the sections, and take a step each. */
const PART_COUNT = sections.length + 3

/** The prerendered sections down to the reader. They are counted now, since mounting the page erases them. */
const reachedAtStart = import.meta.env.SSR
  ? 0
  : [...document.querySelectorAll('.lire.prerendered > main > section')]
      .filter(chapter => chapter.getBoundingClientRect().top < 2 * innerHeight)
      .reduce((sum, chapter) => sum + chapter.querySelectorAll(':scope > :is(article, .anchor)').length, 0)

/** An anchor or a saved position may be anywhere in the text. */
const opensFurtherDown = () => /#[\w-]+$/.test(location.href) || Boolean(history.state?.reading)

/** A font that arrived later would have the whole text laid out again. */
function loadFonts(): Promise<unknown> {
  const style = getComputedStyle(document.documentElement)
  const [text, code] = ['--font-text', '--font-code'].map(name => style.getPropertyValue(name))
  const loads = [`italic 1em ${text}`, `1em ${code}`].map(font => document.fonts.load(font))
  return Promise.race([Promise.allSettled(loads), promiseTimeout(MAX_FONT_WAIT_MS)])
}

/** `count` is the number of parts to render, and Infinity once they all are. */
export function useGradualRender(isImmediate: boolean): { count: Ref<number>; renderAll: () => void } {
  const isWhole = import.meta.env.SSR || isImmediate || opensFurtherDown() || reachedAtStart >= sections.length
  const count = ref(isWhole ? Infinity : Math.max(reachedAtStart, FIRST_SECTIONS))
  const renderAll = () => void (count.value = Infinity)

  function scheduleStep(): void {
    if (count.value >= PART_COUNT) return renderAll()
    // After a frame, which lays the previous step out. A hidden tab draws no frame.
    if (document.hidden) renderAll()
    else requestAnimationFrame(() => setTimeout(step))
  }
  function step(): void {
    count.value += Math.max(1, Math.min(SECTIONS_PER_STEP, sections.length - count.value))
    scheduleStep()
  }
  onMounted(() => loadFonts().then(scheduleStep))
  onScopeDispose(renderAll)
  return { count, renderAll }
}
