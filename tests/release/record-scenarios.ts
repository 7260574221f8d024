/**
 * Records the project's scenarios, their archived revisions and its drawings as public already, which tells them from a
 * speaker's own. A step of `npm run release`.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { ROOT } from '../../scripts/deck/deck.ts'
import { drawingFiles, pictureFileOf, pictureNames } from '../../scripts/deck/drawings/files.ts'
import releasedTexts from '../../scripts/deck/scenarios/shipped-texts.json' with { type: 'json' }
import { replaceableTextsOf } from '../../scripts/build/privacy/replaced-texts.ts'
import { drawingFingerprintOf, fingerprintOf, hashOfWords } from '../../scripts/deck/scenarios/published.ts'
import { loadCatalogue } from '../../sim/catalogue/files.ts'
import { loadRevisions } from '../../sim/formats/revisions.ts'

const scenarios = [...(await loadCatalogue()).scenarios, ...(await loadRevisions()).map(({ scenario }) => scenario)]
const drawings = pictureNames(ROOT).map(name => pictureFileOf(ROOT, name))
const drawingFingerprints = drawingFiles(ROOT).map(file =>
  drawingFingerprintOf(file, readFileSync(join(ROOT, file), 'utf8')),
)
const entries = new Set([...scenarios.map(fingerprintOf), 'exemple', ...drawingFingerprints])
writeFileSync(
  join(ROOT, 'scripts/deck/scenarios/shipped-fingerprints.json'),
  `${JSON.stringify([...entries].sort(), null, 2)}\n`,
)

const files = ['scenarios/exemple.yaml', ...drawings].map(file => parse(readFileSync(join(ROOT, file), 'utf8')))
// A file that a speaker has edited keeps the texts of an earlier release.
const texts = new Set([...releasedTexts, ...[...scenarios, ...files].flatMap(replaceableTextsOf).map(hashOfWords)])
writeFileSync(join(ROOT, 'scripts/deck/scenarios/shipped-texts.json'), `${JSON.stringify([...texts].sort())}\n`)
