/**
 * Decides whether MirrorMaker 2 has saved a message: the target cluster must have acknowledged the copy and still hold
 * it. Messages without such a copy make up the RPO.
 */
import { Outcome, type Message } from './state.ts'

/** @param storageStatus status of the copy in the target cluster */
export function countsAsCopy({ outcome }: Message, storageStatus: StorageStatus): boolean {
  return outcome === Outcome.Acknowledged && storageStatus !== 'lost'
}

/** Status of a message in its own cluster, ignoring mirrors. */
export type StorageStatus = 'acknowledged' | 'out-of-reach' | 'lost'
