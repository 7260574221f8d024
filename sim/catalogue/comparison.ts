/** Plays the scenarios of `scenarios/comparaison`, in which six architectures lose site A, and measures the result. */
import { SECOND, type Micros } from '../kernel/time.ts'
import { frameAt, openRun, playStory } from '../run/run.ts'
import type { Scenario } from '../run/scenario.ts'
import { loadWorld } from '../run/worlds.ts'
import type { FleetView } from '../worlds/fleet/view.ts'
import type { PlatformView } from '../worlds/platform/view.ts'
import type { Durations } from './durations.ts'
import { PROJECT_ROOT, requireScenarios, toError } from './files.ts'
import { loadDurations } from './load.ts'

/** Times run from the loss of the site, to the second. Null means that the run ended first. */
export interface Outcome {
  /** Until the API that B uses answers without delay, and its controllers run. */
  readonly api: Micros | null
  /** Until every customer is served. */
  readonly shop: Micros | null
  /** How far back that API's data went. */
  readonly lost: Micros
  /** The recovery starts from a surviving member, so it also loses that member's lag, which no run can predict. */
  readonly losesLag: boolean
  readonly manual: boolean
}

export interface Comparison {
  readonly assumed: Durations
  /** By file name, in camel case. */
  readonly results: Readonly<Record<string, Outcome>>
}

export async function compareArchitectures(root = PROJECT_ROOT): Promise<Comparison> {
  const assumed = loadDurations(root)
  if (!assumed) throw new Error('scenarios/durees.yaml: fichier introuvable')
  if ('ok' in assumed) throw toError(assumed, root)
  const results: Record<string, Outcome> = {}
  for (const scenario of await requireScenarios('comparaison', root))
    results[scenario.id.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())] = await measure(scenario)
  return { assumed, results }
}

/** The scenario's first action is the loss of the site. */
export async function measure(scenario: Scenario): Promise<Outcome> {
  const run = openRun(await loadWorld(scenario.world), scenario)
  const end = playStory(run)
  const [loss, ...repairs] = run.actions
  const samples = Array.from({ length: Math.floor((end - loss.at) / SECOND) + 1 }, (_, second) =>
    healthOf(frameAt<PlatformView | FleetView>(run, loss.at + second * SECOND).view),
  )
  const timeToRecover = (part: 'api' | 'shop') =>
    samples.at(-1)![part] ? (samples.findLastIndex(sample => !sample[part]) + 1) * SECOND : null
  return {
    api: timeToRecover('api'),
    shop: timeToRecover('shop'),
    lost: samples.at(-1)!.lost,
    losesLag: repairs.some(({ action }) => action.type === 'force-new-cluster'),
    manual: repairs.length > 0,
  }
}

function healthOf(view: PlatformView | FleetView) {
  if ('clusters' in view)
    return {
      api: view.clusters.some(cluster => cluster.decides),
      shop: view.users.every(users => users.downSince < 0),
      lost: 0,
    }
  const { answers, isDisrupted, holder } = view.controlPlane
  return {
    api: answers && !isDisrupted && holder !== '',
    shop: view.service?.failed === 0,
    lost: Math.max(0, ...view.recoveries.map(({ rpo }) => rpo)),
  }
}
