/** The written version: the length of its main path, its paragraphs, and the figures that must not play. */
import { expect, it } from 'vitest'
import { mainSectionsOf, readingMinutesOf } from '../../../core/article/reading-time.ts'
import { readDeck, ROOT } from '../../../scripts/deck/deck.ts'
import { readingOf } from '../../../scripts/build/reading/plugin.ts'
import { slideTexts } from '../../support/text/deck-text.ts'
import { numbersIn } from '../../support/text/paragraphs.ts'
import { failOnProblems } from '../report.ts'

const MAX_MINUTES = 18
const MAX_NUMBERS = 2
/** No program can count ideas, but a longer paragraph rarely has only one. */
const MAX_WORDS = 70
const TABLE_OR_TREE = /<(?:Architectures|FailureTable|Survival|Schema)\b|name="on-etire"/

const { slides } = await readDeck()
const { article } = await readingOf(ROOT)
const paragraphs = (await slideTexts())
  .flatMap(({ texts }) => texts)
  .filter(({ kind, text }) => kind === 'written' && !/^Sources?\s:/.test(text))

it('has a short main path', () => {
  const minutes = readingMinutesOf(mainSectionsOf(article))
  failOnProblems(
    minutes > MAX_MINUTES ? [`${minutes} minutes`] : [],
    `Keep it to ${MAX_MINUTES} minutes: take a slide out of “article:” in slides.md, or move a paragraph to a folded slide.`,
  )
})

it.each([
  ['À 99,9 %, il manque neuf heures ; en 2/1, m3 a une voix.', ['99,9', 'neuf heures']],
  ['etcd 3.4.23 revient en 1 min 47 s, puis en 1 min 47 s.', ['3.4.23', '1 min 47']],
  ['118 sur 238, en une vingtaine de secondes.', ['118', '238', 'vingtaine de secondes']],
])('finds the numbers of “%s”', (paragraph, numbers) => {
  expect(numbersIn(paragraph)).toEqual(numbers)
})

it('has one idea and at most two numbers in a paragraph', () => {
  const problems = paragraphs.flatMap(({ file, line, text, words }) => {
    const numbers = numbersIn(text)
    if (numbers.length > MAX_NUMBERS) return `${file}:${line}: ${numbers.join(' ; ')}`
    return words > MAX_WORDS ? `${file}:${line}: ${words} words` : []
  })
  failOnProblems(
    problems,
    `Split these paragraphs, or cut an idea: ${MAX_NUMBERS} numbers and ${MAX_WORDS} words at most.`,
  )
})

it('shows a table or a decision tree complete from the start', () => {
  const problems = article.chapters
    .flatMap(({ sections }) => sections)
    .filter(({ blocks }) => blocks.some(block => block.kind === 'frame' && block.lastClick !== undefined))
    .map(({ no }) => slides[no - 1])
    .filter(({ content }) => TABLE_OR_TREE.test(content))
  failOnProblems(
    problems.map(({ file, line }) => `${file}:${line}`),
    'Write [image fixe] in the text of these slides.',
  )
})
