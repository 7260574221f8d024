/** Reads in a pod's settings how its program copies its data, and how many members it can therefore lose. */
import { PART_WORD } from '../guesses/names.ts'
import * as signs from '../guesses/replication.ts'
import type { Replication } from '../types.ts'

/** As in minio/minio: docs/distributed/DESIGN.md, and `DefaultParityBlocks` in internal/config/storageclass. */
const STRIPE = { maxDrives: 16, maxDefaultParity: 4 }
/** What a minimum of copies is compared with when no setting gives their number. */
const USUAL_COPIES = 3

/** A name may reveal shards, but `cluster` in a name does not show that the pods copy each other. */
export function findReplication(podName: string, settings: string): Replication | undefined {
  if (signs.DRIVE_RANGE.test(settings)) return signs.PARITY.test(settings) ? 'drives' : 'default-drives'
  if (signs.SHARDING.test(settings) || signs.SHARDING.test(podName)) return 'shards'
  if (signs.LEADING_POD.test(settings)) return copiesOwnPrimary(podName, settings) ? 'fixed-primary' : 'peers'
  if (signs.CONSENSUS.test(settings) && !signs.NO_CONSENSUS.test(settings)) return 'consensus'
  return signs.PEER_DISCOVERY.test(settings) || signs.CLUSTER_SETTING.test(settings) ? 'peers' : undefined
}

/** `db-1` may copy `db-0`, and `db-replicas-1` may copy `db-master-0`. Any other pod is only a client of those. */
function copiesOwnPrimary(podName: string, settings: string): boolean {
  const primarySet = signs.FIXED_PRIMARY.exec(settings)?.[1]
  const ownSet = podName.replace(/-\d+$/, '')
  return primarySet?.replace(PART_WORD, '') === ownSet.replace(PART_WORD, '') && signs.COPYING_WORD.test(settings)
}

/** The lowest figure that any of the settings gives. Undefined if none gives any. */
export function findToleratedLosses(settings: readonly string[]): number | undefined {
  const valuesOf = (sign: RegExp) =>
    settings
      .filter(line => sign.test(line))
      .flatMap(line => Array.from(line.matchAll(new RegExp(sign, `${sign.flags}g`)), ([, value]) => value))
  const copies = [...valuesOf(signs.COPY_COUNT), ...valuesOf(signs.REPLICA_COUNT).map(count => Number(count) + 1)].map(
    Number,
  )
  const spareCopies = valuesOf(signs.MINIMUM_COPIES).map(
    minimum => Math.min(...(copies.length > 0 ? copies : [USUAL_COPIES])) - Number(minimum),
  )
  const figures = [
    // Of two copies, one is enough. Of more, most programs want a majority.
    ...copies.map(count => (count === 2 ? 1 : Math.floor((count - 1) / 2))),
    ...spareCopies.filter(spare => copies.length > 0 || spare <= 0),
    ...valuesOf(signs.QUEUE_TYPE).map(type => Number(type !== 'classic')),
    ...settings.flatMap(line => findStripeTolerance(line, valuesOf) ?? []),
  ]
  return figures.length > 0 ? Math.max(0, Math.min(...figures)) : undefined
}

/** Each pod holds an equal share of a stripe, which outlives the loss of as many drives as its parity. */
function findStripeTolerance(line: string, valuesOf: (sign: RegExp) => string[]): number | undefined {
  const address = signs.DRIVE_RANGE.exec(line)?.[0]
  if (address === undefined) return undefined
  const [pods, drivesPerPod = 1] = [...address.matchAll(/\{(\d+)\.{3}(\d+)\}/g)].map(
    ([, first, last]) => Number(last) - Number(first) + 1,
  )
  const drives = Math.min(STRIPE.maxDrives, pods * drivesPerPod)
  const parity = Number(valuesOf(signs.PARITY).at(0) ?? Math.min(STRIPE.maxDefaultParity, Math.floor(drives / 2)))
  return pods > 0 && drives > 0 ? Math.floor(parity / Math.ceil(drives / pods)) : 0
}
