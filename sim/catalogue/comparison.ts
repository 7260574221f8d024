/** Reads the architectures of `scenarios/comparaison`, and measures what each failure does to them. */
import { join, parse } from 'node:path'
import type { Durations } from './durations.ts'
import { PROJECT_ROOT, requireScenarios, scenarioFiles, toError } from './files.ts'
import { loadDurations, readMergedFile } from './load.ts'
import { measureFailures, type OutcomesByFailure } from './outcomes.ts'

/** Architectures are named after their file, in camel case. */
export interface Comparison {
  readonly assumed: Durations
  readonly results: Readonly<Record<string, OutcomesByFailure>>
}

const FOLDER = 'comparaison'

const camelCase = (name: string) => name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())

export async function compareArchitectures(root = PROJECT_ROOT): Promise<Comparison> {
  const assumed = loadDurations(root)
  if (!assumed) throw new Error('scenarios/durees.yaml: fichier introuvable')
  if ('ok' in assumed) throw toError(assumed, root)
  const results: Record<string, OutcomesByFailure> = {}
  for (const scenario of await requireScenarios(FOLDER, root))
    results[camelCase(scenario.id)] = await measureFailures(scenario, assumed.vmStart)
  return { assumed, results }
}

/** The data of each architecture, in which the assumed durations are still names such as `$decision`. */
export function readArchitectureFiles(root = PROJECT_ROOT): Record<string, unknown> {
  const paths = scenarioFiles(join(root, 'scenarios', FOLDER))
  return Object.fromEntries(
    paths.map(path => {
      const merged = readMergedFile(path)
      if (!merged.ok) throw toError(merged, root)
      const { id = parse(path).name } = merged.value as { id?: string }
      return [camelCase(id), merged.value]
    }),
  )
}
