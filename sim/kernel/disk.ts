/** A simulated write-ahead log. A sync makes durable the records appended before it began. A crash loses the rest. */
import type { Micros } from './time.ts'
import { randomInt, type Stream } from './random.ts'

interface DiskSettings {
  /** Time of one sync, µs. */
  readonly fsync: Micros
  /** Uniform extra time in [0, jitter], µs. */
  readonly jitter: Micros
}

export interface Disk<R> {
  /** Mutable, so that an action can slow the disk down. */
  settings: DiskSettings
  readonly stream: Stream
  readonly records: R[]
  /** Number of leading records that survive a crash. */
  durable: number
  /** Number of leading records that the sync under way covers, or -1 when there is no sync. */
  syncing: number
}

export function createDisk<R>(settings: DiskSettings, stream: Stream): Disk<R> {
  return { settings, stream, records: [], durable: 0, syncing: -1 }
}

/** Begins a sync of all records written so far; returns how long it takes, µs. One at a time. */
export function beginSync<R>(disk: Disk<R>): Micros {
  if (disk.syncing >= 0) throwSyncInProgress()
  disk.syncing = disk.records.length
  return disk.settings.fsync + (disk.settings.jitter > 0 ? randomInt(disk.stream, disk.settings.jitter + 1) : 0)
}

function throwSyncInProgress(): never {
  throw new Error('invariant disk/one-sync: a sync is already under way')
}

export function endSync<R>(disk: Disk<R>): void {
  disk.durable = disk.syncing
  disk.syncing = -1
}

export function crashDisk<R>(disk: Disk<R>): void {
  disk.records.length = disk.durable
  disk.syncing = -1
}
