// @vitest-environment happy-dom
/** `<Schema>` with the talk's diagram, which a speaker may change. */
import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, onTestFinished } from 'vitest'
import Schema from '../../../components/figure/Schema.vue'
import { clicks, resetSlide } from '../../support/slidev-client.ts'

it('reveals boxes with their arrows, click by click', async () => {
  resetSlide()
  const schema = mount(Schema, { props: { name: 'reprise', alt: '' } })
  onTestFinished(() => {
    schema.unmount()
    resetSlide()
  })
  await expect.poll(() => schema.find('svg').exists()).toBe(true)
  const shown = () => ['.node', '.flowchart-link'].map(part => schema.findAll(`${part}:not([visibility])`).length)
  expect(shown()).toEqual([2, 1])
  clicks.value = 1
  await flushPromises()
  expect(shown()).toEqual([3, 2])
  expect(schema.get('.node[data-new]').text()).toContain('éteindre')
})
