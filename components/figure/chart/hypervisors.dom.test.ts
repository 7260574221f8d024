/** Tests the chart of data loss (RPO) and downtime (RTO) after a site loss, with one click per kind of VM storage. */
import { flushPromises, mount } from '@vue/test-utils'
import { beforeEach, expect, it } from 'vitest'
import { frameAt } from '../../../core/drawing/picture.ts'
import { loadRecoveries, SCENARIO_IDS } from '../study/recoveries.ts'
import { clicks, currentSlideNo, page, resetSlide } from '../../../tests/support/slidev-client.ts'
import { lossText, recoveryPicture } from './recovery-picture.ts'
import Hypervisors from './Hypervisors.vue'

beforeEach(() => resetSlide())

async function mountChart(startsHealthy = false) {
  await loadRecoveries()
  const figure = mount(Hypervisors, { props: { alt: 'Trois hyperviseurs.', startsHealthy } })
  await flushPromises()
  return figure
}

it('gives each storage’s simulated loss, and a downtime and a witness only when nobody has to act', async () => {
  const figure = await mountChart()
  const [backup, replica, stretched] = await loadRecoveries()
  const minutes = (micros: number) => `${Math.round(micros / 60_000_000)}\u00A0min`
  const drawn = async (click: number) => {
    clicks.value = click
    await flushPromises()
    const texts = figure.findAll('.thing text').map(text => text.text())
    return { sites: figure.findAll('.site').length, durations: texts.filter(text => /^\d/.test(text)) }
  }
  expect(await drawn(0)).toEqual({ sites: 2, durations: [] })
  expect(await drawn(1)).toEqual({ sites: 2, durations: [minutes(backup.rpo)] })
  expect(await drawn(2)).toEqual({ sites: 2, durations: [minutes(replica.rpo)] })
  expect(await drawn(3)).toEqual({ sites: 3, durations: [minutes(stretched.rto)] })
  expect(figure.get('[role="img"]').attributes('aria-label')).toBe('Trois hyperviseurs.')
})

it('can keep the loss of the site, and its snapshot, for a first click', async () => {
  const figure = await mountChart(true)
  const textAt = async (click: number) => {
    clicks.value = click
    await flushPromises()
    return figure.findAll('.thing text').map(text => text.text())
  }
  expect(await textAt(0)).not.toContain('snapshot')
  expect(await textAt(1)).toContain('snapshot')
  expect(figure.find('p.sr-only').exists()).toBe(false)
  expect(await textAt(4)).toContain('Synchrone')
})

it('keeps what the VM holds in place when it is lost', async () => {
  const landscape = recoveryPicture(await loadRecoveries(), '', true)
  for (const picture of [landscape, landscape.portrait!]) {
    const placesAt = (click: number) => frameAt(picture, click).things.map(({ label, at }) => ({ label, at }))
    for (const click of [1, 2, 3, 4]) expect(placesAt(click)).toEqual(expect.arrayContaining(placesAt(0)))
  }
})

it('gives a loss of less than a minute in seconds', async () => {
  const [backup] = await loadRecoveries()
  expect(lossText({ ...backup, rpo: 20_000_000 })).toBe('20\u00A0s')
})

it('runs the simulations only once the slide is displayed', async () => {
  page.value = 12
  const figure = await mountChart()
  expect(figure.find('.recovery').exists()).toBe(false)
  currentSlideNo.value = 12
  await flushPromises()
  expect(figure.find('.recovery').exists()).toBe(true)
})

it('links to the three scenarios in the lab', async () => {
  const figure = await mountChart()
  expect(figure.findAll('a').map(a => a.attributes('href'))).toHaveLength(SCENARIO_IDS.length)
})
