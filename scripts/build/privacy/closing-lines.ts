/** The last lines of a build: the speakers' files and scenarios that it publishes, and those that it leaves out. */
import { parse } from 'node:path'
import { loadCatalogue } from '../../../sim/catalogue/files.ts'
import type { Revision } from '../../../sim/formats/revisions.ts'
import { readSource } from '../../deck/source-lines.ts'
import { readDeck, ROOT } from '../../deck/deck.ts'
import { isPublic } from '../../deck/audience.ts'
import { isReleased, isReleasedName, publishedScenarioTest } from '../../deck/scenarios/published.ts'
import type { BuildReport } from './build-report.ts'

const ARCHIVE_FILE = 'sim/catalogue/revisions.json'

const lineOf = (heading: string, names: readonly string[]): string[] =>
  names.length > 0 ? [`${heading} : ${[...new Set(names)].join(', ')}.`] : []

export async function closingLines(report: BuildReport, root = ROOT): Promise<string[]> {
  const { publishedFiles, privateFiles, leftOutFiles, loadedScenarios } = report
  return [
    ...(isPublic() ? lineOf('Vos fichiers publiés', publishedFiles) : []),
    ...lineOf('Fichiers écartés du site', leftOutFiles),
    ...lineOf('Fichiers écartés, car seuls une diapositive écartée ou un passage [privé] les nomment', privateFiles),
    ...(isPublic() ? await describeScenarios(loadedScenarios, root) : []),
  ]
}

async function describeScenarios(loadedIds: readonly string[], root: string): Promise<string[]> {
  const isPublished = await publishedScenarioTest(root, loadedIds)
  const { slides } = await readDeck(root)
  const played = slides.flatMap(({ scenarios }) => scenarios?.custom ?? [])
  const { scenarios } = await loadCatalogue({ root })
  const archived = (JSON.parse(readSource(root, ARCHIVE_FILE).raw || '[]') as Revision[]).map(each => each.scenario)
  const references = slides.flatMap(({ frontmatter }) => [frontmatter.scenario ?? [], frontmatter.beside ?? []].flat())
  const own = [
    ...scenarios.filter(each => isPublished(each) && !isReleased(each)).map(({ id }) => id),
    ...references.map(each => parse(each).name).filter(name => !isReleasedName(name)),
  ]
  const leftOut = [...scenarios, ...played, ...archived].filter(each => !isPublished(each)).map(({ id }) => id)
  return [
    ...lineOf('Vos scénarios publiés', own),
    ...lineOf('Scénarios écartés du site, car aucune diapositive publiée ne les joue', leftOut),
  ]
}
