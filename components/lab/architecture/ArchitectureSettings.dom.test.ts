import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { COMPARED } from '../../../sim/architecture/settings.ts'
import { architectures } from '../../../tests/support/scenarios.ts'
import ArchitectureSettings from './ArchitectureSettings.vue'

it('has no slider for the start of a VM with two clusters, which restart none', async () => {
  const props = { modelValue: COMPARED.vmFailover, durations: architectures.assumed }
  const settings = mount(ArchitectureSettings, { props })
  const hasSlider = () => settings.find('[type=range][aria-label*=VM]').exists()
  expect(hasSlider()).toBe(true)
  await settings.setProps({ modelValue: COMPARED.twoClusters })
  expect(hasSlider()).toBe(false)
})
