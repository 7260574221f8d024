/** Finds the etcd stories that force a new cluster, or restore a backup, while a lost site could still come back. */
import { join } from 'node:path'
import { locateScenarioField } from '../../sim/catalogue/load.ts'
import { withChoice } from '../../sim/run/choices.ts'
import { runOf } from '../../sim/run/played-run.ts'
import { frameAt, playStory, stepTimesOf, StoppedRun } from '../../sim/run/run.ts'
import type { Scenario, Step } from '../../sim/run/scenario.ts'
import type { EtcdView } from '../../sim/worlds/etcd/view/view.ts'
import type { Problem, SourceSlide } from '../deck/deck.ts'
import { scenarioPathOf } from '../deck/scenarios/resolve.ts'

export async function checkRecoveries(slides: readonly SourceSlide[], root: string): Promise<Problem[]> {
  const problems: Problem[] = []
  for (const { file, frontmatter, scenarios } of slides)
    for (const key of ['scenario', 'beside'] as const) {
      const scenario = scenarios?.[key]
      if (scenario?.world !== 'etcd') continue
      for (const [index, choice] of [undefined, ...(scenario.choices ?? [])].entries()) {
        const played = withChoice(scenario, choice?.name)
        const site = await findUnfencedSite(played)
        if (site === undefined) continue
        const path = scenarioPathOf(frontmatter[key]!, join(root, file), root)!
        problems.push({
          ...locateScenarioField(path, root, () => (choice?.story ? ['choices', index - 1, 'story'] : ['story'])),
          message:
            `cette histoire force un cluster ou restaure une sauvegarde alors que le site ${site} peut revenir : ` +
            `éteignez-le d’abord pour de bon, par « act: { type: fence-site, site: ${site} } », car un « cut » n’y suffit pas`,
          // A story that ends with the site's return may be showing this very mistake.
          advisory: played.story.some(step => isReturnOf(site, step)),
        })
        // Its choices may share the same steps.
        break
      }
    }
  return problems
}

const isReturnOf = (site: string, step: Step) =>
  'act' in step && step.act.type === 'restore-site' && step.act.site === site

async function findUnfencedSite(scenario: Scenario): Promise<string | undefined> {
  const run = await runOf(scenario)
  try {
    playStory(run)
  } catch (error) {
    // `stated-results.ts` reports it.
    if (error instanceof StoppedRun) return undefined
    throw error
  }
  const membersAt = (at: number) => frameAt<EtcdView>(run, at).view.members
  for (const { diskChange, site } of stepTimesOf(run).flatMap(membersAt)) {
    if (diskChange?.kind !== 'forced' && diskChange?.kind !== 'restored') continue
    const lost = membersAt(diskChange.at).find(
      other => other.exit === 'site-lost' && !other.isFenced && other.site !== site,
    )
    if (lost) return lost.site
  }
}
