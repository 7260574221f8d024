import { expect, it } from 'vitest'
import { searchSlides } from './slide-search.ts'

const slides = [
  { title: 'Deux pommes, trois poires', frontmatter: {} },
  { title: 'L’élection du **nœud** 4', frontmatter: { routeAlias: 'faites-vos-jeux' } },
  { title: 'Un verger', frontmatter: { question: 'Qui panique\u202f?', routeAlias: 'trois-pommes' } },
  { frontmatter: { question: 'Récolte' } },
].map((slide, index) => ({ no: index + 1, meta: { slide } }))

it.each([
  ['jeux', [2]],
  ['panique', [3]],
  ['ELECTION', [2]],
  ["l'élec", [2]],
  ['noeud', [2]],
  ['recolte', [4]],
  ['trois pommes', [3, 1]],
  ['4', [4]],
  ['/3', [3]],
  ['5', []],
  ['feux', []],
  ['verger poires', []],
  [' ', []],
])('the query "%s" finds slides %j', (query, numbers) => {
  expect(searchSlides(slides, query).map(({ no }) => no)).toEqual(numbers)
})

it('lists the slides that only mention a word after those that it names', () => {
  const titled = ['Les applications', 'Kafka', 'etcd'].map((title, i) => ({
    no: i + 1,
    meta: { slide: { title, frontmatter: {} } },
  }))
  const speech = ['Et Kafka, alors ?', '', 'Raft.']
  expect(searchSlides(titled, 'kaf', ({ no }) => speech[no - 1]).map(({ no }) => no)).toEqual([2, 1])
})
