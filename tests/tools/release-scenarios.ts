/**
 * Records the project's scenarios, their archived revisions and its drawings as public already, which tells them from a
 * speaker's own. For maintainers, after `npm run archive`: `npm run release:scenarios`.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { ROOT } from '../../scripts/build/deck.ts'
import { pictureFileOf, pictureNames } from '../../scripts/build/drawings/files.ts'
import { fingerprintOf } from '../../scripts/build/privacy/scenarios.ts'
import { loadCatalogue } from '../../sim/catalogue/files.ts'
import { loadRevisions } from '../../sim/formats/revisions.ts'

const scenarios = [...(await loadCatalogue()).scenarios, ...(await loadRevisions()).map(({ scenario }) => scenario)]
const drawings = pictureNames(ROOT).map(name => pictureFileOf(ROOT, name))
const entries = new Set([...scenarios.map(fingerprintOf), 'exemple', ...drawings])
writeFileSync(join(ROOT, 'scripts/build/privacy/released.json'), `${JSON.stringify([...entries].sort(), null, 2)}\n`)
