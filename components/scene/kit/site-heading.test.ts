import { afterEach, expect, it } from 'vitest'
import { siteLabel, siteLegend, siteNames } from '../../../composables/site-names.ts'
import { fitHeading } from './site-heading.ts'

afterEach(() => {
  siteNames.value = {}
})

it('keeps the letter before a name', () => {
  siteNames.value = { A: 'Lyon', B: 92, C: null }
  expect(['A', 'B', 'C'].map(siteLabel)).toEqual(['A · Lyon', 'B · 92', 'Site C'])
  expect(siteLegend()).toBe('A · Lyon, B · 92')
})

it('wraps a long name, and drops the status, then the name, rather than cut it', () => {
  siteNames.value = { A: 'Saint-Quentin-en-Yvelines' }
  const at = (width: number) => fitHeading({ site: 'A', status: 'éteint' }, width)
  expect(at(450)).toEqual({ text: 'A · Saint-Quentin-en-Yvelines · éteint' })
  expect(at(240)).toMatchObject({ text: 'A · Saint-Quentin-en-Yvelines · éteint', lines: 2 })
  expect(at(140).text).toBe('A · Saint-Quentin-en-Yvelines')
  expect(at(64).text).toBe('A · éteint')
  expect(at(30).text).toBe('A')
})

it('leaves a name out on paper rather than wrap or cut it', () => {
  siteNames.value = { A: 'Saint-Quentin-en-Yvelines' }
  const at = (width: number) => fitHeading({ site: 'A', status: 'éteint' }, width, true)
  expect([450, 240, 80, 30].map(at)).toEqual(
    ['A · Saint-Quentin-en-Yvelines · éteint', 'Site A · éteint', 'Site A', 'A'].map(text => ({ text })),
  )
})
