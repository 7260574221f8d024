/**
 * What this project uses of `@slidev/client` 53, and nothing else.
 *
 * The package publishes its TypeScript sources, so importing its types would
 * type-check Slidev itself under our options. `tsconfig.json` maps
 * `@slidev/client` here instead; the bundler still resolves the real package.
 * Widen the signatures here when more is used: `slidev-declarations.long.test.ts`
 * compares them with the package's sources.
 */

declare module '@slidev/client' {
  import type { ClicksContext, RenderContext, SlideRoute as UntypedRoute, SlidevConfig } from '@slidev/types'
  import type { ComputedRef, Ref } from 'vue'

  type Frontmatter = import('../../core/frontmatter.ts').Frontmatter

  /** A slide as the router knows it. Only the client's sources give `meta` its fields. */
  export type SlideRoute = UntypedRoute & {
    meta: {
      layout?: string
      clicks?: number
      slide: {
        frontmatter: Frontmatter
        noteHTML: string
        title?: string
        level?: number
        filepath: string
        start: number
        id: number
        no: number
      }
    }
  }

  export interface SlidevNav {
    slides: Ref<SlideRoute[]>
    total: ComputedRef<number>
    currentSlideNo: ComputedRef<number>
    currentSlideRoute: ComputedRef<SlideRoute>
    currentLayout: ComputedRef<string>
    currentFrontmatter: ComputedRef<Frontmatter>
    hasPrimarySlide: ComputedRef<boolean>
    hasNext: ComputedRef<boolean>
    hasPrev: ComputedRef<boolean>
    clicks: ComputedRef<number>
    clicksTotal: ComputedRef<number>
    isPrintMode: ComputedRef<boolean>
    isPrintWithClicks: Ref<boolean>
    /** The numbers of the slides that `?range=` selects; all by default. */
    printRange: Ref<number[]>
    isEmbedded: ComputedRef<boolean>
    isPlaying: ComputedRef<boolean>
    isPresenter: ComputedRef<boolean>
    next: () => Promise<void>
    prev: () => Promise<void>
    nextSlide: (lastClicks?: boolean) => Promise<void>
    prevSlide: (lastClicks?: boolean) => Promise<void>
    go: (no: number | string, clicks?: number, force?: boolean) => Promise<void>
    goFirst: () => Promise<void>
  }

  export interface SlideContext {
    /** Taken once, at setup: it is not a ref. */
    $route: SlideRoute | undefined
    $clicksContext: ClicksContext
    $clicks: Ref<number>
    $page: Ref<number>
    /** Where the slide is drawn; print and export report `slide`. */
    $renderContext: Ref<RenderContext>
    $frontmatter: Frontmatter
  }

  export function useNav(): SlidevNav
  export function useSlideContext(): SlideContext
  export function useIsSlideActive(): ComputedRef<boolean>

  export const configs: SlidevConfig & { slidesTitle: string }
  export const slidesTitle: string
  export const pathPrefix: string
  export function resolveAssetUrl(url: string): string

  export interface SharedState {
    page: number
    clicks: number
    clicksTotal: number
    timer: {
      status: 'stopped' | 'running' | 'paused'
      slides: Record<number, { start?: number; end?: number }>
      startedAt: number
      pausedAt: number
    }
    /** This project adds null for "no cursor", so that it can be sent in a message. */
    cursor?: { x: number; y: number; style?: 'cursor' | 'laser' } | null
    lastUpdate?: { id: string; type: 'presenter' | 'viewer'; time: number }
  }

  export const sharedState: SharedState

  export type SyncWrite<State extends object> = (state: State, updating?: boolean) => void

  export interface Sync {
    enabled?: boolean
    init: <State extends object>(
      channelKey: string,
      onUpdate: (data: Partial<State>) => void,
      state: State,
      persist?: boolean,
    ) => SyncWrite<State> | undefined
  }

  export function addSyncMethod(sync: Sync): void
  export function disableBuiltinSync(): void
}

declare module '@slidev/client/state/storage.ts' {
  import type { Ref, ShallowRef } from 'vue'

  export const activeElement: ShallowRef<Element | null | undefined>
  /** Which windows send and receive Slidev's own shared state; kept in localStorage. */
  export const syncDirections: Ref<{
    viewerSend: boolean
    viewerReceive: boolean
    presenterSend: boolean
    presenterReceive: boolean
  }>
  export const fullscreen: { isFullscreen: Ref<boolean> }
  /** Keys held down, by their name in lower case; any name can be asked for. */
  export const magicKeys: Record<string, Ref<boolean>>
  export const hmrSkipTransition: Ref<boolean>
  export const showEditor: Ref<boolean>
  export const showGotoDialog: Ref<boolean>
  export const showOverview: Ref<boolean>
}

declare module '@slidev/client/constants.ts' {
  import type { ClicksContext, RenderContext } from '@slidev/types'
  import type { InjectionKey, Ref } from 'vue'

  export const injectionClicksContext: InjectionKey<Ref<ClicksContext>>
  export const injectionRenderContext: InjectionKey<Ref<RenderContext>>
  export const injectionFrontmatter: InjectionKey<import('../../core/frontmatter.ts').Frontmatter>
}

declare module '@slidev/client/composables/useClicks.ts' {
  import type { ClicksContext } from '@slidev/types'
  import type { SlideRoute } from '@slidev/client'

  export function createFixedClicks(route?: SlideRoute, current?: number | (() => number)): ClicksContext
}

declare module '@slidev/client/composables/useDrawings.ts' {
  import type { ComputedRef, Ref } from 'vue'

  /** Drawing mode, shared by all windows through localStorage, and each slide's drawing as SVG. */
  export function useDrawings(): {
    drawingEnabled: Ref<boolean>
    drawingAllowed: ComputedRef<boolean>
    drawingState: Record<number, string | undefined>
    /** Shows the current slide's drawing. */
    loadCanvas: () => void
  }
}

declare module '@slidev/client/composables/useSlideInfo.ts' {
  import type { Ref } from 'vue'

  /** Under the development server, it follows the slide's file. */
  export function useDynamicSlideInfo(no: Ref<number>): { info: Readonly<Ref<{ noteHTML?: string } | null>> }
}

declare module '@slidev/client/logic/slides.ts' {
  import type { ShallowRef } from 'vue'
  import type { SlideRoute } from '@slidev/client'
  export const slides: ShallowRef<SlideRoute[]>
}

declare module '@slidev/client/logic/contextMenu.ts' {
  export function closeContextMenu(): void
}

declare module '@slidev/client/internals/SlideWrapper.vue' {
  import type { ClicksContext, RenderContext } from '@slidev/types'
  import type { DefineComponent } from 'vue'
  import type { SlideRoute } from '@slidev/client'

  const component: DefineComponent<{ clicksContext: ClicksContext; renderContext?: RenderContext; route: SlideRoute }>
  export default component
}

declare module '@slidev/client/internals/NoteDisplay.vue' {
  import type { DefineComponent } from 'vue'

  const component: DefineComponent<{
    class?: string | string[]
    note?: string
    noteHtml?: string
    mode?: 'rendered' | 'source'
    placeholder?: string
    autoScroll?: boolean
  }>
  export default component
}

declare module '@slidev/client/pages/print.vue' {
  import type { DefineComponent } from 'vue'

  const component: DefineComponent
  export default component
}
