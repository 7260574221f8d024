/** Tests the ARIA landmarks and other accessibility fixes applied to Slidev's pages. */
import { nextTick, effectScope, type EffectScope } from 'vue'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { currentSlideNo, isPresenter, resetSlide } from '../tests/support/slidev-client.ts'
import { maintainLandmarks } from './landmarks.ts'

const PRESENTER = `
  <div class="slidev-presenter">
    <div class="grid-section main"><div id="slideshow"></div></div>
    <div class="grid-section next"></div>
    <div class="grid-section note"><div class="slidev-note">Notes</div></div>
    <nav></nav>
  </div>`

let scope: EffectScope
beforeEach(() => {
  resetSlide()
  scope = effectScope()
})
afterEach(() => scope.stop())

const $ = (selector: string) => document.querySelector<HTMLElement>(selector)!

/** Builds the nested buttons with DOM calls, as Vue does, because the HTML parser refuses to nest them. */
function showPresenter(): void {
  document.body.innerHTML = PRESENTER
  const [outer, inner] = [document.createElement('button'), document.createElement('button')]
  inner.textContent = 'Réglages'
  inner.className = 'inner'
  outer.className = 'outer'
  outer.append(inner)
  $('nav').replaceChildren(outer)
}

it('adds landmarks to the slide, preview and notes, and makes the notes focusable', () => {
  showPresenter()
  scope.run(maintainLandmarks)
  return nextTick(() => {
    expect($('#slideshow').getAttribute('role')).toBe('main')
    expect([...document.querySelectorAll('[role="region"]')].map(r => r.getAttribute('aria-label'))).toEqual([
      'Diapositive suivante',
      'Notes',
    ])
    expect($('.slidev-note').tabIndex).toBe(0)
  })
})

it('disables the inner of two nested buttons and keeps its label', async () => {
  showPresenter()
  scope.run(maintainLandmarks)
  await nextTick()
  const [outer, inner] = [$('.outer'), $('.inner')]
  expect([inner.hasAttribute('disabled'), inner.style.pointerEvents]).toEqual([true, 'none'])
  expect([outer.hasAttribute('disabled'), outer.textContent]).toEqual([false, 'Réglages'])
})

it('patches elements created after navigation', async () => {
  document.body.innerHTML = ''
  scope.run(maintainLandmarks)
  await nextTick()
  showPresenter()
  isPresenter.value = true
  await nextTick()
  await nextTick()
  expect($('#slideshow').getAttribute('role')).toBe('main')
  $('.slidev-note').outerHTML = '<div class="slidev-note">La suite</div>'
  currentSlideNo.value = 2
  await nextTick()
  await nextTick()
  expect($('.slidev-note').tabIndex).toBe(0)
})
