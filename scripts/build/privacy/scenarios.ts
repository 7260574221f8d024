/**
 * Finds the speakers' own scenarios that no slide shows. A build leaves none out, because links and the lab open them.
 */
import { createHash } from 'node:crypto'
import { join, parse } from 'node:path'
import { loadScenarioFile } from '../../../sim/catalogue/load.ts'
import type { Revision } from '../../../sim/formats/revisions.ts'
import { SCENARIO_FILE } from '../../../sim/formats/scenario-file.ts'
import { readSource } from '../../editorial/source-lines.ts'
import type { Problem, SourceSlide } from '../deck.ts'
import { scenarioPathOf } from '../scenarios/resolve.ts'
import { listFiles } from './files.ts'
import released from './released-scenarios.json' with { type: 'json' }

const ARCHIVE_FILE = 'sim/catalogue/revisions.json'
/** Outside any subfolder, a shared topology, or hidden. */
const NOT_BUNDLED = /^scenarios\/(?:[^/]+$|commun\/)|\/\./

interface BundledScenario extends Pick<Problem, 'file' | 'line'> {
  id: string
  /** Of its names and captions, without durations, which `durees.yaml` changes in many scenarios at once. */
  words: string[]
}

export async function checkUnshownScenarios(slides: readonly SourceSlide[], root: string): Promise<Problem[]> {
  const shownPaths = slides.flatMap(({ file, frontmatter: { scenario, beside } }) =>
    [scenario, beside].filter(Boolean).map(name => scenarioPathOf(String(name), join(root, file), root)),
  )
  const scenarios = await readBundledScenarios(root)
  const current = scenarios.filter(({ file }) => file !== ARCHIVE_FILE)
  return scenarios
    .filter(scenario => !released.includes(fingerprintOf(scenario)) && !shownPaths.includes(join(root, scenario.file)))
    .flatMap(({ file, line, id, words }) => {
      if (file !== ARCHIVE_FILE) {
        const remedy = 's’il est confidentiel, placez-le à la racine de scenarios/'
        return { file, line, message: `aucune diapositive ne joue ce scénario, mais le site le contient : ${remedy}` }
      }
      if (current.some(each => each.id === id && words.every(word => each.words.includes(word)))) return []
      const remedy = 'si elle est confidentielle, retirez-la de cette liste JSON, et ses liens ne l’ouvriront plus'
      return { file, line, message: `une ancienne version de « ${id} » est archivée, avec ses textes : ${remedy}` }
    })
}

export async function readBundledScenarios(root: string): Promise<BundledScenario[]> {
  const scenarios: BundledScenario[] = []
  const files = listFiles(join(root, 'scenarios'), { followLinks: true }).map(file => `scenarios/${file}`)
  for (const file of files.filter(each => SCENARIO_FILE.test(each) && !NOT_BUNDLED.test(each))) {
    const loaded = await loadScenarioFile(join(root, file))
    const id = parse(file).name.normalize()
    if (loaded.ok) scenarios.push({ file, line: 1, id, words: wordsOf({ ...loaded.scenario, id }) })
  }
  const revisions = JSON.parse(readSource(root, ARCHIVE_FILE).raw || '[]') as Revision[]
  // `npm run archive` writes one per line, after the opening bracket.
  for (const [i, { scenario }] of revisions.entries())
    scenarios.push({ file: ARCHIVE_FILE, line: i + 2, id: scenario.id, words: wordsOf(scenario) })
  return scenarios
}

/** `released-scenarios.json` has those of the project's own scenarios, which are public already. */
export const fingerprintOf = ({ id, words }: BundledScenario): string =>
  `${id} ${createHash('sha256').update(words.join()).digest('hex').slice(0, 8)}`

function wordsOf(value: unknown): string[] {
  if (typeof value === 'string') return value.replaceAll(/\d[\d,]*\s(?:s|min|h)\b/g, '').match(/[\p{L}\d]+/gu) ?? []
  return typeof value === 'object' && value !== null ? [...new Set(Object.values(value).flatMap(wordsOf))].sort() : []
}
