import { afterEach, expect, it } from 'vitest'
import { siteLabel, siteLegend, siteName, siteNames } from '../../../composables/site-names.ts'
import { fitHeading } from './site-heading.ts'

afterEach(() => {
  siteNames.value = {}
})

it('keeps the letter before a name', () => {
  siteNames.value = { A: 'Lyon', B: 92, C: null }
  expect(['A', 'B', 'C'].map(siteLabel)).toEqual(['A · Lyon', 'B · 92', 'Site C'])
  expect(siteLegend()).toBe('A · Lyon, B · 92')
})

it('drops « éteint », then wraps a long name, then drops it rather than cut it', () => {
  siteNames.value = { A: 'Saint-Quentin-en-Yvelines' }
  const at = (width: number) => fitHeading({ site: 'A', name: siteName('A'), status: 'éteint' }, width)
  expect(at(450)).toEqual({ text: 'A · Saint-Quentin-en-Yvelines · éteint' })
  expect(at(330)).toEqual({ text: 'A · Saint-Quentin-en-Yvelines' })
  expect(at(240)).toMatchObject({ text: 'A · Saint-Quentin-en-Yvelines', lines: 2 })
  expect(at(100)).toEqual({ text: 'A · éteint' })
  expect(at(30)).toEqual({ text: 'A' })
})

it('keeps on one line a status that the roof’s colour does not tell', () => {
  siteNames.value = { A: 'Rennes' }
  const at = (width: number) => fitHeading({ site: 'A', name: siteName('A'), status: 'éteint pour de bon' }, width)
  expect([400, 260, 140].map(at)).toEqual(
    ['A · Rennes · éteint pour de bon', 'A · éteint pour de bon', 'A · Rennes'].map(text => ({ text })),
  )
})

it('gives roofs that show a status side by side all their names, or none', () => {
  siteNames.value = { A: 'Clermont-Ferrand', B: 'Lyon' }
  const at = (width: number) =>
    ['A', 'B'].map(site => fitHeading({ site, name: siteName(site), status: `zone: ${site}` }, width).text)
  expect(at(400)).toEqual(['A · Clermont-Ferrand · zone: A', 'B · Lyon · zone: B'])
  expect(at(250)).toEqual(['A · zone: A', 'B · zone: B'])
})
