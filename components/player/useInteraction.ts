/** The player's context menu, command palette and verdict, and how long it shows a refusal. */
import { computed, provide, ref, shallowRef, watch } from 'vue'
import { useEventListener, useTimeoutFn, whenever } from '@vueuse/core'
import type { PlaybackController } from './playback/usePlaybackController.ts'
import type { Frame } from '../../sim/ui/run.ts'
import type { AnyRenderer, MenuItem, PlayerLayout, Action } from '../scene/renderer.ts'
import { HAS_USER_ACTED } from '../scene/user-acted.ts'
import { repairText } from './card/card.ts'
import { useCard } from './card/useCard.ts'
import { verdictText } from './verdict-text.ts'

const REFUSAL_BASE_MS = 5_000
const REFUSAL_MS_PER_CHARACTER = 100

interface InteractionContext {
  readonly renderer: AnyRenderer
  readonly controller: PlaybackController<unknown>
  readonly frame: Frame<unknown>
  readonly cue: number
  readonly live: boolean
  readonly layout: PlayerLayout
}

interface Menu {
  readonly target: unknown
  readonly x: number
  readonly y: number
  readonly coversTarget: boolean
}

export function useInteraction(context: () => InteractionContext) {
  const menu = shallowRef<Menu | null>(null)
  const isCommandListOpen = ref(false)
  const isOpenedByKeyboard = ref(false)
  let opener: Element | null = null
  /** Set while playback is paused for a transient target's menu. Holds the time to resume playing to. */
  let pausedForMenu: { readonly to: number | null } | null = null

  const hasUserActed = computed(() => context().controller.branch.value !== '')
  provide(HAS_USER_ACTED, hasUserActed)

  /** The props and listeners of `ActionMenu`; null while it is closed or has nothing to offer. */
  const menuProps = computed(() => {
    if (!menu.value) return null
    const { layout, renderer, frame } = context()
    const { target, ...place } = menu.value
    const items = renderer.menuItemsFor(frame.view, target).filter(item => layout !== 'article' || 'action' in item)
    if (items.length === 0) return null
    const keyboard = isOpenedByKeyboard.value
    return { ...place, title: renderer.titleOf(target), items, keyboard, onChoose: choose, onClose: close }
  })

  /** Only the lab shows it. The replay has a card of its own, and the article a status line. */
  const { card: banner, confirmRepair } = useCard(() => {
    const { layout, renderer, controller, frame } = context()
    return layout === 'page' || layout === 'phone' ? { renderer, run: controller.run(), frame } : null
  })
  const spokenVerdict = computed(() => {
    if (!banner.value) return undefined
    const { verdict, next, repair } = banner.value
    return `${verdict.spoken ?? verdictText(verdict)} ${repair ? `Conseil\u00A0: ${repairText(repair)}.` : next}`.trim()
  })

  /** Cleared after enough time to read it twice. */
  const refused = computed(() => (context().layout !== 'slide' ? context().controller.refusal.value : ''))
  const refusalTimer = useTimeoutFn(
    () => {
      context().controller.refusal.value = ''
    },
    () => REFUSAL_BASE_MS + REFUSAL_MS_PER_CHARACTER * refused.value.length,
    { immediate: false },
  )
  whenever(refused, () => refusalTimer.start(), { immediate: true })
  /** Advice for a refused user request. Scripted refusals are explained by their captions. */
  const advice = computed(() => {
    const { layout, live, renderer, frame } = context()
    return layout !== 'slide' && live && hasUserActed.value ? (renderer.adviceOf?.(frame.view, frame.at) ?? null) : null
  })
  watch(
    () => advice.value?.id,
    () => {
      if (advice.value) context().controller.refusal.value = advice.value.text
    },
  )

  watch([() => context().cue, () => context().live], () => {
    menu.value = null
    isCommandListOpen.value = false
    pausedForMenu = null
  })
  // Listen only while a menu is open, so inactive slides add no listener.
  useEventListener(
    () => (menu.value ? window : null),
    'keydown',
    (event: KeyboardEvent) => {
      if (event.key === 'Escape') close()
    },
  )

  function openMenu(target: unknown, x: number, y: number): void {
    opener = document.activeElement
    isOpenedByKeyboard.value = opener?.matches(':focus-visible') ?? false
    const { renderer, controller } = context()
    if (renderer.isTransient?.(target) && controller.playing.value) {
      pausedForMenu = { to: controller.playback.value?.to ?? null }
      controller.pause()
    }
    // The target of a pair of scenes holds that of its side.
    const { kind, target: inner } = target as { kind?: string; target?: { kind: string } }
    menu.value = { target, x, y, coversTarget: (kind ?? inner?.kind) === 'site' }
  }

  function openCommandList(): void {
    if (!context().live || isCommandListOpen.value) return
    opener = document.activeElement
    isOpenedByKeyboard.value = true
    menu.value = null
    isCommandListOpen.value = true
  }

  function searchWordsOf(action: Action): readonly string[] {
    const { world, recorder } = context().controller.run()
    return world.classifyAction(recorder.state, action).searchWords
  }

  /** Returns keyboard focus to the opener, or to the scene's first button if the opener is transient. */
  function close(): void {
    const { renderer, controller } = context()
    const wasTransient = menu.value !== null && renderer.isTransient?.(menu.value.target) === true
    menu.value = null
    isCommandListOpen.value = false
    const focusTarget = wasTransient ? opener?.closest('svg')?.querySelector('[role="button"]') : opener
    if (isOpenedByKeyboard.value && (focusTarget instanceof HTMLElement || focusTarget instanceof SVGElement))
      focusTarget.focus()
    if (pausedForMenu) controller.resume(pausedForMenu.to)
    pausedForMenu = null
  }

  function choose(item: MenuItem): void {
    // Do not resume: an action restarts playback itself, and inspecting needs it paused.
    pausedForMenu = null
    close()
    const { controller } = context()
    if ('action' in item) controller.act(item.action, item.now)
    else if ('goal' in item) controller.steerTowards(item.goal)
    else controller.setViewOptions(item.viewOptions)
  }

  return {
    menu,
    menuProps,
    isCommandListOpen,
    openMenu,
    openCommandList,
    searchWordsOf,
    close,
    choose,
    banner,
    confirmRepair,
    spokenVerdict,
  }
}
