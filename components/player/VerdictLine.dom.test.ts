/** Tests the status banner shown above a simulation. */
import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import VerdictLine from './VerdictLine.vue'

const render = (headline: string, detail?: string) =>
  mount(VerdictLine, { props: { verdict: { tone: 'bad', headline, detail }, next: '' } })

it('separates the headline from the detail even when the headline contains a colon', () => {
  const line = render('a : b', 'c')
  expect(line.get('strong').text()).toBe('a : b\u00A0: c.')
  expect(line.get('.rest').text()).toBe('c.')
})

it('ends the sentence after the headline when there is no detail', () => {
  const line = render('a : b')
  expect(line.get('strong').text()).toBe('a : b.')
  expect(line.find('.rest').exists()).toBe(false)
})

it('takes a double click, or a key that is held, for one press', () => {
  const repair = [{ label: 'Rétablir le site A', action: { type: 'restore-site', site: 'A' }, kind: 'repair' }] as const
  const line = mount(VerdictLine, { props: { verdict: { tone: 'bad', headline: 'a' }, next: '', repair } })
  const button = line.get('button').element
  for (const detail of [1, 2]) button.dispatchEvent(new MouseEvent('click', { detail }))
  expect(line.emitted('repair')).toHaveLength(1)
  const clicksOnEnter = (repeat: boolean) =>
    button.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', repeat, cancelable: true }))
  expect([false, true].map(clicksOnEnter)).toEqual([true, false])
})
