/** What `outline` says about a slide that shows one of the talk's drawings. */
import { expect, it } from 'vitest'
import { createDeck } from '../../support/deck-files.ts'
import { deckOutline } from '../../support/deck-outline.ts'
import { keyWarnings } from '../../support/key-warnings.ts'

const PICTURE = '<Picture name="contexte" />'

it.each([
  [{ slide: 'captions:\n  0: a\n  3: b', content: PICTURE }, /^page.md:4: .*de 0 à 0/],
  [{ slide: 'labels:\n  réseau: fibre\n  hyperviser: ESXi', content: PICTURE }, /^page.md:4: .*« hyperviseurs »/],
  [{ slide: 'labels: { Site A: Lyon }', content: PICTURE }, /themeConfig.sites/],
])('warns once about %j', async (deck, message) => {
  expect(await keyWarnings(deck)).toEqual([expect.stringMatching(message)])
})

it.each([
  { slide: 'labels: { un seul cluster kubernetes: Notre cluster }\ncaptions: [Chez nous.]', content: PICTURE },
  {
    head: 'themeConfig: { application: le portail }',
    slide: 'labels: { /registry/services/specs/default/portail: a, /registry/deployments/default/boutique: b }',
    content: '<Picture name="etcd" />',
  },
])('accepts %j', async deck => {
  expect(await keyWarnings(deck)).toEqual([])
})

it('suggests the drawing whose name is nearest', async () => {
  const { problems } = await deckOutline(createDeck({ 'slides.md': '# Un\n\n<Picture name="etccd" />' }))
  expect(problems.map(({ message }) => message)).toContainEqual(expect.stringMatching(/etccd.*etcd/))
})
