import { expect, it } from 'vitest'
import { createTalkSearch } from './talk-search.ts'

const slides = [
  { title: 'Le point d’entrée', noteHTML: '<p>[A] [si kraft]Avec <strong>keepalived</strong>.[/si]</p>' },
  { title: 'Un opérateur promeut' },
  { title: 'Kafka', noteHTML: '<p>[privé]Saluer Camille.[/privé] Trois racks.</p>' },
].map((slide, index) => ({ no: index + 1, meta: { slide: { ...slide, frontmatter: {} } } }))
const data = {
  shownWords: ['', '', 'Contrôleurs'],
  answers: [
    { question: 'Deux clusters', answer: 'Patroni le fait, sur 3 sites.', slides: ['Disparue'] },
    { question: 'Et Patroni', answer: 'Il rétrograde.', slides: ['Un opérateur', ''] },
  ],
}
const search = createTalkSearch(slides, data, { isPresenter: true })

it.each([
  ['keepalived', [1], []],
  ['controleur', [3], []],
  ['patroni', [2], ['Et Patroni', 'Deux clusters']],
  ['camille', [3], []],
  ['3', [3], []],
  ['strong', [], []],
  ['kraft', [], []],
  ['', [], []],
])('“%s” finds the slides %j and the answers %j', (query, numbers, questions) => {
  const found = search(query)
  expect([found.slides.map(({ no }) => no), found.answers.map(({ question }) => question)]).toEqual([
    numbers,
    questions,
  ])
})

it.each([
  ['camille', []],
  ['patroni', []],
  ['racks', [3]],
])('in the audience’s window, “%s” finds the slides %j and no answer', (query, numbers) => {
  const found = createTalkSearch(slides, data, { isPresenter: false })(query)
  expect([found.slides.map(({ no }) => no), found.answers]).toEqual([numbers, []])
})
