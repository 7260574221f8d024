import { flushPromises, mount } from '@vue/test-utils'
import { beforeEach, describe, expect, it } from 'vitest'
import { clicks, resetSlide } from '../../tests/support/slidev-client.ts'
import Schema from './Schema.vue'

describe('<Schema>', () => {
  beforeEach(() => resetSlide())

  it('renders the named diagram as one labelled image', async () => {
    const schema = mount(Schema, { props: { name: 'regle-decision', alt: 'La règle de décision' } })
    await expect.poll(() => schema.find('svg').exists()).toBe(true)
    const image = schema.get('[role="img"]')
    expect(image.attributes('aria-label')).toBe('La règle de décision')
    expect(image.html()).toContain('hyperconvergé')
    expect(schema.find('[role="alert"]').exists()).toBe(false)
  })

  it('reveals boxes with their arrows, click by click', async () => {
    const schema = mount(Schema, { props: { name: 'reprise', alt: '' } })
    await expect.poll(() => schema.find('svg').exists()).toBe(true)
    const shown = () => ['.node', '.flowchart-link'].map(part => schema.findAll(`${part}:not([visibility])`).length)
    expect(shown()).toEqual([2, 1])
    clicks.value = 1
    await flushPromises()
    expect(shown()).toEqual([3, 2])
    expect(schema.get('.node[data-new]').text()).toContain('éteindre')
  })

  it('reports an unknown diagram name', async () => {
    const schema = mount(Schema, { props: { name: 'chemin-écriture', alt: '' } })
    await flushPromises()
    expect(schema.get('[role="alert"]').text()).toBe('Schéma inconnu : « chemin-écriture ».')
    expect(schema.find('[role="img"]').exists()).toBe(false)
  })
})
