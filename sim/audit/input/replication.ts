/** Reads in a pod's settings how its program copies its data, and how many members it can therefore lose. */
import * as signs from '../guesses/replication.ts'
import type { Replication } from '../types.ts'

/** The first that matches wins. */
const REPLICATION_SIGNS: readonly (readonly [Replication, RegExp])[] = [
  ['drives', signs.DRIVE_RANGE],
  ['shards', signs.SHARDING],
  ['peers', signs.SEVERAL_MASTERS],
  ['fixed-primary', signs.FIXED_PRIMARY],
  ['consensus', signs.CONSENSUS],
  ['peers', signs.PEER_DISCOVERY],
  ['peers', signs.CLUSTER_SETTING],
]
/** As in minio/minio: docs/distributed/DESIGN.md, and `DefaultParityBlocks` in internal/config/storageclass. */
const STRIPE = { maxDrives: 16, maxDefaultParity: 4 }
/** What a minimum of copies is compared with when no setting gives their number. */
const USUAL_COPIES = 3

/** A name may reveal shards, but `cluster` in a name does not show that the pods copy each other. */
export function findReplication(name: string, settings: string): Replication | undefined {
  const [found] =
    REPLICATION_SIGNS.find(([kind, sign]) => sign.test(settings) || (kind === 'shards' && sign.test(name))) ?? []
  return found === 'drives' && !signs.PARITY.test(settings) ? 'default-drives' : found
}

/** The lowest figure that any of the settings gives. Undefined if none gives any. */
export function findToleratedLosses(settings: readonly string[]): number | undefined {
  const valuesOf = (sign: RegExp) => settings.flatMap(line => sign.exec(line)?.[1] ?? [])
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
