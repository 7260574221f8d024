/**
 * Hosts and VMs, modelled on vSphere HA. Once the primary host declares a host lost, its VMs are rebooted on another
 * host that can read their disks. An isolated host still writes to the datastore, so it keeps its VMs. Starting a copy
 * on the other site is a manual action. Without HA, a VM waits for its own host to return.
 */
import { NOBODY } from '../../kernel/queue.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import { schedule, recordEvent, type Kernel } from '../../kernel/world.ts'
import { restoreFromCopy, rpoOf } from './disk-copies.ts'
import { Code } from './events/index.ts'
import { enqueueAll } from './kubernetes/work-queue.ts'
import { hostDeclaredLostAt, finishPrimaryElection, startPrimaryElection } from './primary-host.ts'
import { holdsDiskLock, isRunning, siteOf, isStretchedStorageAvailable } from './reachability.ts'
import {
  DATASTORE_HEARTBEAT_TIMEOUT,
  ISOLATION_DELAY,
  lastHeartbeatTime,
  PRIMARY_ISOLATION_DELAY,
  NETWORK_HEARTBEAT_TIMEOUT,
} from './rules.ts'
import { ScheduledKind, VmPhase, type DiskCopy, type PlatformState, type Vm } from './state.ts'
import { BootSource, StuckReason } from './enums.ts'

export function loseHost(state: PlatformState, kernel: Kernel, index: number): void {
  const host = state.hosts[index]
  host.up = false
  if (host.lastHeartbeatAt < 0) host.lastHeartbeatAt = lastHeartbeatTime(kernel.now)
  // An isolated host sent datastore heartbeats until now, so it is declared lost 15 s after the last of those. The
  // time is set back by 3 s, because `hostDeclaredLostAt` adds the 18 s datastore timeout to it.
  else if (host.isolated)
    host.lastHeartbeatAt = Math.max(
      host.lastHeartbeatAt,
      lastHeartbeatTime(kernel.now) - (DATASTORE_HEARTBEAT_TIMEOUT - NETWORK_HEARTBEAT_TIMEOUT),
    )
  recordEvent(kernel, Code.HostLost, index)
  const detectionDelay = Math.max(0, host.lastHeartbeatAt + NETWORK_HEARTBEAT_TIMEOUT - kernel.now)
  for (const vm of state.vms) if (vm.host === index) loseVm(state, kernel, vm, detectionDelay)
  startPrimaryElection(state, kernel, host.lastHeartbeatAt)
}

/** Cuts the host's management network. Its VMs use another network and keep running. */
export function isolateHost(state: PlatformState, kernel: Kernel, index: number): void {
  const host = state.hosts[index]
  const isolationDelay = state.primaryHost.host === index ? PRIMARY_ISOLATION_DELAY : ISOLATION_DELAY
  host.isolated = true
  if (host.lastHeartbeatAt < 0) host.lastHeartbeatAt = lastHeartbeatTime(kernel.now)
  // `HostCut` logs the fault itself. `HostIsolated` follows later, when the host notices it.
  recordEvent(kernel, Code.HostCut, index)
  startPrimaryElection(state, kernel, host.lastHeartbeatAt)
  const { lastHeartbeatAt } = host
  const outage: HeartbeatOutage = { host: index, lastHeartbeatAt }
  schedule(kernel, lastHeartbeatAt + isolationDelay - kernel.now, ScheduledKind.IsolationCheck, NOBODY, outage)
  schedule(
    kernel,
    lastHeartbeatAt + DATASTORE_HEARTBEAT_TIMEOUT - kernel.now,
    ScheduledKind.SilentHostCheck,
    NOBODY,
    outage,
  )
}

export function rejoinHost(state: PlatformState, kernel: Kernel, index: number): void {
  const host = state.hosts[index]
  host.isolated = false
  if (host.up) host.lastHeartbeatAt = -1
  recordEvent(kernel, Code.HostRejoined, index)
  startPrimaryElection(state, kernel)
}

/** A host whose heartbeats stopped. `lastHeartbeatAt` tells this outage from a later one, to ignore stale timers. */
export interface HeartbeatOutage {
  readonly host: number
  readonly lastHeartbeatAt: number
}
const isStillIsolated = ({ hosts }: PlatformState, { host, lastHeartbeatAt }: HeartbeatOutage) =>
  hosts[host].isolated && hosts[host].up && hosts[host].lastHeartbeatAt === lastHeartbeatAt

/** The host detects its own isolation. It leaves its VMs running, since their disks are still available. */
export function handleIsolation(state: PlatformState, kernel: Kernel, outage: HeartbeatOutage): void {
  if (state.settings.ha && isStillIsolated(state, outage)) recordEvent(kernel, Code.HostIsolated, outage.host)
}

/**
 * The primary host checks a silent host. Datastore heartbeats and file locks show that it is alive, so its VMs are not
 * restarted elsewhere.
 */
export function checkSilentHost(state: PlatformState, kernel: Kernel, outage: HeartbeatOutage): void {
  if (!state.settings.ha || !isStillIsolated(state, outage)) return
  const declaredLostAt = hostDeclaredLostAt(state, state.hosts[outage.host])
  // There is no primary host; the next one will run this check.
  if (declaredLostAt === null) return
  if (declaredLostAt > kernel.now)
    return schedule(kernel, declaredLostAt - kernel.now, ScheduledKind.SilentHostCheck, NOBODY, outage)
  for (const vm of state.vms.filter(v => v.host === outage.host && isRunning(v))) {
    const host = findRestartHost(state, vm)
    if (host < 0) continue
    if (holdsDiskLock(state, vm)) recordEvent(kernel, Code.LockHeld, vm.index, outage.host)
    else bootVm(state, kernel, vm, host, null)
  }
}

function loseVm(state: PlatformState, kernel: Kernel, vm: Vm, detectionDelay = NETWORK_HEARTBEAT_TIMEOUT): void {
  if (vm.phase === VmPhase.Lost || vm.phase === VmPhase.Stuck) return
  if (vm.lostAt < 0) vm.lostAt = kernel.now
  setPhase(state, kernel, vm, VmPhase.Lost)
  vm.containers = []
  recordEvent(kernel, Code.VmLost, vm.index, vm.host)
  schedule(kernel, detectionDelay, ScheduledKind.HostDeclaredLost, NOBODY, { vm: vm.index, since: vm.phaseStartedAt })
}

function setPhase(state: PlatformState, kernel: Kernel, vm: Vm, phase: VmPhase): void {
  const process = kernel.processes[vm.index]
  vm.phase = phase
  vm.phaseStartedAt = kernel.now
  state.needsRefresh = true
  process.status = phase === VmPhase.Running ? ProcessStatus.Up : ProcessStatus.Down
  if (phase === VmPhase.Booting) process.incarnation++
}

export function restoreHost(state: PlatformState, kernel: Kernel, index: number): void {
  const host = state.hosts[index]
  host.up = true
  if (!host.isolated) host.lastHeartbeatAt = -1
  recordEvent(kernel, Code.HostRestored, index)
  startPrimaryElection(state, kernel)
}

export function retryStuckVms(state: PlatformState, kernel: Kernel): void {
  for (const vm of state.vms) if (vm.phase === VmPhase.Stuck) restartVm(state, kernel, vm)
}

export function handleHostDeclaredLost(
  state: PlatformState,
  kernel: Kernel,
  timer: { readonly vm: number; readonly since: number },
): void {
  const vm = state.vms[timer.vm]
  // Ignores the timer of an earlier outage.
  if (vm.phase !== VmPhase.Lost || vm.phaseStartedAt !== timer.since) return
  const declaredLostAt = state.settings.ha ? hostDeclaredLostAt(state, state.hosts[vm.host]) : kernel.now
  if (declaredLostAt === null) return
  if (declaredLostAt > kernel.now)
    schedule(kernel, declaredLostAt - kernel.now, ScheduledKind.HostDeclaredLost, NOBODY, timer)
  else restartVm(state, kernel, vm)
}

export function handlePrimaryElected(state: PlatformState, kernel: Kernel, electedAt: number): void {
  if (!finishPrimaryElection(state, kernel, electedAt)) return
  for (const vm of state.vms) handleHostDeclaredLost(state, kernel, { vm: vm.index, since: vm.phaseStartedAt })
  state.hosts.forEach(({ lastHeartbeatAt }, host) => checkSilentHost(state, kernel, { host, lastHeartbeatAt }))
}

function restartVm(state: PlatformState, kernel: Kernel, vm: Vm): void {
  const host = findRestartHost(state, vm)
  if (host >= 0) return bootVm(state, kernel, vm, host, vm.bootCopy)
  if (vm.phase === VmPhase.Stuck) return
  vm.phase = VmPhase.Stuck
  recordEvent(kernel, Code.VmStuck, vm.index, stuckReason(state, vm))
}

/**
 * The least loaded host that is up, connected and able to read the VM's disk; -1 if none. Without HA, only the VM's own
 * host qualifies, unless the restart is manual.
 */
export function findRestartHost(state: PlatformState, vm: Vm, isManual = false): number {
  const vmCountOn = (host: number) => state.vms.filter(v => v.host === host && v.phase !== VmPhase.Stuck).length
  const eligibleHosts = state.hosts.flatMap((host, i) =>
    host.up && !host.isolated && (isManual || state.settings.ha || i === vm.host) && canReadDisk(state, vm, i)
      ? [i]
      : [],
  )
  return eligibleHosts.reduce((best, i) => (best < 0 || vmCountOn(i) < vmCountOn(best) ? i : best), -1)
}

export function canReadDisk(state: PlatformState, vm: Vm, host: number): boolean {
  switch (vm.disk) {
    case 'local':
      return host === vm.host
    case 'site':
    case 'replicated':
      return state.hosts[host].site === siteOf(state, vm)
    case 'stretched':
      return isStretchedStorageAvailable(state, state.hosts[host].site)
  }
}

function stuckReason({ settings }: PlatformState, vm: Vm): number {
  if (!settings.ha) return StuckReason.NoFailover
  if (vm.disk === 'local') return StuckReason.LocalDisk
  if (vm.disk === 'stretched') return StuckReason.NoWitness
  return vm.disk === 'replicated' ? StuckReason.NeedsManualFailover : StuckReason.SiteLost
}

/** vMotion, simplified: copying memory takes no time. */
export function migrateVm(state: PlatformState, kernel: Kernel, vm: Vm, host: number): void {
  vm.host = host
  state.needsRefresh = true
  recordEvent(kernel, Code.Migrated, vm.index, host)
  enqueueAll(state, kernel)
}

/** @param sourceCopy the copy to boot from, or null for the VM's own disk */
export function bootVm(
  state: PlatformState,
  kernel: Kernel,
  vm: Vm,
  host: number,
  sourceCopy: DiskCopy | null,
  delay = 0,
): void {
  vm.host = host
  vm.bootCopy = sourceCopy
  // Snapshots belong to the old disk, even if this boot never completes.
  if (sourceCopy !== null && sourceCopy.kind !== 'snapshot') vm.copies = vm.copies.filter(c => c.kind !== 'snapshot')
  setPhase(state, kernel, vm, VmPhase.Booting)
  recordEvent(
    kernel,
    Code.VmBooting,
    vm.index,
    host,
    sourceCopy === null ? BootSource.Disk : BootSource[sourceCopy.kind],
  )
  schedule(kernel, delay + vm.bootDuration, ScheduledKind.Booted, NOBODY, {
    vm: vm.index,
    incarnation: kernel.processes[vm.index].incarnation,
  })
}

export function revertToSnapshot(state: PlatformState, kernel: Kernel, vm: Vm, host: number, snapshot: DiskCopy): void {
  if (vm.lostAt < 0) vm.lostAt = kernel.now
  vm.containers = []
  bootVm(state, kernel, vm, host, snapshot)
}

export function handleBooted(
  state: PlatformState,
  kernel: Kernel,
  { vm: index, incarnation }: { vm: number; incarnation: number },
): void {
  const vm = state.vms[index]
  if (vm.phase !== VmPhase.Booting || kernel.processes[index].incarnation !== incarnation) return
  const copy = vm.bootCopy
  const rpo = copy === null ? 0 : rpoOf(vm, copy)
  if (copy !== null) restoreFromCopy(state, vm, copy)
  setPhase(state, kernel, vm, VmPhase.Running)
  vm.bootCopy = null
  recordEvent(kernel, Code.VmStarted, index, vm.host)
  const rto = kernel.now - vm.lostAt
  state.recoveries.push({ vm: index, kind: copy?.kind ?? 'restart', rpo, rto, at: kernel.now })
  recordEvent(
    kernel,
    Code.Recovered,
    index,
    vm.host,
    copy === null ? BootSource.Disk : BootSource[copy.kind],
    Math.round(rpo / 1_000),
    Math.round(rto / 1_000),
  )
  vm.lostAt = -1
  if (vm.node >= 0) schedule(kernel, 0, ScheduledKind.RenewNodeLease, index, null)
  enqueueAll(state, kernel)
}

export function stopVmsWithoutStretchedStorage(state: PlatformState, kernel: Kernel): void {
  for (const vm of state.vms) {
    if (
      vm.disk === 'stretched' &&
      (vm.phase === VmPhase.Running || vm.phase === VmPhase.Booting) &&
      !isStretchedStorageAvailable(state, siteOf(state, vm))
    )
      loseVm(state, kernel, vm)
  }
}
