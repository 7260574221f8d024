/**
 * Field lists that several simulator events share. Each field is a `[name, kind]` pair. Values are integers, and the
 * kind says how to display one: 'vm' is an index into the VMs, 'int' a plain number.
 */

export const VM = [['vm', 'vm']] as const
export const VM_ON_HOST = [...VM, ['host', 'host']] as const
export const NODE = [['node', 'node']] as const
export const POD = [
  ['pod', 'pod'],
  ['workload', 'workload'],
] as const
export const POD_ON_NODE = [...POD, ...NODE] as const
/** User requests per second: served on time, served late, and failed. */
export const RATES = [
  ['served', 'int'],
  ['degraded', 'int'],
  ['failed', 'int'],
] as const
export const ZONE_LOSS = [
  ['zone', 'zone'],
  ['lost', 'int'],
  ['of', 'int'],
] as const
