/** Finds and loads the scenario files of the project's `scenarios/` folder. */
import { existsSync, readdirSync } from 'node:fs'
import { join, parse, relative, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { findRevision, loadRevisions } from '../formats/revisions.ts'
import { SCENARIO_FILE } from '../formats/scenario-file.ts'
import type { Scenario } from '../run/scenario.ts'
import { worldNames } from '../run/worlds.ts'
import { loadScenarioFile, locateError, type LoadedScenario, type LoadError, type LocatedError } from './load.ts'

export const PROJECT_ROOT = fileURLToPath(new URL('../..', import.meta.url))

/** The subfolders of `scenarios/` that are not in the catalogue. */
const OTHER_FOLDERS = ['commun', 'comparaison', 'defis']

export interface Catalogue {
  /** By world, then by path. The invalid ones are left out, so that one mistake does not stop the other slides. */
  readonly scenarios: readonly Scenario[]
  readonly errors: readonly LocatedError[]
  readonly warnings: readonly LocatedError[]
}

/** @param only an id, to load no other scenario */
export async function loadCatalogue({
  root = PROJECT_ROOT,
  only,
}: { root?: string; only?: string } = {}): Promise<Catalogue> {
  const paths = cataloguePaths({ root, only })
  const ids = paths.map(idOf)
  const results = await Promise.all(
    paths.map(async (path, i): Promise<LoadedScenario> => {
      const first = paths[ids.indexOf(ids[i])]
      return first === path
        ? loadCatalogueFile(path)
        : { ok: false, path, error: `ce nom de fichier est déjà pris par ${relative(root, first)}` }
    }),
  )
  const valid = results.flatMap(result => (result.ok ? [result.scenario] : []))
  return {
    scenarios: worldNames.flatMap(world => valid.filter(scenario => scenario.world === world)),
    errors: results.flatMap(result => (result.ok ? [] : [locateError(result, root)])),
    warnings: results.flatMap(result => (result.ok ? result.warnings.map(each => locateError(each, root)) : [])),
  }
}

/** The files of the catalogue, or `only` those of one id. */
export function cataloguePaths({ root = PROJECT_ROOT, only }: { root?: string; only?: string }): string[] {
  const folder = join(root, 'scenarios')
  return scenarioFiles(folder).filter(path => {
    if (only !== undefined && idOf(path) !== only.normalize()) return false
    const [subfolder, ...rest] = relative(folder, path).split(sep)
    return rest.length > 0 && !OTHER_FOLDERS.includes(subfolder)
  })
}

/**
 * Loads a file of `scenarios/` that the code needs, or all those of a subfolder.
 *
 * @throws Error naming the file and line of a mistake
 */
export function requireScenarios(name: string, root = PROJECT_ROOT): Promise<Scenario[]> {
  const path = join(root, 'scenarios', name)
  return Promise.all(
    (SCENARIO_FILE.test(name) ? [path] : scenarioFiles(path)).map(async file => {
      const result = await loadScenarioFile(file)
      if (!result.ok) throw toError(result, root)
      return result.scenario
    }),
  )
}

export function toError(error: LoadError, root: string): Error {
  const { file, line, message } = locateError(error, root)
  return new Error(`${file}:${line}: ${message}`)
}

/** The file's own `id` is not used: a copy of another scenario would collide with its original. */
const idOf = (path: string) => parse(path).name.normalize()

/** Also plays the scenario, unless its revision is archived and so known to play. */
async function loadCatalogueFile(path: string): Promise<LoadedScenario> {
  const result = await loadScenarioFile(path)
  if (!result.ok) return result
  const scenario = { ...result.scenario, id: idOf(path) }
  const played = findRevision(await loadRevisions(), scenario) ? result : await loadScenarioFile(path, { play: true })
  return played.ok ? { ...result, scenario } : played
}

/** Leaves out the hidden files of editors. */
export function scenarioFiles(folder: string): string[] {
  return (existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [])
    .filter(name => SCENARIO_FILE.test(name) && !/(?:^|[\\/])\./.test(name))
    .sort()
    .map(name => join(folder, name))
}
