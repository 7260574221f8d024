/**
 * Copies of a VM's disk: periodic crash-consistent replicas on the other site, backups, and snapshots stored with the
 * disk itself.
 */
import { cloneState } from '../../kernel/clone.ts'
import { NOBODY } from '../../kernel/queue.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { Code } from './events/index.ts'
import type { ApiObjects } from './kubernetes/api-objects.ts'
import { controlPlanes, controlPlanesWithQuorum, areLinked, siteOf, isRunning } from './reachability.ts'
import type { DiskCopy, PlatformState, Vm } from './state.ts'
import { BootSource } from './enums.ts'
import { ScheduledKind, schedule } from './scheduled.ts'

/** The copy of a sole control plane includes the API objects. With several, no single disk determines them. */
export function createCopy(state: PlatformState, now: number, vm: Vm, kind: DiskCopy['kind'], site: number): DiskCopy {
  return {
    kind,
    site,
    takenAt: now,
    data: vm.data,
    objects: vm.role === 'control-plane' && controlPlanes(state).length === 1 ? cloneObjects(state.objects) : null,
  }
}

export function recordApiWrite(state: PlatformState, kernel: Kernel): void {
  for (const vm of controlPlanesWithQuorum(state))
    vm.data = { writtenRequests: vm.data.writtenRequests, writtenAt: kernel.now }
}

export const cloneObjects = (objects: ApiObjects) => cloneState(objects, ['endpoints', 'events'])

/** The span of writes lost by starting from this copy, µs. */
export const rpoOf = (vm: Vm, copy: DiskCopy) => Math.max(0, vm.data.writtenAt - copy.takenAt)

export function restoreFromCopy(state: PlatformState, vm: Vm, copy: DiskCopy): void {
  state.traffic.lostRequests += Math.max(0, vm.data.writtenRequests - copy.data.writtenRequests)
  vm.data = copy.data
  if (copy.objects !== null) state.objects = cloneObjects(copy.objects)
  // Snapshots belong to the old disk.
  if (copy.kind !== 'snapshot') vm.copies = vm.copies.filter(c => c.site === copy.site && c.kind !== 'snapshot')
}

export const replicaSiteOf = (state: PlatformState, vm: Vm) =>
  state.stretchedStorage.dataSites.find(site => site !== siteOf(state, vm))

export function handleReplicate(state: PlatformState, kernel: Kernel, vm: Vm): void {
  schedule(kernel, state.description.storage?.every ?? 0, ScheduledKind.Replicate, NOBODY, vm.index)
  const otherSite = replicaSiteOf(state, vm)
  if (otherSite !== undefined) takeCopy(state, kernel, vm, 'replica', otherSite)
}

export function handleBackup(state: PlatformState, kernel: Kernel, vm: Vm): void {
  const backup = state.description.storage?.backup
  if (backup === undefined) return
  schedule(kernel, backup.every, ScheduledKind.Backup, NOBODY, vm.index)
  takeCopy(state, kernel, vm, 'backup', state.sites.indexOf(backup.to))
}

/** Replaces the previous copy of that kind: only the newest is ever used. */
export function takeCopy(state: PlatformState, kernel: Kernel, vm: Vm, kind: DiskCopy['kind'], site: number): void {
  if (!isRunning(vm) || !areLinked(state, siteOf(state, vm), site)) return
  vm.copies = [...vm.copies.filter(c => c.kind !== kind), createCopy(state, kernel.now, vm, kind, site)]
  recordEvent(kernel, Code.Copied, vm.index, BootSource[kind], site)
}

/** The newest copy of that kind on a surviving site. For a snapshot, the caller checks that the disk is readable. */
export function newestCopy(state: PlatformState, vm: Vm, kind: DiskCopy['kind']): DiskCopy | undefined {
  return vm.copies.filter(c => c.kind === kind && (kind === 'snapshot' || !state.isSiteLost[c.site])).at(-1)
}
