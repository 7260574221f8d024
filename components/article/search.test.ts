/** Searches the short article of `tests/support/deck-reading.ts`. */
import { expect, it } from 'vitest'
import { searchTermsOf } from '../../core/article/normalize.ts'
import { search } from './search.ts'

const find = (query: string) => search(searchTermsOf(query))
const anchorsFor = (query: string) => find(query).map(({ id }) => id)

it('ranks definitions, then headings, then other passages, and skips omitted sections', () => {
  expect(anchorsFor('quorum')).toEqual([
    'terme-quorum',
    'diapositive-quorum',
    'diapositive-reprise',
    'diapositive-sites',
  ])
})

it('needs every word, in any order, at the start of a word', () => {
  expect(anchorsFor('LIEN depend')).toEqual(['diapositive-sites'])
  expect(anchorsFor('lien')).toEqual(['diapositive-sites'])
  expect(anchorsFor('lien client')).toEqual([])
  expect(anchorsFor(' ')).toEqual([])
})

it('finds words that are typed with a hyphen, if they follow each other', () => {
  expect(anchorsFor('quorum-dépend')).toEqual(['diapositive-sites'])
  expect(anchorsFor('quorum-lien')).toEqual([])
})

it.each(['quorum', 'snapshot', 'lien', 'témoin'])('finds « %s » from its plural', word => {
  expect(find(word)).not.toEqual([])
  expect(find(`${word}s`)).toEqual(find(word))
})

it('searches the code of the summary, and leads to its section', () => {
  expect(find('snapshot')).toMatchObject([{ id: 'fiche-1-1', title: 'Fiche · Sauvegarder' }])
})

it('titles a result with the subheading or the English term that matched', () => {
  expect(find('forcer')[0].title).toBe('Forcer le quorum')
  expect(find('witness')[0].title).toContain('témoin (witness)')
  expect(find('temoin')[0].title).not.toContain('witness')
})

it('quotes whole words around the first match', () => {
  expect(find('lien')[0].excerpt).toMatch(/^… (?:mot ){3,10}Le quorum dépend du lien\.(?: mot){10,30}…$/)
})
