import { expect, it } from 'vitest'
import { assignChapters, chapterLabel, chapterOf, chaptersOf } from './chapters.ts'

type Frontmatter = Record<string, unknown> & { title?: string }

const slide = (frontmatter: Frontmatter) => ({ title: frontmatter.title, frontmatter })
const routesOf = (...frontmatters: Frontmatter[]) =>
  frontmatters.map(frontmatter => ({ meta: { slide: slide(frontmatter) } }))
const openingSlide = (title: string, chapter?: unknown) => ({ layout: 'chapter', title, chapter })

// Title, each slide's frontmatter, and the expected chapter label of each slide.
it.each<[string, Frontmatter[], string[]]>([
  [
    'starts a chapter where the name changes',
    [{ chapter: 'A' }, { chapter: 'A' }, {}, { chapter: 'B' }],
    ['1 · A', '1 · A', '1 · A', '2 · B'],
  ],
  ['puts the cover in the first chapter', [{}, { chapter: 'A' }], ['1 · A', '1 · A']],
  [
    'numbers chapters by position',
    [openingSlide('A', 6), openingSlide('B', 8), openingSlide('C', 7)],
    ['1 · A', '2 · B', '3 · C'],
  ],
  [
    'names a numbered chapter from a later slide',
    [{ chapter: 1 }, openingSlide('A', 1), { chapter: 2 }],
    ['1 · A', '1 · A', 'Chapitre 2'],
  ],
  ['prefers the title of the opening slide', [openingSlide('B', 'A'), { chapter: 'A' }], ['1 · B', '1 · B']],
  [
    'starts a chapter in the middle of an import',
    [{ chapter: 'A' }, openingSlide('B', 'A'), { chapter: 'A' }],
    ['1 · A', '2 · B', '2 · B'],
  ],
  ['allows a slide before the opening slide', [{ chapter: 'A' }, openingSlide('A', 'A')], ['1 · A', '1 · A']],
  [
    'groups only the final appendix slides',
    [openingSlide('A'), { appendix: true }, {}, { appendix: true }],
    ['1 · A', '1 · A', '1 · A', 'Annexes'],
  ],
])('%s', (_, slides, labels) => {
  expect(assignChapters(slides.map(slide)).map(chapterLabel)).toEqual(labels)
})

it('does not count the appendix as a chapter of the talk', () => {
  expect(chaptersOf(routesOf(openingSlide('A'), { appendix: true }))).toEqual([{ no: 1, title: 'A' }])
})

it('keeps every slide of a deck without chapters', () => {
  const routes = routesOf({}, {})
  expect(chapterOf(routes, 1)).toBeUndefined()
  expect(assignChapters(routes.map(route => route.meta.slide))).toEqual(routes.map(() => ({ no: 0, title: '' })))
})
