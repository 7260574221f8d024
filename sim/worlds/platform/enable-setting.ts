/**
 * Turns on a setting against a cut link in the middle of a run. It takes effect on every site at once, even one that
 * no API reaches: how a setting is rolled out is not modelled.
 */
import { refuse } from '../../kernel/refusals.ts'
import type { Refusal } from '../../kernel/world.ts'
import type { PlatformDescription } from './description.ts'
import type { PlatformState } from './state.ts'

/** Named after their fields in the description. */
export const CUT_LINK_SETTINGS = ['trafficDistribution', 'synchronous', 'releaseVip'] as const
type Setting = (typeof CUT_LINK_SETTINGS)[number]

export function enableSetting(state: PlatformState, setting: Setting): Refusal | null {
  const { service, database, entryPoint } = state.description
  const current = { ...service, ...database, ...entryPoint }
  if (current[setting]) return refuse('setting-enabled', setting)
  const change = changeFor(state.description, setting)
  if (change === null) return refuse('setting-not-applicable', setting)
  // Snapshots share the description, so it is replaced rather than edited.
  state.description = { ...state.description, ...change }
  state.needsRefresh = true
  return null
}

/** Null if the cluster lacks what the setting applies to. */
function changeFor(
  { service, database, entryPoint }: PlatformDescription,
  setting: Setting,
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
