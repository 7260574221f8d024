/** Asks the scheduler's filters what room the nodes have for one more pod of a workload, by its model index. */
import { filterNodes } from '../../worlds/platform/kubernetes/scheduler/filters.ts'
import type { Rejection } from '../../worlds/platform/kubernetes/scheduler/rejections.ts'
import { createSnapshot, type Snapshot } from '../../worlds/platform/kubernetes/scheduler/snapshot.ts'
import type { PlatformState } from '../../worlds/platform/state.ts'

const RESOURCES: readonly Rejection[] = ['cpu', 'memory', 'scalar', 'pods']

export type Room = ReturnType<typeof inspectRoom>

/** The answers are valid until the simulation runs again. */
export function inspectRoom(state: PlatformState) {
  let snapshot: Snapshot | undefined
  // Many workloads of a large cluster have the same needs.
  const cache = new Map<string, ReturnType<typeof filterNodes>>()

  function filter(workload: number, hostPorts = state.podSpecs[workload].hostPorts) {
    // These rules are dropped, because its own pods would make them reject nodes that do have room.
    const spec = { ...state.podSpecs[workload], hostPorts, spread: [], podAntiAffinity: [], existingAntiAffinity: [] }
    const key = JSON.stringify(spec.podAffinity.length > 0 ? [workload, hostPorts] : { ...spec, namespace: '' })
    snapshot ??= createSnapshot(state)
    if (!cache.has(key)) cache.set(key, filterNodes(snapshot, { workload, spec, volumeSite: -1 }))
    return cache.get(key)!
  }

  return {
    /** The nodes that have room, whatever their ports. */
    countNodes: (workload: number) => filter(workload, []).feasible.length,
    /** Whether some node that suits it is too full. */
    lacksResources(workload: number): boolean {
      const { rejections } = filter(workload)
      return RESOURCES.some(resource => rejections.has(resource))
    },
    /** Whether one of its host ports is taken on some node that suits it. */
    lacksPorts: (workload: number) => filter(workload).rejections.has('ports'),
  }
}
