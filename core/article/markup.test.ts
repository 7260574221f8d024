import { describe, expect, it } from 'vitest'
import type { GlossaryTerm } from 'virtual:deck-reading'
import { readDeck } from '../../scripts/deck/deck.ts'
import { FIXTURE_DECK } from '../../tests/support/project.ts'
import { normalizeWithOffsets, normalizeForSearch, findMatches, searchTermsOf } from './normalize.ts'
import { escapeHtml } from '../html.ts'
import { linkTerms, highlight, createTermFinder, textOf } from './markup.ts'

describe('search', () => {
  it.each([
    ['Étiré', 'etire', ['Étiré']],
    ['étiré sans fin', 'étiré', ['étiré']],
    ['cœur et Cœur', 'coeur', ['cœur', 'Cœur']],
    ['l’écriture', "L'écriture", ['l’écriture']],
    ['deux\u00A0sites', 'sites deux', ['deux', 'sites']],
    ['majorité', 'majo', ['majo']],
    ['les clients, le lien', 'lien', ['lien']],
    ['aaa', 'aa', ['aa']],
    ['rien', 'tout', []],
    ['ab-cd', 'ab-c cd', ['ab-cd']],
    ['une élection, des élections', 'élections', ['élection', 'élections']],
    ['le journal du sous-réseau', 'journaux sous-réseaux', ['journal', 'sous-réseau']],
    ['une VM, un Ingress, sa policy', 'VMs ingresses policies', ['VM', 'Ingress', 'policy']],
    ['accepter un accès', 'accès', ['accès']],
    ['ça casse, en cas de panne', 'cas', ['cas', 'cas']],
    ['💥 panne', 'panne', ['panne']],
  ])('in the text %j, the query %j matches %j', (text, query, expectedMatches) => {
    expect(findMatches(text, searchTermsOf(query)).map(({ from, to }) => text.slice(from, to))).toEqual(expectedMatches)
  })

  it('normalizes to the same text with and without offsets', async () => {
    const { slides } = await readDeck(FIXTURE_DECK)
    for (const { content, note = '' } of slides)
      expect(normalizeForSearch(content + note)).toBe(normalizeWithOffsets(content + note).text)
    expect(normalizeForSearch('Œuvre\u2060\u202F: L’ÎLE – e\u0301')).toBe(
      normalizeWithOffsets('Œuvre\u2060\u202F: L’ÎLE – e\u0301').text,
    )
  })

  it('maps normalized characters to source offsets, and finds no words in a blank query', () => {
    expect(normalizeWithOffsets('Œé').text).toBe('oee')
    expect(normalizeWithOffsets('Œé').offsets).toEqual([0, 0, 1, 2])
    expect(searchTermsOf('  \u00A0 ')).toEqual([])
  })
})

describe('highlighting', () => {
  it.each([
    ['<p>Un <em>membre</em> étiré</p>', 'membre etire', '<p>Un <em><mark>membre</mark></em> <mark>étiré</mark></p>'],
    ['<p class="mark">a &lt; b</p>', 'mark', '<p class="mark">a &lt; b</p>'],
    ['a &lt; b &amp; c', '<', 'a <mark>&lt;</mark> b &amp; c'],
    ['amp &amp; amp', 'amp', '<mark>amp</mark> &amp; <mark>amp</mark>'],
    ['<p>rien</p>', '', '<p>rien</p>'],
  ])('marks text but not tags: %j', (html, query, expected) => {
    expect(highlight(html, searchTermsOf(query))).toBe(expected)
  })

  it('keeps escaped HTML escaped', () => {
    expect(highlight(escapeHtml('<img onerror=x>'), searchTermsOf('img'))).toBe('&lt;<mark>img</mark> onerror=x&gt;')
    expect(textOf('<p>a&nbsp;<b>b</b></p>').trim()).toBe('a\u00A0 b')
  })
})

describe('glossary links', () => {
  const term = (id: string, ...forms: string[]): GlossaryTerm => ({
    id,
    forms,
    term: forms[0],
    english: '',
    definition: '',
  })
  const finder = createTermFinder([
    term('e', 'entrée'),
    term('v', 'entrée vide'),
    term('m', 'majorité', 'quorum'),
    term('d', 'domaine de panne'),
    term('c', 'cluster étiré'),
    term('p', 'PRA'),
  ])
  const link = (html: string) => linkTerms(html, finder, new Set())

  it.each([
    ['Une entrée.', 'Une <a class="term" href="#e">entrée</a>.'],
    [
      'Une entrée vide, une entrée.',
      'Une <a class="term" href="#v">entrée vide</a>, une <a class="term" href="#e">entrée</a>.',
    ],
    ['Entrées, entrées', '<a class="term" href="#e">Entrées</a>, entrées'],
    ['clusters étirés', '<a class="term" href="#c">clusters étirés</a>'],
    ['domaines de panne', '<a class="term" href="#d">domaines de panne</a>'],
    ['le quorum, la majorité', 'le <a class="term" href="#m">quorum</a>, la majorité'],
    ['<a href="x">quorum</a> <code>quorum</code>', '<a href="x">quorum</a> <code>quorum</code>'],
    ['<b class="step">entrée 1</b>', '<b class="step">entrée 1</b>'],
    ['rentrée, entrées-sorties, PRAS', 'rentrée, entrées-sorties, PRAS'],
  ])('links the first occurrence of a term: %j', (html, expected) => {
    expect(link(html)).toBe(expected)
  })

  it('links a term only once per slide', () => {
    const linkedIds = new Set<string>()
    expect(linkTerms('le quorum', finder, linkedIds)).toContain('<a')
    expect(linkTerms('le quorum', finder, linkedIds)).toBe('le quorum')
  })
})
