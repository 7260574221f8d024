/** `npm run archive`: stores the new revisions of the published scenarios, so that links keep opening them. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { loadCatalogue } from '../../../sim/catalogue/files.ts'
import { findRevision, type Revision } from '../../../sim/formats/revisions.ts'
import { withoutChoices } from '../../../sim/run/choices.ts'
import { openRun, playStory, stepTimesOf } from '../../../sim/run/run.ts'
import type { Scenario } from '../../../sim/run/scenario.ts'
import { loadWorld } from '../../../sim/run/worlds.ts'
import { runCommand } from '../../main.ts'
import { readDeck, ROOT } from '../../deck/deck.ts'
import { selectAudience } from '../../deck/audience.ts'
import { refuseUnpublishable } from '../privacy/refusals.ts'
import { publishedScenarioTest } from '../../deck/scenarios/published.ts'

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

async function main(): Promise<void> {
  selectAudience('public')
  await refuseUnpublishable(ROOT)
  // A scenario that the slide adjusts or captions has `~` in its id. Its links embed it.
  const inFiles = (await readDeck()).slides.flatMap(({ scenarios }) => scenarios?.custom ?? [])
  const scenarios = [...(await loadCatalogue()).scenarios, ...inFiles.filter(({ id }) => !id.includes('~'))]
  await archiveRevisions(
    scenarios.filter(await publishedScenarioTest(ROOT)),
    join(ROOT, 'sim/catalogue/revisions.json'),
  )
}

if (import.meta.main) await runCommand('archive', main)
