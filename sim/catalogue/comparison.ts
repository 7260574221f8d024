/** Plays the scenarios of `scenarios/comparaison`, in which six architectures lose site A, and measures the result. */
import type { Micros } from '../kernel/time.ts'
import { frameAt, openRun, playStory } from '../run/run.ts'
import type { Scenario } from '../run/scenario.ts'
import { loadWorld } from '../run/worlds.ts'
import type { EtcdView } from '../worlds/etcd/view/view.ts'
import type { FleetView } from '../worlds/fleet/view.ts'
import type { PlatformView } from '../worlds/platform/view.ts'
import type { Durations } from './durations.ts'
import { PROJECT_ROOT, requireScenarios, toError } from './files.ts'
import { loadDurations } from './load.ts'

export interface Outcome {
  /** Until the API is back. If it only waited for an `election`: until stalls end and the controllers are back. */
  readonly downtime: Micros
  readonly election?: Micros
  /** How far back the data went. */
  readonly lost: Micros
  /** The recovery starts from a surviving member, so it loses that member's lag, which no run can predict. */
  readonly losesLag?: true
  readonly manual: boolean
  readonly assumed: boolean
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

async function measure(scenario: Scenario): Promise<Outcome> {
  const run = openRun(await loadWorld(scenario.world), scenario)
  const { view } = frameAt<PlatformView | FleetView | EtcdView>(run, playStory(run))
  const manual = run.actions.length > 1
  if ('served' in view)
    return { downtime: view.served.since - run.actions[0].at, lost: 0, losesLag: true, manual, assumed: true }
  if (!('recoveries' in view)) return { downtime: view.data.rto, lost: view.data.rpo, manual, assumed: true }
  const { downtime, disruption } = view.controlPlane
  if (view.recoveries.length === 0) return { downtime: disruption, election: downtime, lost: 0, manual, assumed: false }
  return { downtime, lost: Math.max(...view.recoveries.map(({ rpo }) => rpo)), manual, assumed: true }
}
