/** Whether the platform's drawing is about a topology spread constraint, with its nodes, counts and manifest. */
import type { PlatformView } from '../../sim/ui/platform.ts'

/**
 * The constraint of a cluster's only workload, unless stretched storage takes its room or `sites` is asked for. One
 * that cannot keep a pod Pending is drawn only on request.
 */
export function drawnSpreadConstraintOf({ workloads, stretchedStorage, drawing }: PlatformView) {
  if (workloads.length !== 1 || stretchedStorage || drawing === 'sites') return undefined
  const constraint = workloads[0].topologySpreadConstraints.at(0)
  return drawing === 'spread' || constraint?.whenUnsatisfiable === 'DoNotSchedule' ? constraint : undefined
}
