/** An entry of `labels` that was written for a release still replaces a text, or `npm run outline` names it. */
import { it } from 'vitest'
import { labelKey, PART_SEPARATOR } from '../../../core/wording/labels.ts'
import { readDeck, ROOT, type SourceSlide } from '../../../scripts/build/deck.ts'
import { figureLabelsOf } from '../../../scripts/build/figures.ts'
import { successorsOf } from '../../../scripts/build/former-labels.ts'
import { checkLabels } from '../../../scripts/build/wording-checks.ts'
import { drawnTextsOf, type DrawnTexts } from '../../support/drawn-texts.ts'
import { readFixture } from '../../support/released/fixtures.ts'
import { releasesSince } from '../../support/released/releases.ts'
import { failOnProblems } from '../report.ts'

const { slides } = await readDeck()
const released = releasesSince('e633356f').flatMap(release =>
  readFixture<(DrawnTexts & { alias: string })[]>(`${release}/texts`),
)

const withParts = (texts: readonly string[]) => texts.flatMap(text => [text, ...text.split(PART_SEPARATOR)])

function isNamedByOutline(text: string, slide: SourceSlide): boolean {
  const messages: string[] = []
  const labelled = { ...slide, frontmatter: { ...slide.frontmatter, labels: { [text]: '' } } }
  checkLabels(labelled, figureLabelsOf(slide) ?? [], ROOT, (_, message) => messages.push(message))
  return messages.length > 0
}

const isAmong = (texts: readonly string[]) => {
  const keys = new Set(withParts(texts).map(labelKey))
  return (text: string) => keys.has(labelKey(text))
}

const cases = slides.map(slide => ({ alias: String(slide.frontmatter.routeAlias), slide }))

it.each(cases)('the released texts of $alias', async ({ alias, slide }) => {
  const before = released.filter(each => each.alias === alias)
  const { wide, narrow } = await drawnTextsOf(slide)
  // A visitor can turn a site off on any slide, so a label for that word stays in use.
  const [isProjected, isDrawn] = [isAmong([...wide, 'éteint']), isAmong([...wide, ...narrow, 'éteint'])]

  function problemsOf(text: string, isInPlace: boolean): string[] {
    const successors = successorsOf(text, slide, each => each)
    if (isProjected(text) && successors?.length === 0) return [`“${text}” is listed as removed, but is drawn`]
    if (isInPlace || successors?.some(isDrawn) || (successors?.length === 0 && isNamedByOutline(text, slide))) return []
    return [`“${text}” is gone, and ${successors ? 'none of its successors is drawn' : 'has no row'}`]
  }
  const problems = before.flatMap(each => [
    ...withParts(each.wide).flatMap(text => problemsOf(text, isProjected(text))),
    ...withParts(each.narrow).flatMap(text => problemsOf(text, isDrawn(text))),
  ])
  const wasDrawn = isAmong(before.slice(-1).flatMap(each => [...each.wide, ...each.narrow]))
  const newTexts = JSON.stringify([...wide, ...narrow].filter(text => !wasDrawn(text)))
  failOnProblems(problems, `Before a release, complete scripts/build/former-texts.ts. The new texts are ${newTexts}.`)
})
