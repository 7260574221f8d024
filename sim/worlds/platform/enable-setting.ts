/**
 * Turns on a setting in the middle of a run. It takes effect on every site at once, even one that
 * no API reaches: how a setting is rolled out is not modelled.
 */
import { refuse } from '../../kernel/refusals.ts'
import type { Kernel, Refusal } from '../../kernel/world.ts'
import { isBackToStart, lostWrites } from './database.ts'
import type { PlatformDescription } from './description.ts'
import { recordApiWrite } from './disk-copies.ts'
import { isBound } from './kubernetes/api-objects.ts'
import { createPodSpecs } from './kubernetes/pod-spec.ts'
import { deletePod } from './kubernetes/pods.ts'
import { isApiUp } from './reachability.ts'
import type { PlatformState } from './state.ts'

/** Named after their fields in the description. */
export const SETTINGS = ['trafficDistribution', 'synchronous', 'releaseVip', 'nodeTaintsPolicy'] as const
type Setting = (typeof SETTINGS)[number]

export function enableSetting(state: PlatformState, kernel: Kernel, setting: Setting): Refusal | null {
  if (setting === 'nodeTaintsPolicy') return honorNodeTaints(state, kernel)
  const { service, database, entryPoint } = state.description
  const current = { ...service, ...database, ...entryPoint }
  if (current[setting]) return refuse('setting-enabled', setting)
  const change = changeFor(state.description, setting)
  if (change === null) return refuse('setting-not-applicable', setting)
  if (setting === 'synchronous' && isBackToStart(state, state.database!))
    state.database!.lostBeforeSynchronous = lostWrites(state)
  // Snapshots share the description, so it is replaced rather than edited.
  state.description = { ...state.description, ...change }
  state.needsRefresh = true
  return null
}

/** A pod's constraints cannot change, so Pending pods are replaced. A real rollout would replace the others too. */
function honorNodeTaints(state: PlatformState, kernel: Kernel): Refusal | null {
  const isStrict = state.workloads.map(({ kind, spread }) => kind === 'deployment' && spread === 'hard')
  if (!isStrict.includes(true)) return refuse('setting-not-applicable', 'nodeTaintsPolicy')
  if (!isApiUp(state)) return refuse('no-api', 'nodeTaintsPolicy')
  state.workloads = state.workloads.map((workload, i) => (isStrict[i] ? { ...workload, spread: 'honor' } : workload))
  state.podSpecs = createPodSpecs(state.workloads, state.settings.defaultUnreachableTolerationSeconds)
  for (const pod of state.objects.pods.filter(each => isStrict[each.workload] && !isBound(each)))
    deletePod(state, kernel, pod)
  recordApiWrite(state, kernel)
  return null
}

/** Null if the cluster lacks what the setting applies to. */
function changeFor(
  { service, database, entryPoint }: PlatformDescription,
  setting: Exclude<Setting, 'nodeTaintsPolicy'>,
): Partial<PlatformDescription> | null {
  switch (setting) {
    case 'trafficDistribution':
      return service?.workload ? { service: { ...service, trafficDistribution: 'PreferSameZone' } } : null
    case 'synchronous':
      return database?.operator ? { database: { ...database, synchronous: true } } : null
    case 'releaseVip':
      return entryPoint ? { entryPoint: { ...entryPoint, releaseVip: true } } : null
  }
}
