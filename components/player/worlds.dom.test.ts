/**
 * Checks that the UI works with any world, by registering a toy one made of lamps.
 *
 * Its scenario, `evening`, has two lamps, « salon » and « cuisine », and lights the first at its second caption. A lamp
 * turns off a second after it is lit. The world's only panel, 'count', counts the lit lamps.
 */
import { flushPromises, mount, type VueWrapper } from '@vue/test-utils'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockMediaQueries } from '../../tests/support/media-queries.ts'
import { DEFAULT_VIEW_OPTIONS } from './playback/playback.ts'
import { loadWorldOf } from './playback/runs.ts'
import { resetSlide } from '../../tests/support/slidev-client.ts'
import { evening } from '../../tests/support/lamps.ts'
import Run from '../slide/run/SlideRun.vue'
import Lab from '../lab/Lab.vue'
import LabGallery from '../lab/LabGallery.vue'
import { worldNames } from '../../sim/run/worlds.ts'
import { loadRenderer, WORLDS } from './worlds.ts'

// Registers a toy world next to the real ones.
vi.mock(import('../../sim/run/worlds.ts'), async original => {
  const real = await original()
  const { lamps } = await import('../../tests/support/lamps.ts')
  return { ...real, loadWorld: name => (name === 'lamps' ? Promise.resolve(lamps) : real.loadWorld(name)) }
})
vi.mock(import('../../sim/catalogue/index.ts'), async original => {
  const { evening } = await import('../../tests/support/lamps.ts')
  const real = await original()
  return { ...real, scenarios: [...real.scenarios, evening] }
})
vi.mock(import('./worlds.ts'), async original => {
  const real = await original()
  Object.assign(real.WORLDS, { lamps: { title: 'Lampes', load: () => import('../../tests/support/lamps.ts') } })
  return real
})

let page: VueWrapper
beforeEach(() => {
  mockMediaQueries(query => query.includes('reduce'))
})
afterEach(() => {
  page?.unmount()
  vi.restoreAllMocks()
  history.replaceState(null, '', '#')
})

async function settle(): Promise<void> {
  await flushPromises()
  await vi.dynamicImportSettled()
  await flushPromises()
}
const button = (name: string) =>
  page.findAll('button').find(b => b.text() === name || b.attributes('aria-label') === name)
const litLamps = () => page.findAll('.lamp').map(l => l.classes('lit'))

async function mountSlide(panel?: string): Promise<void> {
  resetSlide({ scenario: evening.id, ...(panel ? { panel } : {}) })
  await loadWorldOf(evening)
  page = mount(Run, { attachTo: document.body })
  await settle()
}

it('has a renderer for exactly the simulator’s worlds', () => {
  expect(Object.keys(WORLDS).filter(id => id !== 'lamps')).toEqual(worldNames)
})

it('rejects an unknown world by name', async () => {
  await expect(loadRenderer('zookeeper')).rejects.toThrow('zookeeper')
})

it('a slide shows a new world’s scene, panel, menu and description', async () => {
  await mountSlide('count')
  expect(litLamps()).toEqual([false, false])
  expect(page.get('.count-of-lamps').text()).toBe('0 sur 2')
  expect(page.get('.scene-description').text()).toContain('cuisine')
  await page.findAll('.lamp')[1].trigger('click')
  expect(page.get('[role="menu"]').attributes('aria-label')).toBe('Lampe cuisine')
  await page.get('[role="menuitem"]').trigger('click')
  await settle()
  expect(litLamps()).toEqual([false, true])
  expect(page.get('.count-of-lamps').text()).toBe('1 sur 2')
  expect(page.get('.scene-description').text().replaceAll(/\s+/g, ' ')).toMatch(/cuisine ?allumée/)
  // The action's timer fires: the lamp turns off a second later.
  await button('Événement suivant')!.trigger('click')
  await settle()
  expect(litLamps()).toEqual([false, false])
  expect(page.text()).not.toContain('undefined')
})

it('offers only the controls that the world supports', async () => {
  await mountSlide()
  expect(page.find('.journal').exists()).toBe(false)
  await button('Plus de commandes')!.trigger('click')
  await settle()
  const more = page.get('.more')
  expect(more.find('[aria-label="Messages"]').exists()).toBe(false)
  expect(more.text()).not.toContain('vote partagé')
  expect(
    more
      .get('[aria-label="Panneau"]')
      .findAll('button')
      .map(b => b.text()),
  ).toEqual(['Aucun', 'Journal', 'Compte'])
  await button('Toutes les actions /')!.trigger('click')
  await settle()
  expect(page.findAll('[role="option"]').map(o => o.text())).toEqual(['Allumer salon', 'Allumer cuisine'])
})

it('the lab lists and opens a new world without the tools of other worlds', async () => {
  page = mount(LabGallery)
  await page.get('input').setValue('Lampes')
  const href = page
    .findAll('.gallery a')
    .find(a => a.text().startsWith(evening.title))!
    .attributes('href')!
  expect(page.findAll('a')).toHaveLength(1)
  page.unmount()
  history.replaceState(null, '', `#${href.split('#')[1]}`)
  page = mount(Lab, { attachTo: document.body })
  await settle()
  expect(page.get('h2').text()).toBe('Le soir')
  expect(litLamps()).toEqual([false, false])
  for (const name of ['Construire ce cluster', 'Comparer avec une variante', 'Distance et disques', 'Troisième zone'])
    expect(button(name), name).toBeUndefined()
  await button('Repère suivant')!.trigger('click')
  await settle()
  expect(litLamps()).toEqual([true, false])
})

it('falls back to the journal for a panel the world does not have', async () => {
  await mountSlide('quorum')
  expect(DEFAULT_VIEW_OPTIONS.panel).toBe('')
  expect(page.find('.journal').exists()).toBe(true)
})
