/** Tests the chart of data loss (RPO) and downtime (RTO) after a site loss, with one lane per kind of VM storage. */
import { flushPromises, mount } from '@vue/test-utils'
import { beforeEach, expect, it } from 'vitest'
import { loadRecoveries, SCENARIO_IDS } from '../../composables/study/recoveries.ts'
import { clicks, currentSlideNo, page, resetSlide } from '../../test-support/slidev-client.ts'
import { layOutRecoveries } from './recovery-layout.ts'
import Hypervisors from './Hypervisors.vue'

beforeEach(() => resetSlide())

async function mountChart() {
  await loadRecoveries()
  const figure = mount(Hypervisors, { props: { alt: 'Trois hyperviseurs.' } })
  await flushPromises()
  return figure
}

it('reveals one lane with its RPO and RTO per click', async () => {
  const figure = await mountChart()
  const rpoAndRto = layOutRecoveries(await loadRecoveries()).lanes.map(l => [l.rpo, l.rto])
  const texts = () => figure.findAll('.lane').map(lane => lane.findAll('.figure').map(f => f.text()))
  const unrevealed = ['?', '?']
  for (const click of [0, 1, 2, 3]) {
    clicks.value = click
    await flushPromises()
    expect(texts()).toEqual(rpoAndRto.map((cost, i) => (i < click ? cost : unrevealed)))
    expect(figure.findAll('.empty')).toHaveLength(3 - click)
  }
  expect(figure.attributes('aria-label')).toBe('Trois hyperviseurs.')
})

it('runs the simulations only once the slide is displayed', async () => {
  page.value = 12
  const figure = await mountChart()
  expect(figure.find('.lanes').exists()).toBe(false)
  currentSlideNo.value = 12
  await flushPromises()
  expect(figure.findAll('.lane')).toHaveLength(3)
})

it('links to the three scenarios in the lab', async () => {
  const figure = await mountChart()
  expect(figure.findAll('a').map(a => a.attributes('href'))).toHaveLength(SCENARIO_IDS.length)
})
