/** The labels, taints and capacity of a Node, derived once from its VM's configuration (`VmDescription`). */
import type { VmDescription } from '../description.ts'
import type { NodeObject } from './api-objects.ts'
import type { Quantity, Taint } from './api-types.ts'
import { MILLI_SCALE, parseQuantity } from './quantity.ts'
import { toLabelMap, type LabelMap } from './selectors.ts'

export const HOSTNAME_LABEL = 'kubernetes.io/hostname'
export const ZONE_LABEL = 'topology.kubernetes.io/zone'
export const REGION_LABEL = 'topology.kubernetes.io/region'
const CONTROL_PLANE_ROLE = 'node-role.kubernetes.io/control-plane'

export const UNREACHABLE_TAINT: Taint = { key: 'node.kubernetes.io/unreachable', effect: 'NoSchedule' }
export const UNREACHABLE_NO_EXECUTE: Taint = { ...UNREACHABLE_TAINT, effect: 'NoExecute' }
export const UNSCHEDULABLE_TAINT: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }
export const OUT_OF_SERVICE_TAINT: Taint = {
  key: 'node.kubernetes.io/out-of-service',
  value: 'nodeshutdown',
  effect: 'NoExecute',
}

/** The zone that groups all nodes without a zone label. */
export const UNLABELLED_ZONE = 'all'

export interface NodeSpec {
  readonly name: string
  /** Labels are set once: they do not follow a VM that restarts on another site. */
  readonly labels: LabelMap
  readonly taints: readonly Taint[]
  readonly unschedulable: boolean
  readonly allocatable: { readonly milliCpu: number; readonly memoryBytes: number; readonly pods: number }
  readonly scalarResources: ReadonlyMap<string, number>
  /** Region and zone, by which the node lifecycle controller groups nodes. */
  readonly zone: string
}

/** @param defaultZone value of the zone label, or null for an unlabelled node */
export function createNodeSpec(vm: VmDescription, defaultZone: string | null): NodeSpec {
  const { name, unschedulable = false, allocatable: { cpu, memory, pods } = {} } = vm
  const isControlPlane = vm.role === 'control-plane'
  const labels = toLabelMap({
    [HOSTNAME_LABEL]: name,
    ...(defaultZone !== null && { [ZONE_LABEL]: defaultZone }),
    ...(isControlPlane && vm.hasDefaultRoleLabel !== false && { [CONTROL_PLANE_ROLE]: '' }),
    ...vm.labels,
  })
  const taints = vm.taints ?? (isControlPlane ? [{ key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' }] : [])
  return {
    name,
    labels,
    taints: unschedulable ? [...taints, UNSCHEDULABLE_TAINT] : taints,
    unschedulable,
    allocatable: { milliCpu: parseLimit(cpu, MILLI_SCALE), memoryBytes: parseLimit(memory), pods: parseLimit(pods) },
    scalarResources: new Map(Object.entries(vm.scalarResources ?? {})),
    zone: zoneOf(labels),
  }
}

/** The described taints, plus those that the node lifecycle controller or an administrator has added since. */
export function currentTaints(spec: NodeSpec, { ready, taintedAt, outOfService }: NodeObject): readonly Taint[] {
  if (ready && !outOfService) return spec.taints
  const taints = [...spec.taints]
  if (!ready) taints.push(UNREACHABLE_TAINT)
  if (!ready && taintedAt >= 0) taints.push(UNREACHABLE_NO_EXECUTE)
  if (outOfService) taints.push(OUT_OF_SERVICE_TAINT)
  return taints
}

const parseLimit = (quantity?: Quantity, scale = 0) =>
  quantity === undefined ? Infinity : parseQuantity(quantity, scale)

function zoneOf(labels: LabelMap): string {
  const parts = ['region', 'zone'].map(
    name => labels.get(`failure-domain.beta.kubernetes.io/${name}`) ?? labels.get(`topology.kubernetes.io/${name}`),
  )
  return parts.filter(Boolean).join('/') || UNLABELLED_ZONE
}
