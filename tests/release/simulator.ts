/** Records a release's scenarios, the links to them, and the names and types of its events and package API. */
import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { ROOT } from '../../scripts/build/deck.ts'
import { resolveScenarios } from '../../scripts/build/scenarios/resolve.ts'
import { encodeArchitectureLink, type SharedArchitecture } from '../../sim/architecture/link.ts'
import { cataloguePaths, loadCatalogue, requireScenarios, scenarioFiles } from '../../sim/catalogue/files.ts'
import { encodeLink, type SharedRun } from '../../sim/formats/link.ts'
import { loadRevisions, revisionOf } from '../../sim/formats/revisions.ts'
import * as api from '../../sim/index.ts'
import { outcomeCueOf, withChoice } from '../../sim/run/choices.ts'
import { cueInstant, openRun } from '../../sim/run/run.ts'
import { cuesOf, type Scenario } from '../../sim/run/scenario.ts'
import { loadWorld, worldNames } from '../../sim/run/worlds.ts'
import { eventFieldsOf } from '../support/released/event-fields.ts'
import { shapeOf } from '../support/shapes.ts'
import { formatJson, readPreviousCases, readPreviousFiles, type Files } from './files.ts'

/** In µs: from a link's cue to each of its actions in turn, and to the time that it shows. */
const ACTION_INTERVAL = 1_000
const AFTER_ANCHOR = 1_200_000

type Slide = { frontmatter: Record<string, unknown> }

export async function recordSimulator(): Promise<Files> {
  const { scenarios, errors } = await loadCatalogue()
  if (errors.length > 0) throw new Error('A scenario is invalid: run “npm run outline”.')
  await requireArchived(scenarios)
  const architectures = readPreviousCases<SharedArchitecture>('architecture-links')
  return {
    ...readPreviousFiles('files'),
    'files/exemple.yaml': readFileSync('scenarios/exemple.yaml', 'utf8'),
    'stories.json': formatJson(scenarios.map(({ id }) => id)),
    'scenarios.json': formatJson(scenarios),
    'other-revisions.json': formatJson(await revisionsOutsideCatalogue()),
    'links.json': formatJson(await Promise.all(scenarios.map(linkWithActions))),
    'choices.json': formatJson(await Promise.all(scenarios.flatMap(playChoices))),
    'adjusted.json': formatJson(await Promise.all(readPreviousCases<Slide>('adjusted').map(adjustSlide))),
    'architecture-links.json': formatJson(
      architectures.map(each => ({ ...each, fragment: encodeArchitectureLink(each) })),
    ),
    'events.json': formatJson(await byWorld(name => eventFieldsOf(scenarios.find(({ world }) => world === name)!)), 2),
    'package.json': formatJson({ api: await apiShape(), frames: await byWorld(frameShape) }, 3),
  }
}

async function requireArchived(scenarios: readonly Scenario[]): Promise<void> {
  const nameOf = (scenario: Scenario) => `${scenario.id} ${revisionOf(scenario)}`
  const archived = new Set((await loadRevisions()).map(({ scenario }) => nameOf(scenario)))
  const missing = scenarios.find(scenario => !archived.has(nameOf(scenario)))
  if (missing) throw new Error(`The scenario ${missing.id} is not archived: run “npm run archive”, and commit.`)
}

function revisionsOutsideCatalogue() {
  const folder = join(ROOT, 'scenarios')
  const catalogue = cataloguePaths({})
  const paths = scenarioFiles(folder)
    .filter(file => !catalogue.includes(file))
    .map(file => relative(folder, file))
    .filter(path => path !== 'durees.yaml' && !path.startsWith('commun/'))
  return Promise.all(paths.map(async path => ({ path, revision: revisionOf((await requireScenarios(path))[0]) })))
}

async function runAtCue(scenario: Scenario, cue: number): Promise<SharedRun> {
  const at = cueInstant(openRun(await loadWorld(scenario.world), scenario), cue)
  return { scenario, seed: scenario.seed, settings: {}, log: [], at, cue, anchor: { cue, at } }
}

/** The visitor's actions are taken from the story, so that they suit any world. */
async function linkWithActions(scenario: Scenario) {
  const cue = Math.min(1, cuesOf(scenario).length - 1)
  const run = await runAtCue(scenario, cue)
  const actions = scenario.story.flatMap(step => ('act' in step ? [step.act] : [])).slice(-2)
  const log = actions.map((action, i) => ({ id: String(i), at: run.at + (i + 1) * ACTION_INTERVAL, action }))
  const fragment = encodeLink({ ...run, log, at: run.at + AFTER_ANCHOR })
  return { id: scenario.id, revision: revisionOf(scenario), cue, afterAnchor: AFTER_ANCHOR, actions, fragment }
}

function playChoices(scenario: Scenario) {
  return (scenario.choices ?? []).map(async choice => {
    const chosen = withChoice(scenario, choice.name)
    const fragment = encodeLink(await runAtCue(chosen, outcomeCueOf(choice)), { whole: true })
    return { id: scenario.id, name: choice.name, revision: revisionOf(chosen), captions: cuesOf(chosen), fragment }
  })
}

async function adjustSlide({ frontmatter }: Slide) {
  const { scenario, beside, errors } = await resolveScenarios(frontmatter, join(ROOT, 'slides.md'), ROOT)
  if (errors.length > 0) throw new Error(`A slide of adjusted.json no longer loads: ${JSON.stringify(errors)}`)
  const adjusted = beside ?? scenario!
  const { seed, description } = adjusted
  const fragment = encodeLink(await runAtCue(adjusted, 0), { whole: true })
  return { frontmatter, seed, description, firstCaption: cuesOf(adjusted)[0], fragment }
}

async function byWorld(record: (world: string) => Promise<object>): Promise<object> {
  return Object.fromEntries(await Promise.all(worldNames.map(async world => [world, await record(world)])))
}

async function apiShape() {
  const run = await api.openRun('election')
  return shapeOf([{ ...api, run, cues: run.cues(), end: run.end(), report: run.report() }])
}

async function frameShape(world: string) {
  const runs = await Promise.all(api.scenarios.filter(each => each.world === world).map(each => api.openRun(each)))
  return shapeOf(runs.flatMap(run => run.cues().map(cue => run.frameAt(Math.ceil(cue.ms)))))
}
