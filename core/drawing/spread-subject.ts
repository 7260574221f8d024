/** Whether the platform's drawing is about a topology spread constraint, with its nodes, counts and manifest. */
import type { PlatformView } from '../../sim/ui/platform.ts'

/** The constraint of a cluster's only workload, unless stretched storage takes its room or `sites` is asked for. */
export function drawnSpreadConstraintOf({ workloads, stretchedStorage, drawing }: PlatformView) {
  const isAboutSpread = workloads.length === 1 && !stretchedStorage && drawing !== 'sites'
  return isAboutSpread ? workloads[0].topologySpreadConstraints.at(0) : undefined
}
