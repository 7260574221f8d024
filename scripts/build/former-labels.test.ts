import { expect, it } from 'vitest'
import { createRenamer, parseApplication, type Application } from '../../core/wording/application.ts'
import { applyLabels, parseLabels } from '../../core/wording/labels.ts'
import { keyWarnings } from '../../tests/support/key-warnings.ts'
import { stating } from '../../tests/support/stating.ts'
import type { SourceSlide } from './deck.ts'
import { currentLabelsOf } from './former-labels.ts'
import { FORMER_TEXTS } from './former-texts.ts'

interface Place {
  alias?: string
  world?: string
  rename?: (text: string) => string
}

/** What a slide with these labels shows in place of `text`. */
function shown(text: string, labels: object, { alias, world, rename = each => each }: Place): string {
  const slide = { frontmatter: { routeAlias: alias, labels }, scenarios: world && { scenario: { world } } }
  return applyLabels(rename(text), parseLabels(currentLabelsOf(slide as unknown as SourceSlide, rename), rename))
}

const PLATFORM = { alias: 'chez-nous', world: 'platform-etcd' }

it('applies an entry to the text that took its place, on any slide of that world', () => {
  expect(shown('base primaire', { Primaire: 'PostgreSQL' }, PLATFORM)).toBe('PostgreSQL')
  expect(shown('base primaire', { primaire: '' }, { world: 'platform' })).toBe('')
})

it('leaves alone the same words in another world', () => {
  expect(shown('base primaire', { primaire: 'PostgreSQL' }, { world: 'fleet' })).toBe('base primaire')
})

it.each([
  { 'Base primaire': 'new', 'primaire': 'old' },
  { 'primaire': 'old', 'Base primaire': 'new' },
])('prefers the entry for today’s text in %j', labels => expect(shown('base primaire', labels, PLATFORM)).toBe('new'))

it.each(['kafka', 'kafka-trois-sites', 'mon-kafka'])('applies an entry for a broker to its own copy on %s', alias => {
  const place = { alias, world: 'kafka' }
  const texts = ['copie 1', 'copie 2', 'copie 3', 'copie 12'].map(text =>
    shown(text, { b2: 'Paris', b12: 'b12' }, place),
  )
  expect(texts).toEqual(['copie 1', 'Paris', 'copie 3', 'b12'])
})

it('applies an entry to each successor, on their slide only', () => {
  for (const text of ['IP de A', 'IP de B']) {
    expect(shown(text, { DNS: 'www' }, { ...PLATFORM, alias: 'vip-ou-dns' })).toBe('www')
    expect(shown(text, { DNS: 'www' }, PLATFORM)).toBe(text)
  }
})

it.each(['40 s', '7 min', '1 min 36 s'])('carries the duration %s over, and no other', duration => {
  const place = { ...PLATFORM, alias: 'coupe-de-tout' }
  expect(shown(`coupé depuis ${duration}`, { [duration]: 'longtemps' }, place)).toBe('longtemps')
  expect(shown('coupé depuis 1 min', { [duration]: 'longtemps' }, place)).toBe('coupé depuis 1 min')
})

it('names in the outline an entry whose text is gone, on that slide only', async () => {
  const warningsOn = (alias: string) =>
    keyWarnings({ slide: `routeAlias: ${alias}\nlabels:\n  ignoré: a\n  par la contrainte: b`, content: '<Run />' })
  expect(await warningsOn('topologie')).toEqual([stating('page.md:5', 'par la contrainte', 'Une', 'retirez')])
  expect(await warningsOn('chez-nous')).toEqual([])
})

it('accepts a former text of a static figure, unless its successor is not on the slide', async () => {
  const slide = 'routeAlias: kraft\nlabels:\n  "brokers, et le leader": a'
  expect(await keyWarnings({ slide, content: '<KraftQuorum alt="" />' })).toEqual([])
  expect(await keyWarnings({ slide })).toEqual([stating('page.md:4', 'brokers, et le leader')])
})

it.each(['de la boutique', 'du portail'])('follows the application’s name in an entry that says « %s »', words => {
  const rename = createRenamer(parseApplication('le portail') as Application)
  const table = FORMER_TEXTS as Record<string, Record<string, string>>
  table.essai = { 'pod de la boutique': 'boutique v2' }
  try {
    expect(shown('boutique v2', { [`pod ${words}`]: 'a' }, { alias: 'essai', rename })).toBe('a')
    expect(shown('boutique v2', { 'portail v2': 'b', [`pod ${words}`]: 'a' }, { alias: 'essai', rename })).toBe('b')
  } finally {
    delete table.essai
  }
})
