/** What stops a public build: something that a page needs is absent, or the lists leave a doubt. */
import { join } from 'node:path'
import { loadCatalogue } from '../../../../sim/catalogue/files.ts'
import { suggestFewNames } from '../../../../sim/kernel/nearest-name.ts'
import type { Problem, SourceSlide } from '../../../deck/deck.ts'
import { readDrawing } from '../../../deck/drawings/files.ts'
import { publishedScenarioTest } from '../../../deck/scenarios/published.ts'
import { checkReplacedDrawingTexts } from '../replaced-texts.ts'
import { checkAddresses } from './check-addresses.ts'
import { checkLists } from './check-lists.ts'
import { slideIndicesOf } from './graph.ts'
import { isFigureKind, type FigureKind } from './loaders.ts'
import { figureFilesOf, isScenario, type Decision } from './rule.ts'
import { nameOf } from './shipped.ts'
import { problemAt, type Survey } from './survey.ts'

const NOUNS: Record<FigureKind, string> = { picture: 'dessin', diagram: 'schéma', scenario: 'scénario' }
const PICTURE_FILE = /^drawings\/.*\.ya?ml$/

/**
 * @param built the files of the site so far
 * @param files those of `public/`
 */
export async function checkSelection(
  decisions: readonly Decision[],
  { built, files }: Record<'built' | 'files', string[]>,
  survey: Survey,
): Promise<Problem[]> {
  return [
    ...checkFigures(survey),
    ...checkReplacedDrawingTexts(survey.slides, survey.root, slide => picturesOf(slide, decisions, survey)),
    ...checkAddresses(built, files, survey),
    ...checkLists(await withoutSettledDoubts(decisions, survey.root), survey),
  ]
}

/** `checkDeck` reports the faulty scenarios and diagrams. */
function checkFigures(survey: Survey): Problem[] {
  return survey.mentions.flatMap(mention => {
    const { role, text } = mention
    if (!isFigureKind(role) || text === null) return []
    const files = figureFilesOf(role, survey.root)
    const file = files.find(each => nameOf(each) === text.normalize())
    if (file)
      return role === 'picture' ? readDrawing(join(survey.root, file)).problems.filter(({ fatal }) => fatal) : []
    const message = `cette page a besoin du ${NOUNS[role]} « ${text} », qui n’existe pas${suggestFewNames(text, files.map(nameOf))}`
    return problemAt(mention, message, survey)
  })
}

/** The names of those that it shows, itself or through a component. */
function picturesOf(slide: SourceSlide, decisions: readonly Decision[], { slides, modules }: Survey): string[] {
  const index = slides.indexOf(slide)
  return decisions
    .filter(({ file }) => PICTURE_FILE.test(file))
    .filter(({ mentions }) => mentions.some(({ id = '' }) => slideIndicesOf(id, modules).includes(index)))
    .map(({ file }) => nameOf(file))
}

/** A scenario that a header plays, or that the project ships, is published without a question. */
async function withoutSettledDoubts(decisions: readonly Decision[], root: string): Promise<readonly Decision[]> {
  if (!decisions.some(decision => decision.doubt && isScenario(decision))) return decisions
  const { scenarios } = await loadCatalogue({ root })
  const settledIds = scenarios.filter(await publishedScenarioTest(root)).map(({ id }) => id)
  return decisions.map(decision => {
    const isSettled = isScenario(decision) && settledIds.includes(nameOf(decision.file))
    return isSettled ? { ...decision, doubt: undefined } : decision
  })
}
