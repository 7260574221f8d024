/**
 * A stand-in for `@slidev/client` in unit tests: one slide, no router, no other window.
 *
 * Tests set the exported refs; components and composables see a slide that is
 * shown live. The real package needs Slidev's bundler, which unit tests leave out.
 */
import type { SharedState, SlideContext, SlidevNav } from '@slidev/client'
import type { RenderContext } from '@slidev/types'
import { computed, reactive, ref, shallowRef } from 'vue'

/** Where the slide is drawn. */
export const renderContext = ref<RenderContext>('slide')
/** The number of the slide that is shown. */
export const currentSlideNo = ref(1)
/** The number of the slide that contains the component under test. */
export const page = ref(1)
/** The slide's current animation step. */
export const clicks = ref(0)
/** True while printing or exporting. */
export const isPrintMode = ref(false)
/** True while printing one page per click. */
export const isPrintWithClicks = ref(false)
/** The numbers of the slides that are printed. */
export const printRange = ref<number[]>([])
/** True in the presenter's window. */
export const isPresenter = ref(false)
/** The slide routes that `useNav` returns. */
export const slides = shallowRef<
  readonly { no: number; meta: { slide: { title?: string; frontmatter: Record<string, unknown> } } }[]
>([])
/** The frontmatter of the slide. */
export const frontmatter = reactive<Record<string, unknown>>({})

const maxClickById = new Map<unknown, number>()

const clicksContext = {
  get current() {
    return clicks.value
  },
  set current(value: number) {
    clicks.value = value
  },
  clicksStart: 0,
  calculateSince: (at: unknown, size = 1) => {
    if (at === false || at == null) return null
    const start = Math.max(1, Number(at))
    return {
      start,
      end: Number.POSITIVE_INFINITY,
      max: start + size - 1,
      delta: size,
      currentOffset: computed(() => clicks.value - start),
      isCurrent: computed(() => clicks.value === start),
      isActive: computed(() => clicks.value >= start),
    }
  },
  register: (id: unknown, info: { max: number } | null) => {
    maxClickById.set(id, info?.max ?? 0)
  },
  unregister: (id: unknown) => {
    maxClickById.delete(id)
  },
  isMounted: true,
  currentOffset: 0,
  get total() {
    return Number(frontmatter.clicks ?? Math.max(0, ...maxClickById.values()))
  },
}

/** Resets to slide 1, click 0, with the given frontmatter. */
export function resetSlide(newFrontmatter: Record<string, unknown> = {}): void {
  renderContext.value = 'slide'
  currentSlideNo.value = 1
  page.value = 1
  clicks.value = 0
  isPrintMode.value = false
  isPrintWithClicks.value = false
  isPresenter.value = false
  for (const key of Object.keys(frontmatter)) delete frontmatter[key]
  Object.assign(frontmatter, newFrontmatter)
}

export const injectionFrontmatter = Symbol('frontmatter')
export const injectionClicksContext = Symbol('clicks')
export const injectionRenderContext = Symbol('render context')
export const pathPrefix = '/'
export const resolveAssetUrl = (url: string) => url
export const slidesTitle = 'Deux sites, trois voix'
export const configs = { slidesTitle, title: slidesTitle, duration: '51min' }

export function useNav(): SlidevNav {
  return {
    currentSlideNo: computed(() => currentSlideNo.value),
    currentPage: computed(() => currentSlideNo.value),
    clicks: computed(() => clicks.value),
    isPrintMode: computed(() => isPrintMode.value),
    isPrintWithClicks,
    printRange,
    isPresenter: computed(() => isPresenter.value),
    isPlaying: computed(() => !isPresenter.value),
    slides: computed(() => slides.value),
    currentSlideRoute: computed(() => slides.value[currentSlideNo.value - 1]),
    go(no: number, click = 0) {
      currentSlideNo.value = no
      clicks.value = click
    },
  } as unknown as SlidevNav
}

export function useSlideContext(): SlideContext {
  const nav = reactive(useNav())
  return {
    $slidev: { nav, configs, themeConfigs: {} },
    $clicksContext: clicksContext,
    $clicks: clicks,
    $page: page,
    $renderContext: renderContext,
    $frontmatter: frontmatter,
  } as unknown as SlideContext
}

export const useIsSlideActive = () => computed(() => page.value === currentSlideNo.value)

export const sharedState = reactive<SharedState>({
  page: 1,
  clicks: 0,
  clicksTotal: 0,
  timer: { status: 'stopped', slides: {}, startedAt: 0, pausedAt: 0 },
})

export const addSyncMethod = (): void => {}
export const disableBuiltinSync = (): void => {}

export const syncDirections = ref({
  viewerSend: true,
  viewerReceive: true,
  presenterSend: true,
  presenterReceive: true,
})

/** The focused element, as tracked by Slidev. */
export const activeElement = shallowRef<Element | null>(null)

/** Whether drawing mode is on. */
export const drawingEnabled = ref(false)
export const drawingState = reactive<Record<number, string | undefined>>({})
export const useDrawings = () => ({ drawingEnabled, drawingState })

/** Whether the overview of the slides is open. */
export const showOverview = ref(false)

/** Whether the context menu is open. */
export const contextMenu = ref(false)
export const closeContextMenu = (): void => {
  contextMenu.value = false
}

/** Whether the window fills the screen. */
export const fullscreen = { isFullscreen: ref(false) }

const pressedKeys = reactive<Record<string, boolean>>({})

export function setKeyPressed(key: string, isPressed: boolean): void {
  pressedKeys[key] = isPressed
}
export const magicKeys = new Proxy<Record<string, { value: boolean }>>(
  {},
  { get: (_, key: string) => ({ value: pressedKeys[key] ?? false }) },
)

export const useDynamicSlideInfo = () => ({ info: ref(null) })
