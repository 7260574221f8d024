/** Tests the slide title that first asks a question, then gives the answer. */
import { mount } from '@vue/test-utils'
import { nextTick } from 'vue'
import { beforeEach, expect, it, onTestFinished } from 'vitest'
import { clicks, frontmatter, isPrintMode, isPrintWithClicks, resetSlide } from '../../tests/support/slidev-client.ts'
import AskedTitle from './AskedTitle.vue'

beforeEach(() => {
  resetSlide({ question: 'Et si A tombe ?', clicks: 2 })
})
const mountTitle = () => mount(AskedTitle, { slots: { default: 'B tient.' } })

it('shows the question until the last click, then the title', async () => {
  const wrapper = mountTitle()
  for (const [click, text] of ['Et si A tombe ?', 'Et si A tombe ?', 'B tient.'].entries()) {
    clicks.value = click
    await nextTick()
    expect(wrapper.text()).toBe(text)
  }
})

it('shows the title on a page that stands for the whole slide', () => {
  isPrintMode.value = true
  expect(mountTitle().text()).toBe('B tient.')
})

it('keeps the title for the ending, in the PDF of the slides', () => {
  history.replaceState(null, '', '?print=cases')
  onTestFinished(() => history.replaceState(null, '', '?'))
  isPrintMode.value = true
  expect(mountTitle().text()).toBe(frontmatter.question)
  clicks.value = 2
  expect(mountTitle().text()).toBe('B tient.')
})

it('prints each click as the room sees it', () => {
  isPrintMode.value = isPrintWithClicks.value = true
  expect(mountTitle().text()).toBe(frontmatter.question)
})
