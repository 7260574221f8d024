/** `npm run archive`: adds the catalogue's new revisions to the archive, so that short links keep opening them. */
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { isDeepStrictEqual } from 'node:util'
import { loadCatalogue } from '../../../sim/catalogue/files.ts'
import { findRevision, type Revision } from '../../../sim/formats/revisions.ts'
import { withoutChoices } from '../../../sim/run/choices.ts'
import { openRun, playStory, stepTimesOf } from '../../../sim/run/run.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'

/** Never removes a revision. One that is still current gets its corrected title and captions. */
export async function archiveRevisions(scenarios: readonly Scenario[], archivePath: string): Promise<void> {
  const revisions = JSON.parse(readFileSync(archivePath, 'utf8')) as Revision[]
  const before = structuredClone(revisions)
  for (const scenario of scenarios.map(withoutChoices)) {
    const archived = findRevision(revisions, scenario)
    if (!archived) revisions.push({ at: await playSteps(scenario), scenario })
    else if (!isDeepStrictEqual(archived.scenario, scenario))
      revisions[revisions.indexOf(archived)] = { ...archived, scenario }
  }
  if (isDeepStrictEqual(revisions, before)) return
  const lines = revisions.map(({ at, scenario }) => JSON.stringify({ at, scenario }))
  writeFileSync(archivePath, `[\n${lines.join(',\n')}\n]\n`)
}

async function playSteps(scenario: Scenario): Promise<number[]> {
  const run = openRun(await loadWorld(scenario.world), scenario)
  playStory(run)
  return stepTimesOf(run)
}

if (import.meta.main)
  await archiveRevisions(
    (await loadCatalogue()).scenarios,
    fileURLToPath(new URL('../../../sim/catalogue/revisions.json', import.meta.url)),
  )
