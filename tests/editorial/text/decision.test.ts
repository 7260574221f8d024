/** Wherever the talk says when to stretch a cluster, it gives the same conditions. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { frameAt } from '../../../core/drawing/picture.ts'
import { ROOT } from '../../../scripts/deck/deck.ts'
import { readDrawing } from '../../../scripts/deck/drawings/files.ts'
import { stringsOf } from '../../support/text/code-text.ts'
import { slideTexts, type TextKind } from '../../support/text/deck-text.ts'
import { failOnProblems } from '../report.ts'

const CONDITIONS = {
  'a third site within 10 ms': /moins de (?:10\sms|dix millisecondes)/,
  'a copy of the data there': /copie de (?:la base|vos données)/,
  'A and B within 5 ms': /moins de (?:5\sms|cinq millisecondes)/,
  'VMs that restart by themselves': /VM repart\p{L}+ seules|relance (?:tout )?seul les VM/u,
  'a synchronous storage': /stockage (?:est )?synchrone/i,
  'its witness on a third site': /témoin sur un (?:3ᵉ|troisième)\ssite|troisième lieu\. Il portera[^.]+témoin/,
}

const slides = await slideTexts()
const picture = readDrawing(`${ROOT}/drawings/on-etire.yaml`).picture!
const decisions = [picture, picture.portrait!].map(version => frameAt(version, picture.steps!.length))

const textOf = (alias: string, kind: TextKind) =>
  slides
    .find(({ frontmatter }) => frontmatter.routeAlias === alias)!
    .texts.filter(text => text.kind === kind && text.file.endsWith('.md'))
    .map(({ text }) => text)
    .join(' ')
const labelsOf = (shapes: readonly { label?: string }[]) => shapes.map(({ label }) => label).join(' ')

it.each([
  ['the drawing', labelsOf(decisions[0].things)],
  ['the drawing on a phone', labelsOf(decisions[1].things)],
  ['the drawing’s alt', picture.alt],
  ['the text of on-etire', textOf('on-etire', 'written')],
  ['the alt of merci', textOf('merci', 'alt')],
  ['the article’s opening', textOf('accueil', 'written')],
  [
    'the sheet’s alt',
    stringsOf(readFileSync('components/article/summary/SummaryDecision.vue', 'utf8').split(/<\/?script.*>/)[1])
      .map(({ text }) => text)
      .join(' '),
  ],
])('gives every condition in %s', (_, text) => {
  failOnProblems(
    Object.entries(CONDITIONS).flatMap(([name, pattern]) => (pattern.test(text) ? [] : name)),
    'Add these conditions there, or change the decision everywhere.',
  )
})

it('says the three outcomes aloud, in the drawing’s order, and leaves the thresholds to the drawing', () => {
  const speech = textOf('on-etire', 'note')
  expect(speech).toMatch(/copie de la base[^]*trois zones[^]*témoin[^]*stockage synchrone[^]*un cluster par site/)
  expect(speech).not.toMatch(/millisecondes/)
})

it.each(['note', 'written'] as const)('says in the finale’s %s text what a control plane alone does not save', kind => {
  expect(textOf('onze-heures', kind)).toMatch(/sauver l’API[^]*achats[^.]*copie sur\sC/)
})

it('asks for as many « oui » as there are questions about two sites', () => {
  const problems = decisions.flatMap(({ things, arrows }) => {
    // One more question is about three zones.
    const expected = `${labelsOf(things).split('?').length - 2} fois oui`
    return arrows.some(({ label }) => label?.replaceAll(/\s/g, ' ') === expected) ? [] : `no arrow says « ${expected} »`
  })
  failOnProblems(problems, 'Correct drawings/on-etire.yaml, for phones too.')
})
