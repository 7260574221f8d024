/** Numeric codes used in VM and Kubernetes events, whose fields are integers. */
import { codesOfNames } from './codes.ts'
import { ADDRESS_KINDS, ADDRESS_NAMES } from './description.ts'
import { PENDING_REASON_NAMES } from './kubernetes/api-objects.ts'

/** Public names of the `StuckReason` values, in their order. */
export const STUCK_REASON_NAMES = [
  'local-disk',
  'site-lost',
  'copy-needs-a-person',
  'no-witness',
  'no-failover',
  'stale-copy',
  'must-rule',
  'switched-off',
] as const

/** What `stop-part` can stop. The last three are named by their site. */
export const PARTS = ['vm', 'pod', 'load-balancer', 'witness', 'disks'] as const
export type Part = (typeof PARTS)[number]

/** For each kind of event field, the public name of each code: `stuck` is `StuckReason`, and `copy` is `BootSource`. */
export const ENUM_NAMES: Readonly<Record<string, readonly string[]>> = {
  stuck: STUCK_REASON_NAMES,
  copy: ['disk', 'replica', 'backup', 'snapshot'],
  pending: PENDING_REASON_NAMES,
  gone: ['stopped', 'forced', 'never-placed', 'out-of-service', 'node-deleted'],
  component: ['controller-manager', 'scheduler'],
  outcome: ['waiting', 'ok', 'failed'],
  part: PARTS,
  address: ADDRESS_NAMES,
  addressKind: ADDRESS_KINDS,
}

/** Why a VM does not restart. Named by `STUCK_REASON_NAMES`. */
export const StuckReason = codesOfNames(STUCK_REASON_NAMES)
/** The VM's own disk, or a copy. The lower-case keys are the values of `DiskCopy.kind`. */
export const BootSource = { Disk: 0, replica: 1, backup: 2, snapshot: 3 } as const
/** Why a Pod object was removed. Named by `ENUM_NAMES.gone`. */
export const RemovalCause = { Stopped: 0, Forced: 1, NeverPlaced: 2, OutOfService: 3, NodeDeleted: 4 } as const
