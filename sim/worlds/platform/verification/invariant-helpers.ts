/** Building blocks of the platform's invariants. */
import { followEvents } from '../../../kernel/event-reader.ts'
import type { Invariant } from '../../../kernel/world.ts'
import { EVENTS } from '../events/index.ts'
import { VmPhase, type PlatformState } from '../state.ts'

/** @param start creates a checker with its own memory; the checker describes a violation or returns null */
export const defineInvariant = (id: string, start: Invariant<PlatformState>['start']): Invariant<PlatformState> => ({
  id,
  start,
})

export const createEventReader = <Name extends keyof typeof EVENTS>(name: Name) =>
  followEvents<(typeof EVENTS)[Name]['fields']>(EVENTS[name], Object.keys(EVENTS).indexOf(name))

/**
 * Sites with a control plane that reaches a majority, or is one on its own. Recomputed from hosts and links,
 * independently of the model.
 */
export function sitesWithQuorum({ hosts, vms, sites, linkCuts, forcedVm }: PlatformState): readonly number[] {
  const controlPlanes = vms.filter(vm => vm.role === 'control-plane')
  const liveSites = controlPlanes
    .filter(vm => vm.phase === VmPhase.Running && hosts[vm.host].up)
    .map(vm => hosts[vm.host].site)
  const majoritySites = liveSites.filter(
    a => 2 * liveSites.filter(b => a === b || linkCuts[a * sites.length + b] === 0).length > controlPlanes.length,
  )
  return vms[forcedVm]?.phase === VmPhase.Running ? [...majoritySites, hosts[vms[forcedVm].host].site] : majoritySites
}

export const hasQuorum = (state: PlatformState) => sitesWithQuorum(state).length > 0
