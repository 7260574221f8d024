/** Slidev ignores shortcuts while a control has focus. Checks that focus is released so the clicker keeps working. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { effectScope, type EffectScope } from 'vue'
import { neutralizeClickerKeys, releaseFocusForShortcuts } from './focus.ts'
import { activeElement } from './slidev.ts'

let scope: EffectScope
let isShowingSlides: boolean
beforeEach(() => {
  vi.useFakeTimers()
  document.body.innerHTML = `
    <button id="button">Lecture</button> <a id="link" href="#here">Ici</a>
    <details open><summary id="summary">Plus</summary></details>
    <input id="range" type="range"> <input id="checkbox" type="checkbox">
    <div role="menu"><button id="item" role="menuitem">Arrêter</button></div> <dialog open><button id="asked">Copier</button></dialog>
    <input id="text" type="text"> <textarea id="area"></textarea> <div id="editor" contenteditable="true" tabindex="0"></div>`
  scope = effectScope()
  isShowingSlides = true
  scope.run(() => releaseFocusForShortcuts(() => isShowingSlides))
})
afterEach(() => {
  scope.stop()
  vi.useRealTimers()
})

function focus(id: string): HTMLElement {
  const element = document.getElementById(id)!
  element.focus()
  expect(document.activeElement).toBe(element)
  return element
}

/** Simulates a browser's click sequence: pointerdown, focus, pointerup, click. */
function clickOn(id: string, { hasKeyboardFocus = false } = {}): { focusedInClick: boolean } {
  const element = document.getElementById(id)!
  // happy-dom does not distinguish :focus-visible from pointer focus.
  const matches = element.matches.bind(element)
  vi.spyOn(element, 'matches').mockImplementation((selector: string) =>
    selector === ':focus-visible' ? hasKeyboardFocus && document.activeElement === element : matches(selector),
  )
  let focusedInClick = false
  element.addEventListener(
    'click',
    () => {
      focusedInClick = document.activeElement === element
    },
    { once: true },
  )
  element.dispatchEvent(new Event('pointerdown', { bubbles: true }))
  element.focus()
  element.dispatchEvent(new Event('pointerup', { bubbles: true }))
  element.click()
  vi.runAllTimers()
  return { focusedInClick }
}

function press(key: string, init: KeyboardEventInit = {}): void {
  ;(document.activeElement ?? document.body).dispatchEvent(
    new KeyboardEvent('keydown', { key, bubbles: true, ...init }),
  )
}

describe('a mouse click', () => {
  it.each(['button', 'link', 'summary', 'range', 'checkbox'])('blurs a %s after the click is handled', id => {
    expect(clickOn(id)).toEqual({ focusedInClick: true })
    expect(document.activeElement).toBe(document.body)
  })

  it.each(['text', 'area', 'editor'])('keeps focus in a text field (%s)', id => {
    clickOn(id)
    expect(document.activeElement?.id).toBe(id)
  })

  it('blurs even when pointer events do not propagate', () => {
    document.getElementById('button')!.addEventListener('pointerup', event => event.stopPropagation())
    clickOn('button')
    expect(document.activeElement).toBe(document.body)
  })

  it('keeps focus on pages other than the slides', () => {
    isShowingSlides = false
    clickOn('range')
    expect(document.activeElement?.id).toBe('range')
  })

  it('keeps keyboard focus', () => {
    clickOn('button', { hasKeyboardFocus: true })
    expect(document.activeElement?.id).toBe('button')
  })
})

describe('a clicker key or speaker shortcut', () => {
  it.each([
    'PageDown',
    'ArrowRight',
    'PageUp',
    'ArrowLeft',
    'ArrowDown',
    'ArrowUp',
    'b',
    '.',
    'g',
    'G',
    'o',
    'f',
    'p',
    'r',
    '/',
  ])('%s blurs a button before other listeners run', key => {
    const focusedIds: (string | undefined)[] = []
    const recordFocus = () => {
      focusedIds.push(document.activeElement?.id)
    }
    const button = focus('button')
    button.addEventListener('keydown', recordFocus)
    document.addEventListener('keydown', recordFocus, { capture: true, once: true })
    window.addEventListener('keydown', recordFocus, { once: true })
    press(key)
    // All three listeners see the body as focused, whose id is ''.
    expect(focusedIds).toEqual(['', '', ''])
  })

  it.each(['link', 'summary', 'range', 'checkbox'])('blurs a %s', id => {
    focus(id)
    press('PageDown')
    expect(document.activeElement).toBe(document.body)
  })

  it.each(['area', 'editor'])('keeps focus in a multi-line field (%s)', id => {
    focus(id)
    for (const key of ['PageDown', 'ArrowRight', 'PageUp', 'ArrowLeft']) press(key)
    expect(document.activeElement?.id).toBe(id)
  })

  it('blurs a text input only for page keys', () => {
    focus('text')
    for (const key of ['ArrowRight', 'ArrowLeft', 'b', '.']) press(key)
    expect(document.activeElement?.id).toBe('text')
    press('PageDown')
    expect(document.activeElement).toBe(document.body)
  })
})

it.each(['Tab', 'Enter', ' ', 'Escape', 'Home', 'Shift', 'F11'])('%j keeps focus on a button', key => {
  focus('button')
  press(key)
  expect(document.activeElement?.id).toBe('button')
})

it.each(['ctrlKey', 'metaKey', 'altKey'])('a letter with %s keeps focus', modifier => {
  focus('button')
  press('g', { [modifier]: true })
  expect(document.activeElement?.id).toBe('button')
})

it('a menu keeps focus on up and down, and a dialog on all but page keys', () => {
  focus('item')
  for (const key of ['ArrowDown', 'ArrowUp']) press(key)
  expect(document.activeElement?.id).toBe('item')
  press('g')
  expect(document.activeElement).toBe(document.body)
  focus('asked')
  for (const key of ['g', 'ArrowLeft', 'ArrowDown']) press(key)
  expect(document.activeElement?.id).toBe('asked')
  press('PageDown')
  expect(document.activeElement).toBe(document.body)
})

it.each(['ArrowDown', 'ArrowRight', 'PageDown', 'g'])('%s keeps focus on pages other than the slides', key => {
  isShowingSlides = false
  for (const id of ['range', 'button', 'text']) {
    focus(id)
    press(key)
    expect(document.activeElement?.id).toBe(id)
  }
})

it('a key press refreshes Slidev’s stale active element', () => {
  activeElement.value = document.createElement('button')
  press('PageDown')
  expect(activeElement.value).toBe(document.body)
})

it('stops when its effect scope is disposed', () => {
  scope.stop()
  focus('button')
  press('PageDown')
  expect(document.activeElement?.id).toBe('button')
})

describe('the start and stop keys of a clicker', () => {
  function dispatchKeydown(init: KeyboardEventInit): KeyboardEvent {
    const event = new KeyboardEvent('keydown', { bubbles: true, cancelable: true, ...init })
    document.body.dispatchEvent(event)
    return event
  }

  it.each([{ key: 'F5' }, { key: 'F5', shiftKey: true }])('%j does not reload the window', init => {
    scope.run(neutralizeClickerKeys)
    expect(dispatchKeydown(init).defaultPrevented).toBe(true)
  })

  it.each([{ key: 'F5', ctrlKey: true }, { key: 'r', ctrlKey: true }, { key: 'r', metaKey: true }, { key: 'Escape' }])(
    '%j is not prevented',
    init => {
      scope.run(neutralizeClickerKeys)
      expect(dispatchKeydown(init).defaultPrevented).toBe(false)
    },
  )

  it('locks Escape while in full screen', () => {
    const keyboard = { lock: vi.fn(() => Promise.resolve()), unlock: vi.fn() }
    vi.stubGlobal('navigator', { keyboard })
    // happy-dom has no full screen.
    const setFullscreenElement = (element: Element | null) =>
      Object.defineProperty(document, 'fullscreenElement', { value: element, configurable: true })
    scope.run(neutralizeClickerKeys)
    setFullscreenElement(document.body)
    document.dispatchEvent(new Event('fullscreenchange'))
    expect(keyboard.lock.mock.calls).toEqual([[['Escape']]])
    setFullscreenElement(null)
    document.dispatchEvent(new Event('fullscreenchange'))
    expect(keyboard.unlock).toHaveBeenCalledTimes(1)
    vi.unstubAllGlobals()
  })
})
