import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { COMPARED, withRemedy } from '../../../sim/architecture/settings.ts'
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

it.each([
  [COMPARED.twoOne, /1\.30(?!.*yaml)/],
  [withRemedy(COMPARED.thirdZone, 'sameZone'), /1\.31.*base-deux-sites\.yaml/],
  [COMPARED.vmFailoverConditions, /1\.31.*base-bascule-vm\.yaml/],
  [COMPARED.thirdZoneConditions, /1\.31.*base-trois-zones\.yaml/],
])('names the version and the file of the database that %j simulates', (modelValue, expected) => {
  const settings = mount(ArchitectureSettings, { props: { modelValue, durations: architectures.assumed } })
  expect(settings.text()).toMatch(expected)
})
