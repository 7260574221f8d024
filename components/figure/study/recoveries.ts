/**
 * Measures how a single control plane recovers from the loss of site A, for three kinds of VM storage. All figures are
 * read from simulated runs.
 */
import { playStory, type Run } from '../../../sim/ui/run.ts'
import { eventsOf } from '../../../sim/ui/formats.ts'
import { prepareRun } from '../../player/playback/recording.ts'
import { scenarioOf } from '../../player/playback/scenario-lookup.ts'

/** From worst to best: disk on A only, replicated periodically, written synchronously to both sites. */
export const SCENARIO_IDS = ['mono-cp-local', 'mono-cp-replicated', 'mono-cp-stretched'] as const

/** All values are in µs. Times are relative to the loss of the site. */
export interface Recovery {
  readonly scenario: string
  /** What the VM was restored from. */
  readonly from: 'disk' | 'replica' | 'backup'
  /** Interval between copies; 0 when the VM restarts from its own disk. */
  readonly copyInterval: number
  readonly witness: string | null
  /** Null if the recovery is automatic. */
  readonly operatorActedAt: number | null
  readonly rpo: number
  readonly rto: number
}

interface Storage {
  readonly every?: number
  readonly backup?: { readonly every: number }
  readonly witness?: string
}
type TraceEvent = Readonly<Record<string, unknown>> & { readonly ms: number }

/** Extracts the recovery from a run's events. Throws if the control plane never recovers. */
export function recoveryOf(run: Run): Recovery {
  const events = eventsOf(run, playStory(run)) as TraceEvent[]
  const eventsSinceLoss = events.slice(events.findIndex(e => e.event === 'site-lost'))
  const lostAtMs = eventsSinceLoss[0].ms
  const recovered = eventsSinceLoss.find(e => e.event === 'recovered')
  if (!recovered) throw new Error('invariant recoveries/told: the run has no « recovered » after the loss')
  const operatorAction = run.actions.find(({ at }) => at > lostAtMs * 1_000 && at < recovered.ms * 1_000)
  const from = recovered.from as Recovery['from']
  const { storage } = run.scenario.description as { readonly storage?: Storage }
  return {
    scenario: run.scenario.id,
    from,
    copyInterval: { disk: 0, replica: storage?.every ?? 0, backup: storage?.backup?.every ?? 0 }[from],
    witness: from === 'disk' ? (storage?.witness ?? null) : null,
    operatorActedAt: operatorAction ? operatorAction.at - lostAtMs * 1_000 : null,
    rpo: Number(recovered.rpo) * 1_000,
    rto: Number(recovered.rto) * 1_000,
  }
}

let cached: Promise<readonly Recovery[]> | undefined

export const loadRecoveries = (): Promise<readonly Recovery[]> => (cached ??= measureRecoveries())

/** One after the other, or their slices would add up between two frames. */
async function measureRecoveries(): Promise<readonly Recovery[]> {
  const recoveries: Recovery[] = []
  for (const id of SCENARIO_IDS) {
    const scenario = scenarioOf(id)
    if (typeof scenario === 'string') throw new Error(scenario)
    recoveries.push(recoveryOf(await prepareRun(scenario)))
  }
  return recoveries
}
