/**
 * Adds the deck's shortcuts and adapts Slidev's. While a presenter window is open, navigation keys are forwarded to it
 * and it moves both windows. On a black screen they only bring the slide back. G also works in drawing mode, which
 * Slidev persists across reloads.
 */
import { computed, ref, type Ref } from 'vue'
import { defineShortcutsSetup, type ShortcutOptions } from '@slidev/types'
import { useEventListener } from '@vueuse/core'
import { hasModifier, isField } from '../composables/focus.ts'
import type { RelativeMove } from '../components/windows/requests.ts'
import { useSession } from '../components/windows/session.ts'
import { plainKey, useDrawings } from '../composables/slidev.ts'
import {
  emitSimulationShortcut,
  endBlackScreen,
  isPacingVisible,
  useBlackScreen,
} from '../components/windows/key-actions.ts'
import { useJump } from '../components/speaker/useJump.ts'

const MOVE_BY_SHORTCUT: Readonly<Record<string, RelativeMove>> = {
  next_space: 'next',
  next_right: 'next',
  next_page_key: 'next',
  next_down: 'nextSlide',
  next_shift: 'nextSlide',
  prev_space: 'prev',
  prev_left: 'prev',
  prev_page_key: 'prev',
  prev_up: 'prevSlide',
  prev_shift: 'prevSlide',
}

/** Firefox's Quick Find would take the clicker's keys. On AZERTY, the apostrophe is the key of choice 4. */
const QUICK_FIND_KEYS = ['/', "'"]

const session = useSession()

function toggleBlackScreen(): void {
  if (!endBlackScreen()) useBlackScreen().set(true)
}

/**
 * Whether the physical Period key is down without modifiers. Clickers send this key code on any layout. On AZERTY it
 * types “:”, and with Shift “/”, which is another shortcut.
 */
function usePeriodKey(): Ref<boolean> {
  const isDown = ref(false)
  useEventListener('keydown', event => {
    isDown.value = event.code === 'Period' && !event.shiftKey && !hasModifier(event)
  })
  useEventListener(['keyup', 'blur'], () => {
    isDown.value = false
  })
  return isDown
}

/**
 * Gives each key press one effect: either a shortcut's or the browser's.
 *
 * A key pressed with Ctrl, Cmd or Alt is the browser's: Slidev would also open its overview on Ctrl+O. Releasing a key
 * does nothing: Slidev would take Shift+Space for Space if Shift came up first.
 */
function withOneEffectPerPress(shortcuts: ShortcutOptions[]): ShortcutOptions[] {
  let isPlainPress = true
  /** Stays true while the key repeats, so that a held G is not typed in the field that it opens. */
  let isHandled = false
  useEventListener(
    ['keydown', 'keyup'],
    event => {
      if (event.repeat) return
      isPlainPress = event.type === 'keydown' && !hasModifier(event)
      isHandled = false
    },
    { capture: true },
  )
  // Slidev runs the shortcuts in an earlier listener, which is passive.
  useEventListener('keydown', event => {
    const opensQuickFind = QUICK_FIND_KEYS.includes(event.key) && isPlainPress && !isField(event.target)
    // Escape must still close a dialog.
    if (opensQuickFind || (isHandled && event.key !== 'Escape')) event.preventDefault()
  })
  return shortcuts.map(({ fn, ...shortcut }) => ({
    ...shortcut,
    fn() {
      isHandled = isPlainPress
      if (isPlainPress) fn?.()
    },
  }))
}

export default defineShortcutsSetup((_nav, base) => {
  const { drawingEnabled } = useDrawings()
  const [periodCharacter, periodKey] = [plainKey('.'), usePeriodKey()]
  return withOneEffectPerPress([
    ...base.map(shortcut => {
      const { name = '', fn } = shortcut
      if (name === 'goto') return { ...shortcut, key: plainKey('g') }
      if (!(name in MOVE_BY_SHORTCUT)) return shortcut
      return {
        ...shortcut,
        // Slidev repeats on a timer, so a clicker press would count twice if the page stalled before the key went up.
        autoRepeat: !name.endsWith('page_key'),
        fn: () => {
          if (!endBlackScreen() && !session.value?.requestNavigation(MOVE_BY_SHORTCUT[name])) fn?.()
        },
      }
    }),
    { name: 'jump_back', key: plainKey('backspace'), fn: () => useJump().jumpBack() },
    // A clicker's blank button sends B or a period.
    { name: 'blank_b', key: plainKey('b'), fn: toggleBlackScreen },
    { name: 'blank_dot', key: computed(() => periodCharacter.value || periodKey.value), fn: toggleBlackScreen },
    {
      name: 'pacing',
      key: plainKey('p'),
      fn: () => {
        isPacingVisible.value = !isPacingVisible.value
      },
    },
    // These two keys control the slide's simulation. In drawing mode, R selects the rectangle tool.
    {
      name: 'return_to_scenario',
      key: plainKey('r', () => !drawingEnabled.value),
      fn: () => emitSimulationShortcut('scenario'),
    },
    { name: 'list_actions', key: plainKey('/'), fn: () => emitSimulationShortcut('actions') },
  ])
})
