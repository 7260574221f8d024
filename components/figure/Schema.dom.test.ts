import { flushPromises, mount } from '@vue/test-utils'
import { beforeEach, describe, expect, it } from 'vitest'
import { resetSlide } from '../../tests/support/slidev-client.ts'
import Schema from './Schema.vue'

describe('<Schema>', () => {
  beforeEach(() => resetSlide())

  it('renders the named diagram as one labelled image', async () => {
    const schema = mount(Schema, { props: { name: 'reparer-ou-effacer', alt: 'La règle de décision' } })
    await expect.poll(() => schema.find('svg').exists()).toBe(true)
    const image = schema.get('[role="img"]')
    expect(image.attributes('aria-label')).toBe('La règle de décision')
    expect(image.html()).toContain('effacer')
    expect(schema.find('[role="alert"]').exists()).toBe(false)
  })

  it('reports an unknown diagram name', async () => {
    const schema = mount(Schema, { props: { name: 'chemin-écriture', alt: '' } })
    await flushPromises()
    expect(schema.get('[role="alert"]').text()).toBe('Schéma inconnu : « chemin-écriture ».')
    expect(schema.find('[role="img"]').exists()).toBe(false)
  })
})
