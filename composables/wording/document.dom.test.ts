import { flushPromises, mount } from '@vue/test-utils'
import { afterEach, expect, it, onTestFinished } from 'vitest'
import { h, ref, type VNodeChild } from 'vue'
import KitChip from '../../components/scene/kit/KitChip.vue'
import KitPod from '../../components/scene/kit/KitPod.vue'
import KitTerminal from '../../components/scene/kit/KitTerminal.vue'
import KitText from '../../components/scene/kit/KitText.vue'
import { frontmatter, resetSlide } from '../../tests/support/slidev-client.ts'
import { createRenamer, parseApplication, type Application } from '../../core/wording/application.ts'
import { rewordDocument } from './document.ts'
import { renamedApplication } from './reword.ts'

afterEach(() => {
  renamedApplication.value = null
  resetSlide()
})

function renameTo(name: string, icon = ''): void {
  renamedApplication.value = { rename: createRenamer(parseApplication(name) as Application), icon }
}

/** Draws slide 1, which has the labels, beside slide 2, which has none. */
async function draw(labels: object | undefined, first: () => VNodeChild, second: () => VNodeChild = () => '') {
  resetSlide({ labels })
  const { stop, refresh } = rewordDocument(document.body, no => (no === 1 ? frontmatter.labels : undefined))
  const slides = () => [first, second].map((content, i) => h('div', { 'data-slidev-no': i + 1 }, [content()]))
  const wrapper = mount(() => h('main', slides()), { attachTo: document.body })
  onTestFinished(() => (stop(), wrapper.unmount()))
  await flushPromises()
  return { wrapper, refresh, texts: () => wrapper.findAll('[data-slidev-no]').map(slide => slide.text()) }
}

it('replaces a text on its own slide only, and as text', async () => {
  const cell = () => h('td', 'L’API')
  const { texts } = await draw({ "l'api": '<b>$&</b>' }, cell, cell)
  expect(texts()).toEqual(['<b>$&</b>', 'L’API'])
})

it('follows a text that changes, and lets two labels swap their texts', async () => {
  const answer = ref('oui')
  const { texts } = await draw({ oui: 'non', non: 'oui' }, () => [
    h('p', answer.value),
    ' ',
    answer.value,
    h('svg', h(KitTerminal, { box: { x: 0, y: 0, width: 900, height: 120 }, lines: [{ text: ` ${answer.value}` }] })),
  ])
  expect(texts()[0]).toBe('non non non')
  answer.value = 'non'
  await flushPromises()
  expect(texts()[0]).toBe('oui oui oui')
})

it('replaces one part of a heading, and removes a text', async () => {
  const { texts } = await draw({ éteint: 'en feu', Lyon: null }, () => h('p', 'A · Lyon · éteint'))
  expect(texts()[0]).toBe('A · en feu')
})

it('restores a text whose label is deleted', async () => {
  const { texts, refresh } = await draw({ oui: '' }, () => h('p', 'oui'))
  expect(texts()[0]).toBe('')
  frontmatter.labels = undefined
  refresh()
  expect(texts()[0]).toBe('oui')
})

it('renames the application in text and accessible names, before the labels', async () => {
  renameTo('le portail')
  const content = () => [h('th', { 'aria-label': 'De la boutique' }, 'La boutique'), h('td', 'boutique v1')]
  const { wrapper, texts } = await draw({ 'Le portail': 'Nous', 'boutique v1': ' v1' }, content, content)
  expect(texts()).toEqual(['Nous v1', 'Le portailportail v1'])
  expect(wrapper.get('th').attributes('aria-label')).toBe('Du portail')
})

it('renames the application outside the slides, in what is already there and in what is added', async () => {
  renameTo('le portail')
  const page = document.createElement('div')
  page.innerHTML = '<p>La boutique</p>'
  onTestFinished(rewordDocument(page, () => undefined).stop)
  page.insertAdjacentHTML('beforeend', '<p>, de la boutique</p>')
  await flushPromises()
  expect(page.textContent).toBe('Le portail, du portail')
})

it('applies the labels to a slide that is already there, and to an element added to it', async () => {
  const page = document.createElement('div')
  page.innerHTML = '<p>oui</p> <main><div data-slidev-no="1"><p>oui</p> </div></main>'
  onTestFinished(rewordDocument(page, () => ({ oui: 'non' })).stop)
  page.querySelector('[data-slidev-no]')!.insertAdjacentHTML('beforeend', '<p>oui</p>')
  await flushPromises()
  expect(page.textContent).toBe('oui non non')
})

it('sizes a drawing for the replacement', async () => {
  const { wrapper } = await draw({ a: 'un texte bien plus long' }, () =>
    h('svg', [
      ...['a', 'un texte bien plus long'].map(text => h(KitChip, { text })),
      h(KitText, { text: 'a', class: 'narrow', size: 28, width: 220 }),
    ]),
  )
  const [replaced, written] = wrapper.findAll('rect').map(chip => chip.attributes('width'))
  expect(replaced).toBe(written)
  expect(Number.parseFloat(wrapper.get<SVGElement>('.narrow').element.style.fontSize)).toBeLessThan(28)
})

it('draws the chosen icon instead of the shop front, if there is one', () => {
  const shopFront = mount(KitPod).html()
  renameTo('le portail', 'globe')
  expect(mount(KitPod).html()).toBe(mount(KitPod, { props: { icon: 'globe' } }).html())
  renameTo('le portail')
  expect(mount(KitPod).html()).toBe(shopFront)
})
