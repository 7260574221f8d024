/** Sums up a build's decisions, for the steps that follow the bundle and for the closing lines. */
import { partition, uniq } from 'es-toolkit'
import { listOf } from '../../../deck/file-lists.ts'
import { isSystemFile } from '../../../deck/files.ts'
import { IMAGE_PATH } from '../../../deck/image-references.ts'
import type { BuildReport } from '../build-report.ts'
import { pathOf } from './addresses.ts'
import { slideIndicesOf } from './graph.ts'
import type { Mention } from './mentions.ts'
import { isScenario, leftOutOf, publishedOf, scenarioIdsOf, type Decision } from './rule.ts'
import { isShipped } from './shipped.ts'
import type { Survey } from './survey.ts'

/** @param keptFromGlobs private files that no module imports any longer, and so have no decision */
export function reportOf(
  decisions: readonly Decision[],
  keptFromGlobs: readonly string[],
  survey: Survey,
): BuildReport {
  const { root, lists } = survey
  const own = decisions.filter(each => !isScenario(each) && !isSystemFile(each.file) && !isShipped(each.file, root))
  // What `withhold` lists needs no other reason.
  const [privateOnes, others] = partition(own, each => each.isPrivate && listOf(each.file, lists) !== 'withhold')
  // The others are pages and code, which the speakers do not expect on the site.
  const isExpected = (file: string) => IMAGE_PATH.test(file) || listOf(file, lists) === 'publish'
  const outsidePublic = keptFromGlobs.filter(file => !file.startsWith('public/') && isExpected(file))
  return {
    publishedFiles: publishedOf(own),
    privateFiles: [...leftOutOf(privateOnes), ...outsidePublic],
    leftOutFiles: leftOutOf(others),
    loadedScenarios: scenarioIdsOf(decisions),
    slidesWithImages: findSlidesWithImages(survey),
  }
}

function findSlidesWithImages({ mentions, modules }: Survey): number[] {
  const ids = uniq(mentions.filter(mayBeUncheckedImage).flatMap(({ id }) => id ?? []))
  const indices = uniq(ids.flatMap(id => slideIndicesOf(id, modules)))
  return indices.map(index => index + 1).sort((a, b) => a - b)
}

/** `checkAddresses` knows neither a computed address, nor whether a mere value is loaded. */
function mayBeUncheckedImage({ role, text }: Mention): boolean {
  if (text === null) return role === 'source' || role === 'value'
  return role === 'value' && IMAGE_PATH.test(pathOf(text))
}
