/**
 * Hosts and VMs, modelled on vSphere HA. Once the primary host declares a host lost, its VMs are rebooted on another
 * host that can read their disks. An isolated host still writes to the datastore, so it keeps its VMs. Starting a copy
 * on the other site is a manual action. Without HA, a VM waits for its own host to return.
 */
import { NOBODY } from '../../kernel/queue.ts'
import { ProcessStatus } from '../../kernel/process.ts'
import type { Micros } from '../../kernel/time.ts'
import { recordEvent, type Kernel } from '../../kernel/world.ts'
import { restoreFromCopy, rpoOf } from './disk-copies.ts'
import { Code } from './events/index.ts'
import { loseContainers } from './kubernetes/kubelet.ts'
import { enqueueAll } from './kubernetes/work-queue.ts'
import { hostDeclaredLostAt, finishPrimaryElection, primaryHostOf, refreshPrimaryHosts } from './primary-host.ts'
import { areLinked, holdsDiskLock, isRunning, siteOf } from './reachability.ts'
import {
  DATASTORE_HEARTBEAT_TIMEOUT,
  ISOLATION_DELAY,
  lastHeartbeatTime,
  PRIMARY_ISOLATION_DELAY,
  NETWORK_HEARTBEAT_TIMEOUT,
} from './rules.ts'
import { VmPhase, type DiskCopy, type PlatformState, type Vm } from './state.ts'
import { isStoragePaused, isStretchedStorageAvailable, refreshStretchedStorage } from './stretched-storage.ts'
import { findRestartHost, findReturnHost, stuckReasonOf } from './vm-placement.ts'
import { BootSource, StuckReason } from './enums.ts'
import { ScheduledKind, schedule, type HeartbeatOutage } from './scheduled.ts'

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
  refreshPrimaryHosts(state, kernel, host.lastHeartbeatAt)
}

/** Cuts the host's management network. Its VMs use another network and keep running. */
export function isolateHost(state: PlatformState, kernel: Kernel, index: number): void {
  const host = state.hosts[index]
  const isolationDelay = state.primaryHosts.some(primary => primary.host === index)
    ? PRIMARY_ISOLATION_DELAY
    : ISOLATION_DELAY
  host.isolated = true
  if (host.lastHeartbeatAt < 0) host.lastHeartbeatAt = lastHeartbeatTime(kernel.now)
  // `HostCut` logs the fault itself. `HostIsolated` follows later, when the host notices it.
  recordEvent(kernel, Code.HostCut, index)
  refreshPrimaryHosts(state, kernel, host.lastHeartbeatAt)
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
  const primary = primaryHostOf(state, state.hosts[outage.host].site)
  // There is no primary host; the next one will run this check.
  if (primary === undefined) return
  const declaredLostAt = hostDeclaredLostAt(state, primary, state.hosts[outage.host])
  if (declaredLostAt > kernel.now)
    return schedule(kernel, declaredLostAt - kernel.now, ScheduledKind.SilentHostCheck, NOBODY, outage)
  for (const vm of state.vms.filter(v => v.host === outage.host && isRunning(v))) {
    const host = findRestartHost(state, vm)
    if (host < 0) continue
    if (holdsDiskLock(state, vm)) recordEvent(kernel, Code.LockHeld, vm.index, outage.host)
    else bootVm(state, kernel, vm, host, null)
  }
}

function loseVm(state: PlatformState, kernel: Kernel, vm: Vm, detectionDelay: Micros, event = Code.VmLost): void {
  if (vm.phase === VmPhase.Lost || vm.phase === VmPhase.Stuck) return
  setPhase(state, kernel, vm, VmPhase.Lost)
  vm.lossNoticedAt = kernel.now + detectionDelay
  recordEvent(kernel, event, vm.index, vm.host)
  schedule(kernel, detectionDelay, ScheduledKind.HostDeclaredLost, NOBODY, { vm: vm.index, since: vm.phaseStartedAt })
}

/** HA does not restart a VM that someone has switched off. */
export function switchOffVm(state: PlatformState, kernel: Kernel, vm: Vm): void {
  setPhase(state, kernel, vm, VmPhase.Stuck)
  vm.stuckReason = StuckReason.SwitchedOff
}

/** A VM that leaves the `Running` phase loses its containers, and its outage starts. */
function setPhase(state: PlatformState, kernel: Kernel, vm: Vm, phase: VmPhase): void {
  const process = kernel.processes[vm.index]
  vm.phase = phase
  vm.phaseStartedAt = kernel.now
  state.needsRefresh = true
  process.status = phase === VmPhase.Running ? ProcessStatus.Up : ProcessStatus.Down
  if (phase === VmPhase.Booting) process.incarnation++
  if (phase === VmPhase.Running) return
  if (vm.lostAt < 0) vm.lostAt = kernel.now
  loseContainers(state, vm)
}

export function restoreHost(state: PlatformState, kernel: Kernel, index: number): void {
  const host = state.hosts[index]
  host.up = true
  if (!host.isolated) host.lastHeartbeatAt = -1
  recordEvent(kernel, Code.HostRestored, index)
}

export function reactToTopologyChange(state: PlatformState, kernel: Kernel): void {
  refreshHypervisor(state, kernel)
  enqueueAll(state, kernel)
}

/** Runs after every change of sites, hosts or links, and of the stretched storage. */
export function refreshHypervisor(state: PlatformState, kernel: Kernel): void {
  refreshPrimaryHosts(state, kernel)
  refreshStretchedStorage(state, kernel)
  state.needsRefresh = true
  for (const vm of state.vms) {
    if (vm.phase === VmPhase.Stuck) restartVm(state, kernel, vm)
    else if (vm.phase === VmPhase.Lost) recheckLostVm(state, kernel, vm)
    else if (hasLostStorage(state, vm)) loseVm(state, kernel, vm, 0, Code.VmLostStorage)
    else returnToHomeSite(state, kernel, vm)
  }
}

const hasLostStorage = (state: PlatformState, vm: Vm) =>
  vm.disk === 'stretched' && !isStoragePaused(state) && !isStretchedStorageAvailable(state, siteOf(state, vm))

/** DRS enforces a `should` rule again as soon as it can. */
function returnToHomeSite(state: PlatformState, kernel: Kernel, vm: Vm): void {
  const host = findReturnHost(state, vm)
  if (host >= 0) migrateVm(state, kernel, vm, host)
}

export function handleHostDeclaredLost(
  state: PlatformState,
  kernel: Kernel,
  timer: { readonly vm: number; readonly since: number },
): void {
  const vm = state.vms[timer.vm]
  // Ignores the timer of an earlier outage.
  if (vm.phase === VmPhase.Lost && vm.phaseStartedAt === timer.since) checkLostVm(state, kernel, vm)
}

export function handlePrimaryElected(state: PlatformState, kernel: Kernel, site: number): void {
  if (!finishPrimaryElection(state, kernel, site)) return
  for (const vm of state.vms) if (vm.phase === VmPhase.Lost) checkLostVm(state, kernel, vm)
  state.hosts.forEach(({ lastHeartbeatAt }, host) => checkSilentHost(state, kernel, { host, lastHeartbeatAt }))
}

/** A link that returns can give a site a primary without an election, and with it the restart that was waiting. */
function recheckLostVm(state: PlatformState, kernel: Kernel, vm: Vm): void {
  if (kernel.now >= vm.lossNoticedAt) checkLostVm(state, kernel, vm)
}

function checkLostVm(state: PlatformState, kernel: Kernel, vm: Vm): void {
  const restartAt = state.settings.ha ? restartTimeOf(state, vm) : kernel.now
  if (restartAt === null) return
  const timer = { vm: vm.index, since: vm.phaseStartedAt }
  if (restartAt > kernel.now) schedule(kernel, restartAt - kernel.now, ScheduledKind.HostDeclaredLost, NOBODY, timer)
  else restartVm(state, kernel, vm)
}

/**
 * When the primary host of the site that can take the VM will restart it; null while that site has no primary. If no
 * site can, any primary finds that out.
 */
function restartTimeOf(state: PlatformState, vm: Vm): Micros | null {
  const newHost = findRestartHost(state, vm)
  const primary = newHost < 0 ? state.primaryHosts.at(0) : primaryHostOf(state, state.hosts[newHost].site)
  if (primary === undefined) return null
  const [host, primarySite] = [state.hosts[vm.host], state.hosts[primary.host].site]
  const isPartitioned = host.lastHeartbeatAt < 0 && !areLinked(state, primarySite, host.site)
  const cutAt = state.linkCutTimes[primarySite * state.sites.length + host.site]
  return hostDeclaredLostAt(state, primary, host, isPartitioned ? lastHeartbeatTime(cutAt) : host.lastHeartbeatAt)
}

function restartVm(state: PlatformState, kernel: Kernel, vm: Vm): void {
  const host = findRestartHost(state, vm)
  if (host >= 0) return bootVm(state, kernel, vm, host, vm.bootCopy)
  const reason = stuckReasonOf(state, vm)
  if (vm.phase === VmPhase.Stuck && vm.stuckReason === reason) return
  vm.phase = VmPhase.Stuck
  vm.stuckReason = reason
  recordEvent(kernel, Code.VmStuck, vm.index, reason)
}

/** vMotion, simplified: copying memory takes no time. */
export function migrateVm(state: PlatformState, kernel: Kernel, vm: Vm, host: number): void {
  if (state.hosts[host].site !== siteOf(state, vm)) vm.movedAt = kernel.now
  vm.host = host
  state.needsRefresh = true
  recordEvent(kernel, Code.Migrated, vm.index, host)
  enqueueAll(state, kernel)
}

const bootSourceOf = (copy: DiskCopy | null) => BootSource[copy?.kind ?? 'Disk']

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
  recordEvent(kernel, Code.VmBooting, vm.index, host, bootSourceOf(sourceCopy))
  schedule(kernel, delay + vm.bootDuration, ScheduledKind.Booted, NOBODY, {
    vm: vm.index,
    incarnation: kernel.processes[vm.index].incarnation,
  })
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
    bootSourceOf(copy),
    Math.round(rpo / 1_000),
    Math.round(rto / 1_000),
  )
  vm.lostAt = -1
  if (vm.node >= 0) schedule(kernel, 0, ScheduledKind.RenewNodeLease, index, null)
  returnToHomeSite(state, kernel, vm)
  enqueueAll(state, kernel)
}
