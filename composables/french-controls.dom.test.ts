/** Tests the translation of Slidev's own controls into French in the DOM. */
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { effectScope, type EffectScope } from 'vue'
import { toFrench, translateControls } from './french-controls.ts'

let scope: EffectScope
beforeEach(() => {
  document.body.innerHTML = `<div id="app"><div class="grid-container">
    <div class="grid-section main"><div id="head"><span> Current </span></div><div class="slidev-slide-container"><p id="slide">Next</p></div></div>
    <div class="grid-section note"><div class="slidev-note"><p id="note">Next</p></div><div class="slidev-note italic"><p id="none">No notes.</p></div></div>
    <nav><button id="full" title="Enter fullscreen"><span>Enter fullscreen</span></button></nav>
  </div></div>`
  scope = effectScope()
  scope.run(translateControls)
})
afterEach(() => scope.stop())

const flushObservers = () => new Promise(done => setTimeout(done))
const text = (id: string) => document.getElementById(id)?.textContent?.trim()

it('translates labels, headings and tooltips', () => {
  expect(text('head')).toBe('En cours')
  expect(text('none')).toBe('Pas de notes.')
  expect([document.getElementById('full')?.title, text('full')]).toEqual(['Plein écran', 'Plein écran'])
})

it('leaves slides and notes alone', async () => {
  document.getElementById('slide')!.append('Current')
  await flushObservers()
  expect(text('slide')).toBe('NextCurrent')
  expect(text('note')).toBe('Next')
})

describe('keeps translating', () => {
  it('when a name or a text changes', async () => {
    const button = document.getElementById('full')!
    button.title = 'Close fullscreen'
    button.firstElementChild!.textContent = 'Close fullscreen'
    await flushObservers()
    expect([button.title, button.textContent]).toEqual(['Quitter le plein écran', 'Quitter le plein écran'])
  })

  it('when a control is added to a container or to another control', async () => {
    document
      .querySelector('.main')!
      .insertAdjacentHTML('beforeend', '<div id="clicks" title="Clicks in this slide: 5"></div>')
    document.querySelector('nav')!.insertAdjacentHTML('beforeend', '<div><b id="mode">Contrast</b></div>')
    await flushObservers()
    expect(document.getElementById('clicks')?.title).toBe('Clics de cette diapositive : 5')
    expect(text('mode')).toBe('Contraste')
  })

  it('until its scope ends', async () => {
    scope.stop()
    document.getElementById('full')!.title = 'Close fullscreen'
    await flushObservers()
    expect(document.getElementById('full')?.title).toBe('Close fullscreen')
  })
})

it('does not translate unknown text or Object.prototype keys', () => {
  expect(['Le leader propose', '', 'constructor', 'Nextcloud'].map(toFrench)).toEqual([null, null, null, null])
})
