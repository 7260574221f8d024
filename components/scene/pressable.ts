/** Makes SVG scene elements behave as menu buttons for mouse, touch and keyboard. */
import { unref, type MaybeRef, type SVGAttributes } from 'vue'
import type { Box, Point } from './kit/layout.ts'

/** Returns attributes for `v-bind`: a button that calls `open`, or a plain image if the scene is not interactive. */
export function pressable(interactive: boolean | undefined, open: () => void): SVGAttributes {
  if (!interactive) return { role: 'img' }
  return {
    'role': 'button',
    'tabindex': 0,
    'aria-haspopup': 'menu',
    'onClick': () => open(),
    'onKeydown'(event) {
      if (event.key !== 'Enter' && event.key !== ' ') return
      // On a slide, Space would also advance the talk.
      event.stopPropagation()
      event.preventDefault()
      open()
    },
  }
}

/** Returns a function that emits `open`, converting a scene point to fractions of the scene's size. */
export function createMenuOpener<T>(
  emit: (event: 'open', target: T, x: number, y: number) => void,
  size: MaybeRef<Pick<Box, 'width' | 'height'>>,
) {
  return (target: T, { x, y }: Point) => emit('open', target, x / unref(size).width, y / unref(size).height)
}

const TOUCH_TARGET_PX = 44

export function nearestButton(scene: Element, x: number, y: number): Element | undefined {
  const candidates = [...scene.querySelectorAll('[role="button"]')].map(button => {
    const { left, right, top, bottom } = (button.querySelector('.hit') ?? button).getBoundingClientRect()
    return { button, distance: Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom)) }
  })
  return candidates.filter(({ distance }) => distance <= TOUCH_TARGET_PX / 2).sort((a, b) => a.distance - b.distance)[0]
    ?.button
}
